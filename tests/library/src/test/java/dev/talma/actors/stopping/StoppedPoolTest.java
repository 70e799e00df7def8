package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.ActorSnapshot;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests how long the workers of a stopped pool may take for their backlog.
@BothStyles
class StoppedPoolTest extends StyledContract {
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration JOB = Duration.ofSeconds(4);

  private Gate jobs;

  @BeforeEach
  void createGate() {
    jobs = system.gate("jobs");
  }

  private Actor<Cue> pool(int size, Actor<Cue> worker) {
    return Router.pool(size, worker, Routing.roundRobin());
  }

  /// Sends jobs that wait at the gate, and stops an actor. {@return the busy actor}
  private ActorRef<?> stopWithBacklog(
      ActorRef<Cue> target, int count, ActorRef<?> stopped, String busy) {
    for (int i = 0; i < count; i++) {
      target.send(
          Cue.act(_ -> {
            jobs.pass();
            journal.add("done");
          }));
    }
    jobs.awaitArrival();
    ActorRef<?> worker = system.find(busy).orElseThrow();
    stopped.stop();
    system.await("the stop timeout has begun", () -> isStopping(system.snapshot(), busy));
    return worker;
  }

  private static boolean isStopping(ActorSnapshot actor, String path) {
    return actor.path().equals(path)
        ? actor.state() == ActorSnapshot.State.STOPPING
        : actor.children().stream().anyMatch(child -> isStopping(child, path));
  }

  /// Lets one job take [#JOB], and waits until the worker has begun the next one.
  private void completeJob() {
    int done = journal.of("done").size();
    system.time().advance(JOB);
    jobs.letOnePass();
    system.await("the next job", () -> journal.of("done").size() > done && jobs.waiting() == 1);
  }

  @Test
  @Tag("E-2")
  void workerThatCompletesJobsOutlastsTheStopTimeout() {
    ActorRef<Cue> pool = system.spawn("pool", pool(1, puppet("worker")));
    ActorRef<?> worker = stopWithBacklog(pool, 10, pool, "/pool/worker-1");
    for (int i = 0; i < 9; i++) {
      completeJob();
    }
    jobs.open();
    awaitEnd(pool);
    assertEquals(10, journal.of("done").size());
    assertEquals(ExitReason.shutdown(), worker.exitReason().orElseThrow());
  }

  @Test
  @Tag("E-2")
  void workerThatHangsIsKilledAtTheStopTimeoutAndTheNextOneStopsAfterIt() {
    ActorRef<Cue> pool = system.spawn("pool", pool(2, puppet("worker")));
    settled(pool); // so the second worker gets the job, which is the first to stop
    ActorRef<?> worker = stopWithBacklog(pool, 1, pool, "/pool/worker-2");
    system.time().advance(STOP_TIMEOUT.minusMillis(1));
    assertEquals(1, jobs.waiting());
    assertTrue(isStopping(system.snapshot(), worker.path()));
    assertEquals(List.of(), journal.of("worker cleans up"));
    system.time().advance(Duration.ofMillis(1));
    awaitEnd(pool);
    assertEquals(ExitReason.killed(), worker.exitReason().orElseThrow());
    assertEquals(1, journal.of("worker cleans up").size());
  }

  @Test
  @Tag("E-2")
  void workerThatHangsAfterAJobIsKilledAtTheNextTimeout() {
    ActorRef<Cue> pool = system.spawn("pool", pool(1, puppet("worker")));
    ActorRef<?> worker = stopWithBacklog(pool, 2, pool, "/pool/worker-1");
    completeJob();
    system.time().advance(STOP_TIMEOUT.minus(JOB));
    system.time().advance(STOP_TIMEOUT.minusMillis(1));
    assertEquals(1, jobs.waiting());
    assertTrue(isStopping(system.snapshot(), worker.path()));
    system.time().advance(Duration.ofMillis(1));
    awaitEnd(pool);
    assertEquals(ExitReason.killed(), worker.exitReason().orElseThrow());
  }

  @Test
  @Tag("E-2")
  void workerThatHangsAfterAnEarlyJobDoesNotGetTwoTimeouts() {
    ActorRef<Cue> pool = system.spawn("pool", pool(1, puppet("worker")));
    ActorRef<?> worker = stopWithBacklog(pool, 2, pool, "/pool/worker-1");
    jobs.letOnePass();
    system.await("the next job", () -> journal.of("done").size() == 1 && jobs.waiting() == 1);
    system.time().advance(STOP_TIMEOUT.dividedBy(5));
    system.time().advance(STOP_TIMEOUT);
    awaitEnd(pool);
    assertEquals(ExitReason.killed(), worker.exitReason().orElseThrow());
  }

  @Test
  @Tag("E-2")
  void failedJobsCountAsProgressIfTheWorkerResumes() {
    Actor<Cue> resuming =
        Actor.handler(
            Cue.class,
            () ->
                (_, ctx) -> {
                  jobs.pass();
                  journal.add("done");
                  ctx.resume(new IllegalStateException("on purpose"));
                });
    ActorRef<Cue> pool = system.spawn("pool", pool(1, resuming));
    ActorRef<?> worker = stopWithBacklog(pool, 4, pool, "/pool/worker-1");
    for (int i = 0; i < 3; i++) {
      completeJob();
    }
    jobs.open();
    awaitEnd(pool);
    assertEquals(4, journal.of("done").size());
    assertEquals(ExitReason.shutdown(), worker.exitReason().orElseThrow());
  }

  @Test
  @Tag("E-3")
  void ownStopTimeoutOfAWorkerLimitsItsWholeBacklog() {
    ActorRef<Cue> pool = system.spawn("pool", pool(1, puppet("worker").stopTimeout(STOP_TIMEOUT)));
    assertKilledInSpiteOfProgress(stopWithBacklog(pool, 3, pool, "/pool/worker-1"));
  }

  @Test
  @Tag("E-2")
  void ownerStillLimitsItsPool() {
    ActorRef<Cue> owner = start("owner");
    ActorRef<Cue> pool = in(owner, ctx -> ctx.spawn("pool", pool(1, puppet("worker"))));
    assertKilledInSpiteOfProgress(stopWithBacklog(pool, 3, owner, "/owner/pool/worker-1"));
  }

  @Test
  @Tag("E-2")
  void ordinaryChildGetsNoMoreTimeForItsProgress() {
    ActorRef<Cue> owner = start("owner");
    ActorRef<Cue> child = startChild(owner, "child");
    assertKilledInSpiteOfProgress(stopWithBacklog(child, 3, owner, "/owner/child"));
  }

  private void assertKilledInSpiteOfProgress(ActorRef<?> worker) {
    completeJob();
    system.time().advance(STOP_TIMEOUT.minus(JOB));
    awaitEnd(worker);
    assertEquals(ExitReason.killed(), worker.exitReason().orElseThrow());
  }
}
