package dev.talma.opentelemetry;

import dev.talma.ActorRef;
import dev.talma.spi.Tracing;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import io.opentelemetry.context.propagation.TextMapPropagator;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Traces the messages of actors with OpenTelemetry.
///
/// {@snippet :
/// ActorSystem.create("shop", s -> s.withTracing(TalmaTracing.of(openTelemetry)))
/// }
///
/// If code with a current span sends a message, the message belongs to the trace of this span. An
/// actor that handles such a message gets a span of its own. An ask is a span, too. All other
/// messages make no spans, and neither do those of a span that this process has not sampled. The trace also crosses timers, background work and nodes.
///
/// While an actor handles a message of a trace, SLF4J's MDC has the ids of the trace and of the
/// span, under the keys `traceId` and `spanId`.
///
/// *Threading*: immutable. Several systems can share one object.
public final class TalmaTracing implements Tracing {
  private static final TextMapGetter<Map<String, String>> FIELDS =
      new TextMapGetter<>() {
        @Override
        @SuppressWarnings("deprecation") // abstract before version 1.67
        public Iterable<String> keys(Map<String, String> fields) {
          return fields.keySet();
        }

        @Override
        public @Nullable String get(@Nullable Map<String, String> fields, String key) {
          return fields == null ? null : fields.get(key);
        }
      };

  private final OpenTelemetry openTelemetry;
  final Tracer tracer;
  final TextMapPropagator propagator;
  final Duration timeLimit;
  final String traceIdKey;
  final String spanIdKey;

  private TalmaTracing(
      OpenTelemetry openTelemetry, Duration timeLimit, String traceIdKey, String spanIdKey) {
    this.openTelemetry = openTelemetry;
    this.tracer = openTelemetry.getTracer("dev.talma.opentelemetry");
    this.propagator = openTelemetry.getPropagators().getTextMapPropagator();
    this.timeLimit = timeLimit;
    this.traceIdKey = traceIdKey;
    this.spanIdKey = spanIdKey;
  }

  /// {@return tracing for [SystemSettings.withTracing][dev.talma.SystemSettings#withTracing]}
  ///
  /// @param openTelemetry gets the spans. Its propagators carry the traces to other nodes
  public static TalmaTracing of(OpenTelemetry openTelemetry) {
    Objects.requireNonNull(openTelemetry, "openTelemetry");
    return new TalmaTracing(openTelemetry, Duration.ofMinutes(10), "traceId", "spanId");
  }

  /// {@return a copy that sets the keys under which SLF4J's MDC has the ids of the trace and the
  /// span} The default keys are `traceId` and `spanId`. A second call replaces the first.
  ///
  /// @param traceId the key of the trace's id
  /// @param spanId the key of the span's id
  public TalmaTracing withLogKeys(String traceId, String spanId) {
    return new TalmaTracing(
        openTelemetry,
        timeLimit,
        Objects.requireNonNull(traceId, "traceId"),
        Objects.requireNonNull(spanId, "spanId"));
  }

  /// {@return a copy that limits how long a trace can grow} When this time has passed since an
  /// actor has handled the first message of a trace, further messages do not belong to the trace.
  /// So an actor that sends messages to itself, or sets a timer again and again, does not make a
  /// trace without an end. Each node measures the time for itself. The default is 10 minutes. A
  /// second call replaces the first.
  ///
  /// @param value a positive duration
  /// @throws IllegalArgumentException if the duration is not positive
  public TalmaTracing withTimeLimit(Duration value) {
    if (!Objects.requireNonNull(value, "the time limit").isPositive()) {
      throw new IllegalArgumentException("The time limit must be positive, but is " + value);
    }
    return new TalmaTracing(openTelemetry, value, traceIdKey, spanIdKey);
  }

  @Override
  public Trace current() {
    return ContextTrace.of(this, Context.current());
  }

  @Override
  public Trace ask(String type, ActorRef<?> target, Object request) {
    return ContextTrace.ofAsk(this, Context.current(), type, target, request);
  }

  @Override
  public Span step(Map<String, String> start, String type, String workflow, String step) {
    return read(start) instanceof ContextTrace trace ? trace.step(type, workflow, step) : Span.NONE;
  }

  @Override
  public Span leave() {
    return new ActiveSpanScope(this, Context.root(), io.opentelemetry.api.trace.Span.getInvalid());
  }

  @Override
  public Trace read(Map<String, String> fields) {
    return ContextTrace.of(this, propagator.extract(Context.root(), fields, FIELDS));
  }
}
