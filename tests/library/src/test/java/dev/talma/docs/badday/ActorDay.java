package dev.talma.docs.badday;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.observation.ActorSnapshot;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/// Sends requests to a [TaughtActor] during a trouble, and judges the result from outside.
final class ActorDay {
  enum Trouble {
    NONE,
    /// One request in 50 throws, at 50 requests a second.
    BAD_REQUESTS,
    /// Callers time out or cancel in the middle of a request, and half of them repeat it.
    CALLERS_LEAVE,
    /// A dependency is down for 30 s.
    OUTAGE,
    BURST,
    JOIN_AND_LEAVE
  }

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

  private final TaughtActor actor;
  private final Trouble trouble;
  private final List<Integer> handled = new ArrayList<>();
  private final List<CompletableFuture<?>> answers = new ArrayList<>();

  ActorDay(ActorProgram program, Trouble trouble) {
    this.actor = program.open(trouble);
    this.trouble = trouble;
  }

  /// @param beforeClose further checks
  void run(Runnable beforeClose) {
    ActorType<?>[] types = actor.types().toArray(ActorType<?>[]::new);
    UnaryOperator<SystemSettings> store = s -> s.withStore(actor.database.store);
    if (trouble == Trouble.JOIN_AND_LEAVE) {
      try (var cluster = DevelopmentCluster.start(1, c -> c.withTypes(types).withSystem(store))) {
        joinAndLeave(cluster);
        beforeClose.run();
      }
      return;
    }
    try (var system =
        TestSystem.create(
            "day",
            t ->
                t.withVirtualTime()
                    .toleratingCrashes()
                    .withSystem(s -> store.apply(s).withTypes(types)))) {
      try {
        alone(system);
        beforeClose.run();
      } finally {
        actor.endOutage();
      }
    }
  }

  private void alone(TestSystem system) {
    actor.start(system);
    switch (trouble) {
      case BAD_REQUESTS -> load(system, 20, 50);
      case CALLERS_LEAVE -> callersLeave(system);
      case OUTAGE -> outage(system);
      case BURST -> load(system, 1, 500);
      default -> load(system, 10, 10);
    }
    for (int i = 0; i < 12; i++) {
      pass(system, DEFAULT_TIMEOUT);
    }
    judge(system);
  }

  private void request(ActorSystem system, int number, Duration timeout) {
    handled.add(number);
    answers.add(actor.request(system, number, timeout));
  }

  private static void pass(TestSystem system, Duration time) {
    system.settle();
    system.time().advance(time);
    system.settle();
  }

  private void load(TestSystem system, int seconds, int perSecond) {
    for (int i = 0; i < seconds * perSecond; i++) {
      if (trouble == Trouble.BAD_REQUESTS && i % 50 == 7) {
        actor.badRequest(system, i);
      } else {
        request(system, i, DEFAULT_TIMEOUT);
      }
      if ((i + 1) % perSecond == 0) {
        pass(system, SECOND);
      }
    }
  }

  private void callersLeave(TestSystem system) {
    for (int i = 0; i < 20; i++) {
      boolean cancels = i % 2 == 0;
      if (actor.abandon(system, i, answer -> leave(system, answer, cancels))) {
        handled.add(i);
      }
      if (i % 4 < 2) {
        request(system, i, DEFAULT_TIMEOUT);
      }
      pass(system, SECOND);
    }
  }

  private static void leave(TestSystem system, CompletableFuture<?> answer, boolean cancels) {
    if (cancels) {
      answer.cancel(true);
    } else {
      system.time().advance(SECOND);
    }
    system.await("the caller has left", answer::isCompletedExceptionally);
  }

  private void outage(TestSystem system) {
    actor.beginOutage();
    for (int second = 0; second < 30; second++) {
      request(system, second, TaughtActor.LONG);
      actor.meetOutage(system);
      system.time().advance(SECOND);
    }
    actor.endOutage();
    awaitAnswers();
  }

  /// The nodes talk through sockets, so they run on real time. Nothing here waits for a timer.
  private void joinAndLeave(DevelopmentCluster cluster) {
    Cluster first = cluster.node(0);
    actor.start(first);
    during(first, () -> {});
    during(first, cluster::add);
    during(first, () -> {});
    during(first, () -> cluster.leave(cluster.node(1)));
    during(first, () -> {});
    judge(first);
  }

  /// Sends requests to all names, one after the other, while another thread changes the cluster.
  private void during(ActorSystem system, Runnable change) {
    var changed = CompletableFuture.runAsync(change, Thread::startVirtualThread);
    for (int i = 0; i < 4 * TaughtActor.NAMES || (i < 500 && !changed.isDone()); i++) {
      request(system, handled.size(), TaughtActor.LONG);
      assertDoesNotThrow(() -> answers.getLast().get(30, TimeUnit.SECONDS));
    }
    changed.join();
  }

  private void awaitAnswers() {
    Await.until("each request has an outcome", () -> answers.stream().allMatch(Future::isDone));
  }

  private void judge(ActorSystem system) {
    awaitAnswers();
    var failures = answers.stream().filter(CompletableFuture::isCompletedExceptionally).toList();
    assertEquals(
        0,
        failures.size(),
        () -> "good requests have failed: " + failures.getFirst().exceptionNow());
    Await.untilPasses(() -> {
      actor.judge(system, handled);
      assertEquals(0, waiting(system.snapshot()), "waiting messages");
      assertEquals(0, system.parkedWork().count(), "parked work");
      assertEquals(List.of(), system.problems().now());
    });
  }

  private static long waiting(ActorSnapshot actor) {
    return actor.waiting() + actor.children().stream().mapToLong(ActorDay::waiting).sum();
  }
}
