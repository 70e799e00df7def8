package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.Selection;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests for which receives a stop waits. The stop timeout is 5 s.
class StopInAReceiveTest {
  private final List<String> seen = new CopyOnWriteArrayList<>();
  private final TestSystem system = TestSystem.create("shop", TestSettings::withVirtualTime);

  @AfterEach
  void close() {
    system.close();
  }

  /// {@return a loop that was stopped in the first of the receives of its message}
  private ActorRef<String> stoppedIn(long... millis) {
    ActorRef<String> loop =
        system.spawn((mailbox, _) -> {
          for (String _ : mailbox) {
            for (long timeout : millis) {
              seen.add(mailbox.poll(Duration.ofMillis(timeout)).orElse("timeout"));
            }
            seen.add("done");
          }
        });
    loop.send("begin");
    system.settle();
    loop.stop();
    return loop;
  }

  private void assertEnds(ActorRef<?> loop, String... expected) {
    Await.until("the loop has ended", () -> !loop.isAlive());
    assertEquals(List.of(expected), seen);
    assertEquals(Optional.of(ExitReason.shutdown()), loop.exitReason());
  }

  @Test
  @Tag("E-11")
  void stopWaitsForTheWholeTimeoutOfAShortReceive() {
    ActorRef<String> loop = stoppedIn(4_000);
    system.time().advance(Duration.ofMillis(3_999));
    assertEquals(List.of(), seen);
    system.time().advance(Duration.ofMillis(1));
    assertEnds(loop, "timeout", "done");
  }

  @Test
  @Tag("E-11")
  void receivesTakeMessagesThatComeAfterTheStop() {
    ActorRef<String> loop = stoppedIn(1_000, 1_000);
    loop.send("charged");
    loop.send("shipped");
    assertEnds(loop, "charged", "shipped", "done");
  }

  @Test
  @Tag("E-11")
  void stopEndsALongReceiveAtOnce() {
    assertEnds(stoppedIn(4_001));
  }

  @Test
  @Tag("E-11")
  void stopWaitsForNoReceiveAfterATimeout() {
    ActorRef<String> loop = stoppedIn(1_000, 1_000);
    system.time().advance(Duration.ofSeconds(1));
    assertEnds(loop, "timeout");
  }

  @Test
  @Tag("E-11")
  void emptyLookAtTheMailboxIsNoTimeout() {
    ActorRef<String> loop = stoppedIn(0, 1_000);
    loop.send("reply");
    assertEnds(loop, "timeout", "reply", "done");
  }

  @Test
  @Tag("E-11")
  void stopWaitsOnlyForFourFifthsOfTheStopTimeout() {
    ActorRef<String> loop = stoppedIn(3_000, 3_000, 3_000);
    loop.send("first");
    Await.until("the second receive waits", () -> seen.size() == 1 && system.time().pending() == 1);
    system.time().advance(Duration.ofSeconds(2));
    loop.send("second");
    assertEnds(loop, "first", "second");
  }

  /// The buffer has started first, so it stops after eight sessions whose receives never time out.
  @Test
  @Tag("E-11")
  void actorsBelowOneOwnerShareTheWaitAndKeepTheTimeForTheirCleanUps() throws InterruptedException {
    Actor<String> session =
        (mailbox, ctx) -> {
          ctx.self().send("open");
          ctx.timers().startAtFixedRate("ping", "ping", Duration.ofMillis(300));
          for (String _ : mailbox) {
            while (true) {
              seen.add(mailbox.poll(Duration.ofSeconds(3)).orElseThrow());
            }
          }
        };
    Gate flush = system.gate("flush");
    Actor<String> buffer =
        (mailbox, _) -> {
          mailbox.forEach(seen::add);
          flush.pass();
          seen.add("flushed");
        };
    List<ActorRef<String>> sessions = new CopyOnWriteArrayList<>();
    var scope = system.scope();
    ActorRef<?> parent =
        scope.spawn(
            Actor.parent(ctx -> {
              ctx.spawn(buffer);
              IntStream.range(0, 8).forEach(_ -> sessions.add(ctx.spawn(session)));
            }));
    system.settle();
    ActorRef<String> newest = sessions.getLast();
    Thread closing = Thread.ofPlatform().start(scope::close);
    Await.until("the newest session has its stop", () -> newest.waiting() == 1);
    newest.send("after the stop");
    Await.until("the stop waits", () -> seen.contains("after the stop"));

    system.time().advance(Duration.ofMillis(1_200));
    flush.awaitArrival();
    system.time().advance(Duration.ofMillis(4_500));
    flush.open();
    closing.join();

    assertEquals("flushed", seen.getLast());
    assertEquals(Optional.of(ExitReason.shutdown()), parent.exitReason());
  }

  @Test
  @Tag("E-11")
  void receiveFromAMarkSeesAStopThatHasWaited() {
    ActorRef<String> loop =
        system.spawn((mailbox, _) -> {
          for (String _ : mailbox) {
            seen.add(mailbox.poll(Duration.ofSeconds(1)).orElseThrow());
            seen.add(mailbox.receive(mailbox.mark(), Selection::take));
          }
        });
    loop.send("begin");
    loop.stop();
    loop.send("reply");
    assertEnds(loop, "reply");
  }

  @Test
  @Tag("E-11")
  void stopEndsAWatchdogOutsideOfAnyMessage() {
    ActorRef<String> loop =
        system.spawn((mailbox, _) -> {
          while (true) {
            seen.add(mailbox.poll(Duration.ofSeconds(1)).orElse("alarm"));
          }
        });
    loop.stop();
    assertEnds(loop);
  }
}
