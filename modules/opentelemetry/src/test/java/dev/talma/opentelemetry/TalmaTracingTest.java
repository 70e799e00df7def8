package dev.talma.opentelemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Done;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.Store;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowType;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.testing.junit5.OpenTelemetryExtension;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/// Tests the traces of real systems.
class TalmaTracingTest {
  private static final String TREE =
      """
      POST /orders INTERNAL
        order/Place CLIENT
          order/Place SERVER
            stock/Reserve CLIENT
              stock/Reserve SERVER
            mail/Confirm CONSUMER
      """;

  @RegisterExtension static final OpenTelemetryExtension OTEL = OpenTelemetryExtension.create();

  private final TalmaTracing tracing = TalmaTracing.of(OTEL.getOpenTelemetry());

  private static void assertOrderIsOneTrace(ActorRef<Shop.Order> order) {
    Done _ =
        Spans.within(
            OTEL.getOpenTelemetry(), "POST /orders", () -> order.ask(new Shop.Order.Place("hat")));
    Await.untilPasses(() -> assertEquals(TREE, Spans.tree(OTEL.getSpans())));
  }

  @Test
  void orderIsOneTrace() {
    try (var system = ActorSystem.create("shop", s -> s.withTracing(tracing))) {
      assertOrderIsOneTrace(system.actor(Shop.ORDER, "4711"));
    }
  }

  @Test
  void eachStepOfWorkflowIsSpanInTheTraceOfItsStart() {
    var trip =
        WorkflowType.resilient(
                "trip",
                String.class,
                String.class,
                (input, flow) -> {
                  flow.run("hotel", _ -> {});
                  flow.run(flow.receive(String.class), _ -> {});
                  return input;
                })
            .withMessages(String.class);
    Store store = new MemoryStore();
    try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTracing(tracing))) {
      var handle =
          Spans.within(
              OTEL.getOpenTelemetry(), "POST /trips", () -> trip.on(system, "1").start("in"));
      Await.until("it waits", () -> handle.status().phase() == WorkflowStatus.Phase.WAITING);
    }
    try (var system = ActorSystem.create("shop", s -> s.withStore(store).withTracing(tracing))) {
      trip.on(system, "1").deliver("1", "flight");
      assertEquals("in", trip.on(system, "1").result(Duration.ofMinutes(1)));
    }
    assertEquals(
        """
        POST /trips INTERNAL
          trip/Start CLIENT
            trip/Start SERVER
              trip/hotel INTERNAL
              trip/flight INTERNAL
        """,
        Spans.tree(OTEL.getSpans()));
  }

  private sealed interface Check {
    record Begin() implements Check {}
  }

  private static Actor<Check> checker(AtomicInteger checks) {
    return (mailbox, ctx) -> {
      for (var _ : mailbox) {
        checks.incrementAndGet();
        try (Scope _ = Context.root().makeCurrent()) { // the next check is not part of this trace
          ctx.timers().start("next", new Check.Begin(), Duration.ofHours(24));
        }
      }
    };
  }

  @Test
  void actorCanLeaveTrace() {
    AtomicInteger checks = new AtomicInteger();
    Tracer tracer = OTEL.getOpenTelemetry().getTracer("test");
    try (var system =
        TestSystem.create(
            "shop", s -> s.withVirtualTime().withSystem(it -> it.withTracing(tracing)))) {
      ActorRef<Check> check = system.spawn("check", checker(checks));
      Span span = tracer.spanBuilder("nightly check").startSpan();
      try (Scope _ = span.makeCurrent()) {
        check.send(new Check.Begin());
      } finally {
        span.end();
      }
      system.advance(Duration.ofHours(25));
      assertEquals(2, checks.get());
    }
    assertEquals(
        """
        nightly check INTERNAL
          dev.talma.opentelemetry.TalmaTracingTest/Begin CONSUMER
        """,
        Spans.tree(OTEL.getSpans()));
  }

  @Test
  void orderIsOneTraceInCluster() {
    try (var cluster =
        DevelopmentCluster.start(
            1,
            s ->
                s.withTypes(Shop.ORDER, Shop.STOCK, Shop.MAIL)
                    .withSystem(system -> system.withTracing(tracing)))) {
      cluster.add(s -> s.withRoles("stock"));
      cluster.awaitMembers();
      assertOrderIsOneTrace(cluster.actor(Shop.ORDER, "4711"));
    }
  }
}
