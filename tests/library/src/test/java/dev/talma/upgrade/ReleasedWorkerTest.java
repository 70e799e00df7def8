package dev.talma.upgrade;

import static dev.talma.upgrade.OldWorkerNode.BILLS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.Store;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Signals workflows and pauses a job that run on a node of release 6, and then upgrades that node.
@Tag("long")
@Tag("WF-40")
@Tag("DA-28")
@Timeout(300) // the release may have to be compiled
class ReleasedWorkerTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  record Unplug() implements Request<Unplug, Done> {}

  @TempDir Path folder;

  private static int unplug(int count, Unplug unplug, Context<Unplug> ctx) {
    var stopped = new OldWorkerNode.Stopped(7, Optional.empty());
    BILLS.deliver(ctx, "early", "stop", stopped);
    BILLS.start(ctx, "paid", "visa");
    BILLS.deliver(ctx, "paid", "stop", stopped);
    BILLS.start(ctx, "cancelled", "visa");
    BILLS.cancel(ctx, "cancelled");
    ctx.reply(unplug);
    return count + 1;
  }

  /// The released code has no module for cron. The old node needs only its schedules.
  private String classPath() throws IOException {
    return Stream.concat(
            Stream.of(ReleasedCode.classPath(ReleasedCode.RELEASE_6, folder)),
            Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .filter(it -> it.matches(".*(modules.cron|talma-cron).*")))
        .collect(Collectors.joining(File.pathSeparator));
  }

  @Test
  void olderNodeTakesStoredSignalsAndRejectsAPause() throws Exception {
    String classPath = classPath();
    String database = TestPostgres.newSchema().getUrl();
    var chargers =
        ActorType.of(
                "charger", Unplug.class, () -> Actor.stateful(() -> 0, ReleasedWorkerTest::unplug))
            .withState(Integer.class)
            .durable()
            .withRole("front");
    var runs = new CountDownLatch(1);
    var report =
        OldWorkerNode.LEAP_DAY.job("report", (_, _) -> runs.countDown()).withRole("worker");
    try (var front = OldWorkerNode.join(database, "front", BILLS.actors(), chargers, report)) {
      Store store = front.settings().store().orElseThrow();
      Process old =
          JavaProcess.start(
              classPath, OldWorkerNode.class, ProcessBuilder.Redirect.INHERIT, database);
      try {
        assertTrue(old.inputReader().lines().anyMatch("joined"::equals));
        Await.until(
            "the old node has the job", PATIENCE, () -> front.owner(report, "job").isPresent());
        front.actor(chargers, "1").ask(new Unplug());
        awaitPhase(front, "paid", Phase.DONE);
        awaitPhase(front, "cancelled", Phase.CANCELLED);
        Await.until(
            "the early signal is kept",
            PATIENCE,
            () ->
                !store.failures(List.of(new ActorId("charger", "1"))).isEmpty()
                    || store.countParked() > 0);
        BILLS.on(front, "early").start("visa");
        awaitPhase(front, "early", Phase.DONE);
        Await.until(
            "the pause is rejected",
            PATIENCE,
            () ->
                Intervention.pauseJob("report", "ada")
                    .attempt(front)
                    .orElse("")
                    .contains("older Talma"));
        old.getOutputStream().close();
        assertTrue(old.waitFor(PATIENCE));
      } finally {
        old.destroyForcibly();
      }
      assertTrue(Intervention.runJob("report", "ada").carryOut(front)); // no node has the role now
      try (var _ = OldWorkerNode.join(database, "worker", BILLS.actors(), report)) {
        Await.until("the job has run", PATIENCE, () -> runs.getCount() == 0);
        assertEquals(7, BILLS.on(front, "early").result(PATIENCE));
      }
    }
  }

  /// On a slow machine, the early signal is parked before its workflow starts.
  private static void awaitPhase(ActorSystem system, String bill, Phase phase) {
    Await.untilPasses(
        PATIENCE,
        () -> {
          system.parkedWork().list(1).forEach(it -> system.parkedWork().retry(it.id()));
          assertEquals(phase, BILLS.on(system, bill).status().phase());
        });
  }
}
