package dev.talma.micrometer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Backoff;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.durable.Retries;
import dev.talma.spi.Metrics.AskOutcome;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import dev.talma.workflow.WorkflowType;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class TalmaMetricsTest {
  sealed interface Order {
    record Add(String item) implements Order, Request<Order, Integer> {}

    record Pack(Gate gate) implements Order {}

    record Crash() implements Order {}
  }

  private static final ActorType<Order> ORDER =
      ActorType.of("order", Order.class, TalmaMetricsTest::order);

  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);

  private static Actor<Order> order() {
    Actor<Order> actor =
        Actor.stateful(
            () -> 0,
            (items, message, ctx) ->
                switch (message) {
                  case Order.Add add when add.item().isBlank() -> {
                    ctx.fail(add, new IllegalArgumentException("a blank item"));
                    yield items;
                  }
                  case Order.Add add -> {
                    ctx.reply(add, items + 1);
                    yield items + 1;
                  }
                  case Order.Pack(Gate gate) -> {
                    gate.pass();
                    yield 0;
                  }
                  case Order.Crash _ -> throw new IllegalStateException("crashes by order");
                });
    return actor.supervised(Restart.always());
  }

  private TestSystem system(String name) {
    return TestSystem.create(
        name,
        test ->
            test.toleratingCrashes().withSystem(s -> s.withMetrics(new TalmaMetrics(registry))));
  }

  @Test
  void slowMessagesHaveABoundedNumberOfTimers() {
    try (var system = TestSystem.create("shop")) {
      var recorder = new TalmaMetrics(registry).begin(system);
      for (int i = 0; i < 1_000; i++) {
        recorder.slowMessage("order", "Message" + i % 500, Duration.ofSeconds(1));
      }
      var timers = registry.get("talma.messages.slow");
      assertEquals(201, timers.timers().size());
      assertEquals(600, timers.tag("message", "other").timer().count());
      assertEquals(
          2, registry.get("talma.messages.slow").tag("message", "Message0").timer().count());
    }
  }

  @Test
  void scrapeShowsWhatActorsDo() {
    try (TestSystem system = system("shop")) {
      ActorRef<Order> order = system.actor(ORDER, "1");
      order.ask(new Order.Add("book"));
      order.ask(new Order.Add("pen"));
      assertThrows(AskException.class, () -> order.ask(new Order.Add("")));
      order.send(new Order.Crash());
      ActorRef<Order> gone = system.spawn("gone", order());
      gone.stop();
      system.awaitStopped(gone);
      gone.send(new Order.Crash());
      Gate gate = system.gate("packing");
      order.send(new Order.Pack(gate));
      gate.awaitArrival();
      order.send(new Order.Crash());
      order.send(new Order.Crash());

      Scrape scrape = Scrape.of(registry);
      assertEquals(system.counters().live(), scrape.value("talma_actors_live"));
      assertEquals(system.counters().started(), scrape.value("talma_actors_started_total"));
      assertEquals(1, scrape.value("talma_actors_crashes_total"));
      assertEquals(1, scrape.value("talma_actors_restarts_total"));
      assertEquals(system.counters().handled(), scrape.value("talma_messages_handled_total"));
      assertEquals(2, scrape.value("talma_messages_waiting", "type", "order"));
      assertEquals(1, scrape.value("talma_dead_letters_total", "reason", "no_process"));
      assertEquals(0, scrape.value("talma_messages_rejected_total"));
      assertEquals(2, scrape.value("talma_asks_seconds", "type", "order", "outcome", "answered"));
      assertEquals(1, scrape.value("talma_asks_seconds", "type", "order", "outcome", "failed"));
      gate.open();
    }
  }

  @Test
  void parkedWorkIsCountedByType() {
    ActorType<String> failing =
        ActorType.of(
                "failing",
                String.class,
                () ->
                    Actor.<String, Integer>stateful(
                        () -> 0,
                        (state, message, ctx) -> {
                          if (message.equals("fail")) {
                            throw new IllegalStateException("fails by order");
                          }
                          ctx.remind("job", Duration.ZERO, "fail");
                          return state;
                        }))
            .withState(Integer.class)
            .withRetries(new Retries(1, Backoff.standard()))
            .durable();
    try (ActorSystem system =
        ActorSystem.create(
            "jobs",
            s ->
                s.withStore(new MemoryStore())
                    .withTypes(failing)
                    .withMetrics(new TalmaMetrics(registry)))) {
      system.actor(failing, "1").send("begin");
      Await.untilPasses(() ->
          assertEquals(1, Scrape.of(registry).value("talma_work_parked_total", "type", "failing")));
    }
  }

  @Test
  @Tag("WF-11")
  void stuckWorkflowIsCountedWithItsCause() {
    var job =
        WorkflowType.resilient(
            "job",
            String.class,
            Integer.class,
            (input, flow) -> Integer.valueOf(flow.step("a", String.class, _ -> input)));
    try (ActorSystem system =
        ActorSystem.create(
            "jobs", s -> s.withStore(new MemoryStore()).withMetrics(new TalmaMetrics(registry)))) {
      job.on(system, "1").start("no number");
      Await.untilPasses(() ->
          assertEquals(
              1,
              Scrape.of(registry)
                  .value("talma_workflows_total", "cause", "NumberFormatException")));
      assertEquals(
          1, Scrape.of(registry).value("talma_workflow_steps_seconds", "outcome", "returned"));
    }
  }

  record Save(String item) implements Request<Save, Integer> {}

  private static final ActorType<Save> SAVED =
      ActorType.of("saved", Save.class, TalmaMetricsTest::saved).withState(Integer.class).durable();

  private static Actor<Save> saved() {
    return Actor.stateful(
        () -> 0,
        (items, save, ctx) -> {
          ctx.reply(save, items + 1);
          return items + 1;
        });
  }

  @Test
  void scrapeShowsCommitsOfTheStore() {
    try (ActorSystem system =
        ActorSystem.create(
            "shop", s -> s.withStore(new MemoryStore()).withMetrics(new TalmaMetrics(registry)))) {
      String commits = "talma_store_commits_seconds";
      assertEquals(0, Scrape.of(registry).value(commits, "outcome", "failed"));
      int _ = system.actor(SAVED, "1").ask(new Save("book"));
      Scrape scrape = Scrape.of(registry);
      assertTrue(scrape.value(commits, "outcome", "stored") >= 1);
      assertEquals(scrape.value(commits, "outcome", "stored"), scrape.value("talma_store_changes"));
    }
  }

  @Test
  void closingSystemRemovesOnlyItsOwnMeters() {
    try (TestSystem _ = system("shop")) {
      try (TestSystem stock = system("stock")) {
        int _ = stock.actor(ORDER, "1").ask(new Order.Add("book"));
        assertEquals(Set.of("shop", "stock"), systems());
      }
      assertEquals(Set.of("shop"), systems());
    }
    assertEquals(Set.of(), Scrape.of(registry).names());
  }

  /// An application that restarts in the same process creates its next system at once.
  @Test
  void metersAreGoneWhenCloseReturns() {
    for (int i = 0; i < 100; i++) {
      ActorSystem.create("shop", s -> s.withMetrics(new TalmaMetrics(registry))).close();
      assertEquals(List.of(), registry.getMeters());
    }
  }

  @Test
  void secondSystemOfTheSameNameDoesNotTouchTheMetersOfTheFirst() {
    try (TestSystem first = system("shop")) {
      int _ = first.actor(ORDER, "1").ask(new Order.Add("book"));
      system("shop").close();
      assertEquals(1, Scrape.of(registry).value("talma_asks_seconds"));
    }
  }

  @Test
  void askThatEndsAfterItsSystemLeavesNoMeter() {
    try (ActorSystem system = ActorSystem.create("shop")) {
      var recorder = new TalmaMetrics(registry).begin(system);
      recorder.end();
      recorder.asked("order", AskOutcome.STOPPED, Duration.ofMillis(1));
      assertEquals(Set.of(), Scrape.of(registry).names());
    }
  }

  @Test
  void typesBeyondTheLimitShareOneTag() {
    try (TestSystem system = system("shop")) {
      Gate gate = system.gate("packing");
      IntStream.range(0, 110)
          .mapToObj(i -> ActorType.of("order-" + i, Order.class, TalmaMetricsTest::order))
          .map(type -> system.actor(type, "1"))
          .forEach(order -> {
            order.send(new Order.Pack(gate));
            order.send(new Order.Crash());
          });
      gate.awaitArrivals(110);
      Scrape scrape = Scrape.of(registry);
      assertEquals(101, scrape.labels("talma_messages_waiting", "type").size());
      assertEquals(1, scrape.value("talma_messages_waiting", "type", "order-0"));
      assertEquals(10, scrape.value("talma_messages_waiting", "type", "other"));
      gate.open();
    }
  }

  private Set<String> systems() {
    return Scrape.of(registry).labels("talma_actors_live", "system");
  }
}
