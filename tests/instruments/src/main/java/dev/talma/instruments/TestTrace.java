package dev.talma.instruments;

import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.baggage.propagation.W3CBaggagePropagator;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextStorage;
import io.opentelemetry.context.Scope;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.context.propagation.TextMapPropagator;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;

/// The sampled trace and the MDC in which a test runs, as a request of a web server would.
final class TestTrace {
  private static final String MDC_KEY = "request";

  /// The threads that a test starts inherit its trace. The library's threads inherit nothing.
  private static final InheritableThreadLocal<Context> OF_TEST = new InheritableThreadLocal<>();

  static {
    ContextStorage.addWrapper(InheritingStorage::new);
  }

  static final OpenTelemetrySdk SDK =
      OpenTelemetrySdk.builder()
          .setTracerProvider(SdkTracerProvider.builder().addSpanProcessor(new Counter()).build())
          .setPropagators(
              ContextPropagators.create(
                  TextMapPropagator.composite(
                      W3CTraceContextPropagator.getInstance(), W3CBaggagePropagator.getInstance())))
          .build();

  private TestTrace() {}

  static void begin() {
    // This span never ends, so the counts have only the spans of the library.
    Span span = SDK.getTracer("test").spanBuilder("test").setNoParent().startSpan();
    OF_TEST.set(Context.root().with(span).with(Baggage.builder().put("tenant", "acme").build()));
    MDC.put(MDC_KEY, "r-1");
  }

  static void end() {
    OF_TEST.remove();
    MDC.remove(MDC_KEY);
  }

  private record InheritingStorage(ContextStorage attached) implements ContextStorage {
    @Override
    public Scope attach(Context context) {
      return attached.attach(context);
    }

    @Override
    public @Nullable Context current() {
      Context context = attached.current();
      return context != null ? context : OF_TEST.get();
    }
  }

  private static final class Counter implements SpanProcessor {
    @Override
    public boolean isStartRequired() {
      return false;
    }

    @Override
    public void onStart(Context parent, ReadWriteSpan span) {}

    @Override
    public boolean isEndRequired() {
      return true;
    }

    @Override
    public void onEnd(ReadableSpan span) {
      Counts.SPANS.increment();
      if (MDC.get("actor") != null) {
        Counts.LOG_CONTEXTS.increment();
      }
    }
  }
}
