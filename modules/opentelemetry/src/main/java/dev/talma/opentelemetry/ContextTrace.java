package dev.talma.opentelemetry;

import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.plumbing.SystemRequest;
import dev.talma.spi.Metrics.AskOutcome;
import dev.talma.spi.Tracing;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/// The trace of a message: the context of the code that has sent the message.
final class ContextTrace implements Tracing.Trace {
  static final AttributeKey<String> ERROR = AttributeKey.stringKey("error.type");

  private static final AttributeKey<String> ACTOR = AttributeKey.stringKey("talma.actor");
  private static final AttributeKey<String> WORKFLOW = AttributeKey.stringKey("talma.workflow");
  private static final AttributeKey<String> RPC = AttributeKey.stringKey("rpc.system.name");
  private static final AttributeKey<String> METHOD = AttributeKey.stringKey("rpc.method");
  private static final AttributeKey<String> MESSAGING = AttributeKey.stringKey("messaging.system");
  private static final AttributeKey<String> DESTINATION =
      AttributeKey.stringKey("messaging.destination.name");
  private static final AttributeKey<String> OPERATION =
      AttributeKey.stringKey("messaging.operation.name");
  private static final AttributeKey<String> OPERATION_TYPE =
      AttributeKey.stringKey("messaging.operation.type");

  /// When an actor has begun to handle the first message of the trace, by [System#nanoTime()].
  private static final ContextKey<Long> BEGIN = ContextKey.named("talma-begin");

  /// The class of a span that consists only of its ids. `isRecording()` would also be false for a recorded
  /// span that has ended.
  private static final Class<?> ONLY_IDS = Span.getInvalid().getClass();

  private final TalmaTracing tracing;
  private final Context context;

  /// The span of the ask; an invalid span if there is no ask.
  private final Span ask;

  private ContextTrace(TalmaTracing tracing, Context context, Span ask) {
    this.tracing = tracing;
    this.context = context;
    this.ask = ask;
  }

  /// {@return the trace of a message}
  static Tracing.Trace of(TalmaTracing tracing, Context context) {
    return hasSpan(context) || Baggage.fromContextOrNull(context) != null
        ? new ContextTrace(tracing, context, Span.getInvalid())
        : NONE;
  }

  /// {@return the trace of an ask, with a new span that ends with the ask}
  static Tracing.Trace ofAsk(
      TalmaTracing tracing, Context context, String type, ActorRef<?> target, Object request) {
    if (!hasSpan(context) || isDropped(context)) {
      return of(tracing, context);
    }
    Span span =
        start(context, requestSpan(tracing, SpanKind.CLIENT, nameOf(type, request)), target);
    return new ContextTrace(tracing, context.with(span), span);
  }

  private static boolean hasSpan(Context context) {
    return Span.fromContext(context).getSpanContext().isValid();
  }

  /// Whether the sampler of this process has dropped the current span. Its children need no spans then,
  /// and share its ids. The decision of another process is left to the sampler.
  private static boolean isDropped(Context context) {
    Span span = Span.fromContext(context);
    SpanContext ids = span.getSpanContext();
    return !ids.isSampled() && !ids.isRemote() && span.getClass() == ONLY_IDS;
  }

  @Override
  public Tracing.Span handle(String type, ActorRef<?> actor, Object message) {
    if (!hasSpan(context)) {
      return resume();
    }
    long now = System.nanoTime();
    Long begin = context.get(BEGIN);
    if (begin != null && now - begin > TimeUnit.NANOSECONDS.convert(tracing.timeLimit)) {
      return Tracing.Span.NONE;
    }
    Context within = begin == null ? context.with(BEGIN, now) : context;
    if (isDropped(context)) {
      return new ActiveSpanScope(tracing, within, Span.getInvalid());
    }
    String name = nameOf(type, message);
    boolean wantsReply = message instanceof Request || message instanceof SystemRequest;
    SpanBuilder builder =
        wantsReply ? requestSpan(tracing, SpanKind.SERVER, name) : messageSpan(tracing, type, name);
    Span span = start(context, builder, actor);
    return new ActiveSpanScope(tracing, within.with(span), span);
  }

  private static SpanBuilder requestSpan(TalmaTracing tracing, SpanKind kind, String name) {
    return tracing
        .tracer
        .spanBuilder(name)
        .setSpanKind(kind)
        .setAttribute(RPC, "talma")
        .setAttribute(METHOD, name);
  }

  private static SpanBuilder messageSpan(TalmaTracing tracing, String type, String name) {
    return tracing
        .tracer
        .spanBuilder(name)
        .setSpanKind(SpanKind.CONSUMER)
        .setAttribute(MESSAGING, "talma")
        .setAttribute(DESTINATION, type)
        .setAttribute(OPERATION, "handle")
        .setAttribute(OPERATION_TYPE, "process");
  }

  private static Span start(Context parent, SpanBuilder builder, ActorRef<?> actor) {
    Span span = builder.setParent(parent).startSpan();
    if (span.isRecording()) { // the path is built at each call
      span.setAttribute(ACTOR, actor.path());
    }
    return span;
  }

  /// {@return the name of a span, such as `counter/Increment`} Tracing tools expect few different
  /// names, so all lambda expressions and anonymous classes share one name.
  private static String nameOf(String type, Object message) {
    Class<?> named =
        message instanceof Enum<?> constant ? constant.getDeclaringClass() : message.getClass();
    boolean nameless = named.isHidden() || named.isAnonymousClass();
    return type + "/" + (nameless ? "_OTHER" : named.getSimpleName());
  }

  @Override
  public Tracing.Span resume() {
    return new ActiveSpanScope(tracing, context, Span.getInvalid());
  }

  /// See [Tracing#step].
  Tracing.Span step(String type, String workflow, String step) {
    if (!hasSpan(context)) {
      return resume();
    }
    Span span =
        tracing
            .tracer
            .spanBuilder(type + "/" + step)
            .setAttribute(WORKFLOW, workflow)
            .setParent(context)
            .startSpan();
    return new ActiveSpanScope(tracing, context.with(span), span);
  }

  @Override
  public void end(AskOutcome outcome) {
    if (outcome != AskOutcome.ANSWERED) {
      ask.setStatus(StatusCode.ERROR);
      ask.setAttribute(ERROR, outcome.name().toLowerCase(Locale.ROOT));
    }
    ask.end();
  }

  @Override
  public Map<String, String> fields() {
    Map<String, String> fields = HashMap.newHashMap(3);
    tracing.propagator.inject(context, fields, (_, key, value) -> fields.put(key, value));
    return fields;
  }
}
