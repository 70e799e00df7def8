package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Handler;
import dev.talma.Restart;
import dev.talma.TaskResult;
import dev.talma.UnfinishedWorkException;
import dev.talma.actors.contract.Style;
import dev.talma.otp.CastResult;
import dev.talma.otp.GenServer;
import dev.talma.otp.InitResult;
import dev.talma.otp.Task;
import dev.talma.otp.TaskSupervisor;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the work that `close()` lets finish before it stops any actor. Each test releases its work only
/// when the closing thread waits for it.
class AcceptedWorkTest {
  private static final Duration SHORT = Duration.ofMillis(200);

  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final CountDownLatch release = new CountDownLatch(1);

  private String afterRelease(String result) throws InterruptedException {
    release.await();
    return result;
  }

  private static String forever() throws InterruptedException {
    new CountDownLatch(1).await();
    return "never";
  }

  private static boolean waitsForWork(Thread closing) {
    Object blocker = LockSupport.getBlocker(closing);
    return blocker != null && blocker.getClass().getSimpleName().equals("ShutdownWorkDrain");
  }

  private void closeAndRelease(ActorSystem system) throws InterruptedException {
    Thread closing = Thread.ofPlatform().start(system::close);
    Await.until("close() waits for the work", () -> waitsForWork(closing));
    release.countDown();
    closing.join();
  }

