package dev.talma.opentelemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Request;
import dev.talma.spi.Metrics.AskOutcome;
import dev.talma.spi.Tracing.Trace;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import io.opentelemetry.api.baggage.Baggage;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.samplers.Sampler;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.slf4j.MDC;

/// Tests the traces through the calls that the runtime makes.
@ExtendWith(TalmaExtension.class)
class ContextTraceTest {
  private sealed interface Cart {
    record Add(String article) implements Cart {}

    record Total() implements Cart, Request<Cart, Integer> {}

    enum Light implements Cart {
      ON {
        @Override
        public String toString() {
          return "bright";
        }
      }
    }
  }

  @RegisterExtension static final OpenTelemetryExtension OTEL = OpenTelemetryExtension.create();

  private final TalmaTracing tracing = TalmaTracing.of(OTEL.getOpenTelemetry());
  private ActorRef<Cart> cart;

  @BeforeEach
  void startActor(TestSystem system) {
    cart = system.<Cart>probe("cart-7").ref();
  }

  /// {@return the trace of a message that code with the span `web` sends}
  private Trace traced() {
    return inWeb(tracing::current);
  }

  private static <T> T inWeb(Supplier<T> code) {
    Span span = OTEL.getOpenTelemetry().getTracer("test").spanBuilder("web").startSpan();
    try (Scope _ = span.makeCurrent()) {
      return code.get();
    } finally {
      span.end();
    }
  }

  private static SpanData span(String name) {
    List<SpanData> found =
        OTEL.getSpans().stream().filter(span -> span.getName().equals(name)).toList();
    assertEquals(1, found.size(), () -> "spans: " + OTEL.getSpans());
    return found.getFirst();
  }

  private static Map<String, String> attributes(SpanData span) {
    return span.getAttributes().asMap().entrySet().stream()
        .collect(Collectors.toMap(e -> e.getKey().getKey(), e -> e.getValue().toString()));
  }

  private static void assertChild(SpanData parent, SpanData child) {
    assertEquals(parent.getTraceId(), child.getTraceId());
    assertEquals(parent.getSpanId(), child.getParentSpanId());
  }

  @Test
  void messageOutsideOfTraceHasNoTrace() {
    assertSame(Trace.NONE, tracing.current());
    assertSame(Trace.NONE, tracing.ask("cart", cart, new Cart.Total()));
    assertSame(Trace.NONE, tracing.read(Map.of()));
  }

  @Test
  void messageOfADroppedSpanKeepsItsIdsAndBeginsNoSpan() {
    SpanContext dropped =
        SpanContext.create(
            "1".repeat(32), "2".repeat(16), TraceFlags.getDefault(), TraceState.getDefault());
    Trace asked;
    try (Scope _ = Span.wrap(dropped).makeCurrent()) {
      asked = tracing.ask("cart", cart, new Cart.Total());
    }

    var handling = asked.handle("cart", cart, new Cart.Total());
    assertEquals(dropped, Span.current().getSpanContext());
    assertEquals(dropped.getTraceId(), MDC.get("traceId"));
    assertEquals(asked.fields(), tracing.current().fields());
    handling.end(Optional.empty());
    assertSame(Trace.NONE, tracing.current());
  }

  @Test
  void samplerDecidesAboutATraceThatAnotherProcessHasDropped() {
    try (var sdk =
        OpenTelemetrySdk.builder()
            .setPropagators(OTEL.getOpenTelemetry().getPropagators())
            .setTracerProvider(
                SdkTracerProvider.builder()
                    .setSampler(Sampler.alwaysOn())
                    .addSpanProcessor(SimpleSpanProcessor.create(InMemorySpanExporter.create()))
                    .build())
            .build()) {
      String unsampled = "00-%s-%s-00".formatted("1".repeat(32), "2".repeat(16));
      Trace received = TalmaTracing.of(sdk).read(Map.of("traceparent", unsampled));

      var handling = received.handle("cart", cart, new Cart.Add("pen"));
      assertTrue(Span.current().getSpanContext().isSampled());
      handling.end(Optional.empty());
    }
  }

  @Test
  void handledMessageIsSpanWithoutContent() {
    traced().handle("cart", cart, new Cart.Add("secret")).end(Optional.empty());

    SpanData span = span("cart/Add");
    assertChild(span("web"), span);
    assertEquals(SpanKind.CONSUMER, span.getKind());
    assertEquals(StatusData.unset(), span.getStatus());
    assertEquals(
        Map.of(
            "messaging.system", "talma",
            "messaging.destination.name", "cart",
            "messaging.operation.name", "handle",
            "messaging.operation.type", "process",
            "talma.actor", "/cart-7"),
        attributes(span));
  }

