package dev.talma.durable.overload;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The overload protection does no harm to healthy work.
class HealthyWorkTest {
  private final Processes processes = new Processes();
  private final BusyClock clock = processes.clock;

  record Lookup(int millis) implements Request<Lookup, Integer> {}

  @Test
  @Tag("long")
  @Tag("OV-7")
  void deadHostSlowsNoCallToAHealthyOne() {
    Map<Integer, Integer> calls = new ConcurrentHashMap<>();
    var orders =
        WorkflowType.resilient(
                "order",
                Integer.class,
                Integer.class,
                (number, flow) ->
                    flow.step(
                        "call",
                        Integer.class,
                        _ -> {
                          calls.merge(number, 1, Integer::sum);
                          clock.pass(Duration.ofMillis(number % 2 == 0 ? 200 : 1_000));
                          if (number % 2 == 0) {
                            throw new SocketTimeoutException("no route");
                          }
                          return number;
                        },
                        Retry.upTo(3).thenFail()))
            .withKeepTrying(Duration.ZERO);
    try (ActorSystem system = processes.start(orders.actors())) {
      for (int i = 0; i < 200; i++) {
        int number = i;
        orders.on(system, "o" + number).start(number);
        Await.until("the first attempt starts at once", () -> calls.containsKey(number));
        clock.step(Duration.ofMillis(50));
      }
      processes.advanceUntil(
          "all have ended",
          () ->
              orders.list(system, Phase.DONE, "", 200).size() == 100
                  && orders.list(system, Phase.FAILED, "", 200).size() == 100);
      assertEquals(3, Collections.max(calls.values()));
    }
  }

  @Test
  @Tag("long")
  @Tag("OV-3")
  void oldTimeoutsRejectNoQuickAskAtHalfLoad() {
    var prices =
        ActorType.of(
            "price",
            Lookup.class,
            () ->
                Actor.<Lookup>handler(() ->
                    (lookup, ctx) -> {
                      if (lookup.millis() > 0) {
                        clock.pass(Duration.ofMillis(lookup.millis()));
                      }
                      ctx.reply(lookup, 1);
                    }));
    var failures = new AtomicInteger();
    try (ActorSystem system = processes.start(prices)) {
      system.actor(prices, "eu").ask(new Lookup(0));
      for (int tick = 0; tick < 450; tick++) {
        List<Integer> lookups =
            tick == 0 || tick == 80
                ? List.of(2_700, 2_700)
                : tick >= 180 && tick % 60 == 0 ? List.of(1_500, 1_500) : List.of(0);
        for (int millis : lookups) {
          var _ =
              system
                  .actor(prices, "eu")
                  .askAsync(new Lookup(millis))
                  .exceptionally(_ -> failures.incrementAndGet());
        }
        clock.step();
        if (tick == 179) {
          assertTrue(failures.getAndSet(0) >= 2, "the early lookups have not timed out");
        }
      }
      clock.step(Duration.ofSeconds(2));
      clock.step(Duration.ofSeconds(2));
      assertEquals(0, failures.get());
    }
  }

  @Test
  @Tag("long")
  @Tag("OV-4")
  void stepWithCheckpointsOutlivesAnyNumberOfKills() {
    var stored = new Semaphore(0);
    var imports =
        WorkflowType.resilient(
            "import",
            Integer.class,
            Integer.class,
            (parts, flow) ->
                flow.step(
                    "copy",
                    Integer.class,
                    _ -> {
                      int part = flow.attempt().checkpoint(Integer.class).orElse(0) + 1;
                      flow.attempt().checkpoint(Integer.class, part);
                      stored.release();
                      if (part < parts) {
                        clock.pass(Duration.ofMinutes(4));
                      }
                      return part;
                    }));
    for (int kills = 0; kills < 9; kills++) {
      ActorSystem system = processes.start(imports.actors());
      imports.on(system, "all").start(10);
      processes.advanceUntil("a further part is stored", stored::tryAcquire);
      processes.kill(system);
    }
    try (ActorSystem system = processes.start(imports.actors())) {
      assertEquals(10, imports.on(system, "all").result(Duration.ofDays(1)));
    }
  }

  @Test
  @Tag("long")
  @Tag("OV-4")
  void unrelatedKillsDelayNoOtherType() {
    var begun = new Semaphore(0);
    var summaries =
        WorkflowType.resilient(
            "summary",
            String.class,
            String.class,
            (text, flow) -> {
              flow.run(
                  "summarize",
                  _ -> {
                    begun.release();
                    clock.pass(Duration.ofMinutes(4));
                  });
              return text;
            });
    var checkouts =
        WorkflowType.resilient(
            "checkout",
            String.class,
            String.class,
            (cart, flow) -> flow.step("charge", String.class, _ -> cart));
    for (int kills = 0; kills <= 5; kills++) {
      ActorSystem system = processes.start(summaries.actors(), checkouts.actors());
      try {
        List.of("a", "b", "c").forEach(name -> summaries.on(system, name).start(name));
        processes.advanceUntil("a summary runs", begun::tryAcquire);
        var checkout = checkouts.on(system, "cart " + kills).start("tea");
        Await.until("the checkout is done", () -> checkout.status().phase() == Phase.DONE);
      } finally {
        processes.kill(system);
        int _ = begun.drainPermits();
      }
    }
  }
}
