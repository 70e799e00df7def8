package dev.talma.actors.routers;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// What a [Router] does while a routee waits for its restart.
class RestartingRouteesTest {
  private static final Duration BACKOFF = Duration.ofSeconds(10);
  private static final Job GOOD = new Job(() -> {});
  private static final Job BAD =
      new Job(() -> {
        throw new IllegalArgumentException("bad input");
      });

  interface Work {
    void run() throws InterruptedException;
  }

  /// The reply is the name of the worker.
  record Job(Work work) implements Request<Job, String> {}

  private final VirtualTime time = new VirtualTime();
  private final ActorSystem system = ActorSystem.create("pools", s -> s.withTimeSource(time));

  @AfterEach
  void close() {
    system.close();
  }

  static List<Routing<Job>> routings() {
    return List.of(Routing.roundRobin(), Routing.random(1), Routing.leastLoaded());
  }

  private static Actor<Job> worker() {
    Actor<Job> loop =
        (mailbox, ctx) -> {
          for (Job job : mailbox) {
            job.work().run();
            ctx.reply(job, ctx.self().name());
          }
        };
    return loop.supervised(Restart.always().backoff(Backoff.fixed(BACKOFF)));
  }

  private static void crash(ActorRef<Job> target) {
    assertThrows(TargetStoppedException.class, () -> target.ask(BAD));
  }

  private static Set<String> workersOf(ActorRef<Job> pool) {
    Set<String> names = new HashSet<>();
    for (int i = 0; i < 100; i++) {
      names.add(pool.ask(GOOD));
    }
    return names;
  }

  @ParameterizedTest
  @MethodSource("routings")
  void otherWorkersGetTheJobsUntilTheRestart(Routing<Job> routing) {
    ActorRef<Job> pool = system.spawn("pool", Router.pool(4, worker(), routing));
    crash(pool);
    assertEquals(3, workersOf(pool).size());
    Await.until(
        "the worker has jobs again",
        () -> {
          time.advance(BACKOFF);
          return workersOf(pool).size() == 4;
        });
  }

  @ParameterizedTest
  @MethodSource("routings")
  void jobWaitsIfAllWorkersWaitForTheirRestart(Routing<Job> routing) {
    ActorRef<Job> pool = system.spawn("pool", Router.pool(2, worker(), routing));
    crash(pool);
    crash(pool);
    assertWaitsForRestart(pool);
  }

  @Test
  void keyStaysWithItsWorker() {
    ActorRef<Job> pool = system.spawn("pool", Router.pool(4, worker(), Routing.byKey(_ -> "a")));
    String worker = pool.ask(GOOD);
    crash(pool);
    assertEquals(worker, assertWaitsForRestart(pool));
  }

  private String assertWaitsForRestart(ActorRef<Job> pool) {
    CompletableFuture<String> reply = pool.askAsync(GOOD, Duration.ofDays(365));
    assertFalse(reply.isDone());
    Await.until(
        "the job is done",
        () -> {
          time.advance(BACKOFF);
          return reply.isDone();
        });
    return reply.join();
  }

  @Test
  void jobOfAFullWorkerPassesAWorkerThatWaits() throws InterruptedException {
    ActorRef<Job> full = system.spawn("full", worker().bounded(1, Overflow.REJECT));
    ActorRef<Job> crashed = system.spawn("crashed", worker());
    ActorRef<Job> idle = system.spawn("idle", worker());
    var begun = new CountDownLatch(1);
    var gate = new CountDownLatch(1);
    full.send(
        new Job(() -> {
          begun.countDown();
          gate.await();
        }));
    try {
      begun.await();
      full.send(GOOD);
      crash(crashed);
      var group = Router.group(List.of(full, crashed, idle), Routing.<Job>roundRobin());
      assertEquals(Set.of("idle"), workersOf(system.spawn("group", group)));
    } finally {
      gate.countDown();
    }
  }
}