  @Test
  void askIsClientAndItsHandlingIsServer() {
    Trace ask = inWeb(() -> tracing.ask("cart", cart, new Cart.Total()));
    ask.handle("cart", cart, new Cart.Total()).end(Optional.empty());
    ask.end(AskOutcome.ANSWERED);

    List<SpanData> spans = OTEL.getSpans();
    assertEquals(
        List.of(SpanKind.INTERNAL, SpanKind.SERVER, SpanKind.CLIENT),
        spans.stream().map(SpanData::getKind).toList());
    assertChild(spans.get(0), spans.get(2));
    assertChild(spans.get(2), spans.get(1));
    assertEquals(
        Map.of("rpc.system.name", "talma", "rpc.method", "cart/Total", "talma.actor", "/cart-7"),
        attributes(spans.get(2)));
    assertEquals(attributes(spans.get(2)), attributes(spans.get(1)));
  }

  @Test
  void failedAskIsErrorWithItsOutcome() {
    inWeb(() -> tracing.ask("cart", cart, new Cart.Total())).end(AskOutcome.TIMED_OUT);

    assertEquals(StatusData.error(), span("cart/Total").getStatus());
    assertEquals("timed_out", attributes(span("cart/Total")).get("error.type"));
  }

  @Test
  void exceptionIsRecorded() {
    var thrown = new IllegalStateException("no such article");
    traced().handle("cart", cart, new Cart.Add("hat")).end(Optional.of(thrown));

    SpanData span = span("cart/Add");
    assertEquals(StatusData.create(StatusCode.ERROR, "no such article"), span.getStatus());
    assertEquals("java.lang.IllegalStateException", attributes(span).get("error.type"));
    assertEquals(
        "no such article",
        span.getEvents()
            .getFirst()
            .getAttributes()
            .get(AttributeKey.stringKey("exception.message")));
  }

  @Test
  void namesOfSpansAreFew() {
    Runnable lambda = () -> {};
    for (Object message : new Object[] {Cart.Light.ON, lambda, new Object() {}, new int[0]}) {
      traced().handle("lamp", cart, message).end(Optional.empty());
    }
    assertEquals(
        List.of("lamp/Light", "lamp/_OTHER", "lamp/_OTHER", "lamp/int[]"),
        OTEL.getSpans().stream()
            .map(SpanData::getName)
            .filter(name -> !name.equals("web"))
            .toList());
  }

  @Test
  void traceAndBaggageCrossNodes() {
    Map<String, String> fields =
        inWeb(() -> {
          try (Scope _ = Baggage.builder().put("customer", "gold").build().makeCurrent()) {
            return tracing.current().fields();
          }
        });
    assertEquals(Set.of("traceparent", "baggage"), fields.keySet());

    var work = tracing.read(fields).handle("cart", cart, new Cart.Add("hat"));
    assertEquals("gold", Baggage.current().getEntryValue("customer"));
    work.end(Optional.empty());
    assertChild(span("web"), span("cart/Add"));
  }

  @Test
  void baggageWithoutSpanMakesNoSpan() {
    Trace trace;
    try (Scope _ = Baggage.builder().put("customer", "gold").build().makeCurrent()) {
      trace = tracing.ask("cart", cart, new Cart.Total());
    }
    var work = trace.handle("cart", cart, new Cart.Total());
    assertEquals("gold", Baggage.current().getEntryValue("customer"));
    work.end(Optional.empty());
    trace.end(AskOutcome.ANSWERED);
    assertEquals(List.of(), OTEL.getSpans());
  }

  @Test
  void logContextHasIdsWhileActorHandlesMessage() {
    MDC.put("spanId", "before");
    var work = traced().handle("cart", cart, new Cart.Add("hat"));
    String traceId = MDC.get("traceId");
    String spanId = MDC.get("spanId");
    work.end(Optional.empty());

    assertEquals(span("cart/Add").getTraceId(), traceId);
    assertEquals(span("cart/Add").getSpanId(), spanId);
    assertNull(MDC.get("traceId"));
    assertEquals("before", MDC.get("spanId"));
    MDC.clear();
  }

  @Test
  void keysOfLogContextCanBeChanged() {
    Trace trace = inWeb(tracing.withLogKeys("trace_id", "span_id")::current);
    var work = trace.resume();
    assertEquals(span("web").getTraceId(), MDC.get("trace_id"));
    assertEquals(span("web").getSpanId(), MDC.get("span_id"));
    assertNull(MDC.get("traceId"));
    work.end(Optional.empty());
  }

  @Test
  @SuppressWarnings("MustBeClosedChecker") // the mistake that this test makes
  void scopeThatActorLeavesOpenEndsWithItsMessage() {
    var work = traced().handle("cart", cart, new Cart.Add("hat"));
    Scope open = Baggage.builder().put("customer", "gold").build().makeCurrent();
    work.end(Optional.empty());
    assertSame(Context.root(), Context.current());
    open.close();
  }

  @Test
  void traceEndsAtTimeLimit() {
    TalmaTracing brief = tracing.withTimeLimit(Duration.ofNanos(1));
    var first = inWeb(brief::current).handle("cart", cart, new Cart.Add("hat"));
    Trace next = brief.current();
    first.end(Optional.empty());
    var second = next.handle("cart", cart, new Cart.Total());
    assertSame(Trace.NONE, brief.current());
    second.end(Optional.empty());
    assertEquals(2, OTEL.getSpans().size());

    assertThrows(IllegalArgumentException.class, () -> tracing.withTimeLimit(Duration.ZERO));
  }
}
