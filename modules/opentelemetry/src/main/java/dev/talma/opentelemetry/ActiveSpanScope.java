package dev.talma.opentelemetry;

import dev.talma.spi.Tracing;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/// The scope of a span on the current thread. While it lasts, its context is current, and SLF4J's
/// MDC has the ids of its trace and its span.
final class ActiveSpanScope implements Tracing.Span {
  private final TalmaTracing tracing;
  private final Span span;
  private final Context contextBefore;
  private final @Nullable String traceIdBefore;
  private final @Nullable String spanIdBefore;
  private final Scope scope;

  /// @param span the span that ends with this scope; an invalid span if there is none
  @SuppressWarnings("MustBeClosedChecker") // end(…) closes it
  ActiveSpanScope(TalmaTracing tracing, Context context, Span span) {
    this.tracing = tracing;
    this.span = span;
    this.contextBefore = Context.current();
    this.traceIdBefore = MDC.get(tracing.traceIdKey);
    this.spanIdBefore = MDC.get(tracing.spanIdKey);
    this.scope = context.makeCurrent();
    SpanContext ids = Span.fromContext(context).getSpanContext();
    if (ids.isValid()) {
      MDC.put(tracing.traceIdKey, ids.getTraceId());
      MDC.put(tracing.spanIdKey, ids.getSpanId());
    }
  }

  @Override
  public void end(Optional<Throwable> thrown) {
    try {
      thrown.ifPresent(this::fail);
      span.end();
    } finally {
      leave();
    }
  }

  private void fail(Throwable thrown) {
    span.setAttribute(ContextTrace.ERROR, thrown.getClass().getName());
    span.setStatus(StatusCode.ERROR, Objects.requireNonNullElse(thrown.getMessage(), ""));
    span.recordException(thrown);
  }

  /// Restores the context of the thread, even if the user's code has left a scope open. Otherwise,
  /// later messages of other actors could get into this trace.
  @SuppressWarnings("MustBeClosedChecker") // stays open
  private void leave() {
    scope.close();
    if (Context.current() != contextBefore) {
      Scope _ = contextBefore.makeCurrent();
    }
    restore(tracing.traceIdKey, traceIdBefore);
    restore(tracing.spanIdKey, spanIdBefore);
  }

  private static void restore(String key, @Nullable String value) {
    if (value == null) {
      MDC.remove(key);
    } else {
      MDC.put(key, value);
    }
  }
}
