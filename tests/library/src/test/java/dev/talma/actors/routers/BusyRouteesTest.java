package dev.talma.actors.routers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Handler;
import dev.talma.Request;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSystem;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests that `leastLoaded()` counts the message that a routee is handling.
class BusyRouteesTest {
  record Job(boolean isSlow) implements Request<Job, String> {}

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void idleRouteesTakeTurnsBesideABusyOne(boolean isLoop, boolean isNamed) {
    try (var system = TestSystem.create("pool", t -> t.withVirtualTime())) {
      Gate slow = system.gate("slow job");
      Handler<Job> work =
          (job, ctx) -> {
            if (job.isSlow()) {
              slow.pass();
            }
            ctx.reply(job, ctx.self().name());
          };
      Actor<Job> handler = Actor.handler(Job.class, () -> work);
      Actor<Job> worker = isLoop ? (mailbox, ctx) -> handler.run(mailbox, ctx) : handler;
      var type = ActorType.of("worker", Job.class, () -> worker);
      ActorRef<Job> router =
          system.spawn(
              "router",
              isNamed
                  ? Router.group(
                      Stream.of(1, 2, 3).map(n -> system.actor(type, "worker-" + n)).toList(),
                      Routing.<Job>leastLoaded())
                  : Router.pool(3, worker, Routing.leastLoaded()));
      var held = router.askAsync(new Job(true));
      slow.awaitArrival();
      ActorRef<?> busy =
          system.find(isNamed ? "/worker:worker-1" : "/router/worker-1").orElseThrow();

      List<String> chosen = new ArrayList<>();
      for (int i = 0; i < 4; i++) {
        var answer = router.askAsync(new Job(false));
        system.settle(); // the busy routee is at a gate, so it counts as idle
        assertEquals(0, busy.waiting(), "jobs behind the slow one");
        chosen.add(answer.join());
      }
      slow.open();
      assertEquals(List.of("worker-2", "worker-3", "worker-2", "worker-3"), chosen);
      assertEquals("worker-1", held.join());
    }
  }

  @Test
  void longQueuesStayEquallyLongAndAWorkerThatHasCaughtUpGetsTheNextJobs() {
    try (var system = TestSystem.create("pool")) {
      List<Gate> gates = Stream.of("a", "b", "c").map(system::gate).toList();
      List<ActorRef<Job>> workers =
          gates.stream()
              .map(gate -> system.spawn(Actor.<Job>handler(() -> (_, _) -> gate.pass())))
              .toList();
      workers.forEach(worker -> worker.send(new Job(true)));
      gates.forEach(Gate::awaitArrival);
      ActorRef<Job> router = system.spawn(Router.group(workers, Routing.leastLoaded()));

      Collections.nCopies(300, new Job(true)).forEach(router::send);
      system.settle();
      assertEquals(List.of(100, 100, 100), workers.stream().map(ActorRef::waiting).toList());

      for (int job = 1; job <= 60; job++) {
        gates.getFirst().letOnePass();
        gates.getFirst().awaitPassed(job);
      }
      system.settle();
      Collections.nCopies(30, new Job(true)).forEach(router::send);
      system.settle();
      assertTrue(workers.getFirst().waiting() >= 40 + 30 - workers.size(), "all but one round");
    }
  }
}