  private ActorType<String> writers(Style style) {
    return ActorType.of("writer", String.class, () -> style.of((line, _) -> seen.add(line)));
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-6")
  void laterStageOfAPipelineGetsAllMessages(Style style) throws InterruptedException {
    var system = ActorSystem.create("import");
    var writers = writers(style);
    ActorRef<String> parser =
        system.spawn(style.of((line, _) -> system.actor(writers, "out").send(afterRelease(line))));
    var _ = system.actor(writers, "out");
    List.of("a", "b", "c").forEach(parser::send);

    closeAndRelease(system);

    assertEquals(List.of("a", "b", "c"), seen);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-6")
  void backgroundWorkOfAMessageFinishesAndItsResultIsHandled(Style style)
      throws InterruptedException {
    var system = ActorSystem.create("shop");
    Handler<String> mailer =
        (text, ctx) -> {
          seen.add(text);
          if (text.equals("first")) {
            ctx.async(() -> afterRelease("second"), TaskResult::orThrow);
          } else if (text.equals("second")) {
            ctx.async(() -> "third", Duration.ofMinutes(1), TaskResult::orThrow);
          }
        };
    system.spawn(style.of(mailer)).send("first");

    closeAndRelease(system);

    assertEquals(List.of("first", "second", "third"), seen);
  }

  @Test
  @Tag("CL-6")
  void tasksFinish() throws InterruptedException {
    var system = ActorSystem.create("shop");
    var mails = TaskSupervisor.start(system, "mails");
    mails.start(() -> seen.add(afterRelease("job")));
    mails.start(Restart.always(), () -> seen.add(afterRelease("supervised")));
    var _ = Task.asyncNolink(system, () -> seen.add(afterRelease("task")));

    closeAndRelease(system);

    assertEquals(List.of("job", "supervised", "task"), seen.stream().sorted().toList());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-6")
  void stageThatRestartsStillReachesTheNextStage(Style style) throws InterruptedException {
    var system = ActorSystem.create("import");
    var writers = writers(style);
    Handler<String> parse =
        (line, _) -> system.actor(writers, "out").send("" + Integer.parseInt(afterRelease(line)));
    ActorRef<String> parser = system.spawn(style.of(parse).supervised(Restart.always()));
    var _ = system.actor(writers, "out");
    List.of("1", "two", "three", "4").forEach(parser::send);

    closeAndRelease(system);

    assertEquals(List.of("1", "4"), seen);
  }

  @Test
  @Tag("CL-6")
  void batchThatWaitsForFurtherRowsIsWritten() {
    try (var system = ActorSystem.create("import")) {
      ActorRef<String> writer =
          system.spawn((mailbox, _) -> {
            for (String first : mailbox) {
              var rows = new StringBuilder(first);
              for (var next = mailbox.poll(SHORT); next.isPresent(); next = mailbox.poll(SHORT)) {
                rows.append(next.get());
              }
              seen.add(rows.toString());
            }
          });
      List.of("a", "b", "c").forEach(writer::send);
    }
    assertEquals("abc", String.join("", seen));
  }

  /// The rows take three waits, and would then take longer than the stop timeout.
  @ParameterizedTest
  @EnumSource
  @Tag("gate")
  @Tag("CL-6")
  void waitBeginsAgainWhileTheBacklogShrinks(Style style) {
    Duration period = Duration.ofSeconds(1);
    try (var system = ActorSystem.create("import", s -> s.withStopTimeout(period))) {
      Handler<Integer> slow =
          (rows, ctx) -> {
            if (rows > 0) { // the first message only causes the backlog
              IntStream.range(0, rows).forEach(_ -> ctx.self().send(0));
            } else {
              assertFalse(release.await(100, TimeUnit.MILLISECONDS));
              seen.add("row");
            }
          };
      system.spawn(style.of(slow)).send(30);
    }
    assertEquals(30, seen.size());
  }

  /// The whole backlog grows for more than two waits, while that of the reader shrinks.
  @Test
  @Tag("gate")
  @Tag("CL-6")
  void waitBeginsAgainWhileAFirstStageTurnsFilesIntoRows() {
    try (var system = ActorSystem.create("import", s -> s.withStopTimeout(Duration.ofSeconds(1)))) {
      var writers =
          ActorType.of(
              "writer",
              String.class,
              () -> Style.HANDLER.<String>of((row, _) -> seen.add(afterRelease(row))));
      Handler<Integer> read =
          (filesLeft, _) -> {
            assertFalse(release.await(100, TimeUnit.MILLISECONDS));
            IntStream.range(0, 20).forEach(_ -> system.actor(writers, "out").send("row"));
            if (filesLeft == 0) {
              release.countDown();
            }
          };
      ActorRef<Integer> reader = system.spawn(Style.HANDLER.of(read));
      IntStream.iterate(29, left -> left >= 0, left -> left - 1).forEach(reader::send);
    }
    assertEquals(30 * 20, seen.size());
  }

  @ParameterizedTest
  @EnumSource
  @Tag("CL-6")
  void endlessWorkIsCutAndCounted(Style style) {
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system = ActorSystem.create("shop", s -> s.withStopTimeout(SHORT))) {
        TaskSupervisor.start(system, "mails").start(AcceptedWorkTest::forever);
        system
            .spawn(
                style.<String>of((_, ctx) -> {
                  ctx.async(AcceptedWorkTest::forever, _ -> "");
                  release.countDown();
                }))
            .send("begin");
        Await.until("the work has begun", () -> release.getCount() == 0);
        assertThrows(UnfinishedWorkException.class, system::close);
      }
      log.awaitLine(
          "WARN The system shop stops its actors, although 0 messages and 2 tasks are unfinished");
    }
  }

  /// The shutdown would warn if it waited in vain.
  @ParameterizedTest
  @EnumSource
  @Tag("CL-6")
  void timersAndThePollsOfInitializationCodeAreNotAwaited(Style style) throws InterruptedException {
    var polls = new Semaphore(1);
    class Poller implements Handler<String> {
      @Override
      public void init(Context<String> ctx) {
        ctx.timers().start("later", "timer", Duration.ofHours(1));
        poll(ctx);
      }

      private void poll(Context<String> ctx) {
        ctx.async(
            () -> {
              polls.acquire();
              return "polled";
            },
            _ -> "polled");
      }

      @Override
      public void handle(String message, Context<String> ctx) {
        poll(ctx);
        release.countDown();
      }
    }
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system = ActorSystem.create("shop")) {
        system.spawn(style.actor(Poller::new));
        release.await();
      }
      assertEquals(List.of(), log.all("unfinished"));
    }
  }

  /// Starts work in its first event, and the same work again after each result "again".
  private final class Reader extends GenServer<String, Integer> {
    private final Callable<String> work;

    Reader(Callable<String> work) {
      this.work = work;
    }

    @Override
    protected InitResult<Integer> init() {
      return ok(0, continueWith("again"));
    }

    @Override
    protected CastResult<Integer> handleContinue(String message, Integer state) {
      return handleInfo(message, state);
    }

    @Override
    protected CastResult<Integer> handleInfo(String message, Integer state) {
      if (message.equals("again")) {
        ctx().async(work, TaskResult::orThrow);
      } else {
        seen.add(message);
      }
      return noReply(state);
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 2})
  @Tag("CL-6")
  void endlessWorkOfFirstEventsIsNoLoss(int results) throws InterruptedException {
    var lines = new Semaphore(results);
    Callable<String> read =
        () -> {
          if (lines.tryAcquire()) {
            return "again";
          }
          release.countDown();
          return forever();
        };
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system = ActorSystem.create("shop", it -> it.withStopTimeout(SHORT))) {
        var _ = GenServer.start(system, () -> new Reader(read));
        release.await();
      }
      assertEquals(List.of(), log.all("unfinished"));
    }
  }

  @Test
  @Tag("CL-6")
  void shortWorkOfFirstEventsFinishes() throws InterruptedException {
    var system = ActorSystem.create("shop");
    var _ = GenServer.start(system, () -> new Reader(() -> afterRelease("loaded")));

    closeAndRelease(system);

    assertEquals(List.of("loaded"), seen);
  }

  /// Each message of the timer sets the next one at once, so the actor is never idle.
  @ParameterizedTest
  @EnumSource
  @Tag("CL-6")
  void onlyTheTimerThatIsBeingHandledIsAwaited(Style style) throws InterruptedException {
    var begun = new CountDownLatch(1);
    try (var log = new LoggedErrors(Level.WARN)) {
      var system = ActorSystem.create("shop");
      var writers = writers(style);
      Handler<String> checks =
          (message, ctx) -> {
            if (message.equals("flush")) {
              begun.countDown();
              system.actor(writers, "out").send(afterRelease("batch"));
            }
            ctx.schedule(message.equals("start") ? "flush" : "check", Duration.ZERO);
          };
      system.spawn(style.of(checks)).send("start");
      var _ = system.actor(writers, "out");
      begun.await();

      closeAndRelease(system);

      assertEquals(List.of("batch"), seen);
      assertEquals(List.of(), log.all("unfinished"));
    }
  }

  @Test
  @Tag("CL-6")
  void terminateWaitsForNoTask() throws InterruptedException {
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system = ActorSystem.create("shop")) {
        TaskSupervisor.start(system, "mails").start(AcceptedWorkTest::forever);
        system.terminate();
        assertTrue(system.awaitTermination(Duration.ofMinutes(1)));
      }
      assertEquals(List.of(), log.all("unfinished"));
    }
  }

  /// The wait takes one stop timeout. Without a shorter second one, the hung actor would use up the rest.
  @Test
  @Tag("gate")
  @Tag("CL-6")
  void hungActorLeavesTimeForTheCleanUpsWithinAShutdownTimeout() {
    Duration stop = Duration.ofSeconds(2);
    try (var system =
        ActorSystem.create(
            "shop", s -> s.withStopTimeout(stop).withShutdownTimeout(stop.multipliedBy(2)))) {
      system.spawn(
          (Actor<String>)
              (mailbox, _) -> {
                mailbox.forEach(seen::add);
                assertFalse(release.await(300, TimeUnit.MILLISECONDS));
                seen.add("flushed");
              });
      system.spawn(Style.HANDLER.<String>of((_, _) -> forever())).send("hang");
      assertThrows(UnfinishedWorkException.class, system::close);
    }
    assertEquals(List.of("flushed"), seen);
  }
}
