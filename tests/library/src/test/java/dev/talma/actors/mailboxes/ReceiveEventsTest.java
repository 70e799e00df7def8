package dev.talma.actors.mailboxes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import dev.talma.ActorRef;
import dev.talma.ActorStoppingException;
import dev.talma.ExitReason;
import dev.talma.Mailbox;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.ReceiveContract;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.SystemEvent;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests events during a selective receive: a stop, signals, timer messages, and a crash.
class ReceiveEventsTest extends ReceiveContract {
  // --- the end

  @Test
  @Tag("R-7")
  void stopDuringReceiveEndsActorWithItsReasonAndIsNoCrash() {
    var ends = system.record(SystemEvent.Stopped.class);
    ActorRef<Line> reader =
        script(
            (mailbox, _) -> {
              try {
                journal.add("took " + mailbox.receive(is("none")));
              } catch (ActorStoppingException stopping) {
                journal.add("stopping");
                throw stopping;
              }
            },
            "left over");
    system.settle();
    reader.stop(ExitReason.shutdown("enough"));
    awaitEnd(reader);
    assertEquals(
        ExitReason.shutdown("enough"),
        ends.expect("the reader's end", event -> event.ref().equals(reader)).reason());
    journal.expect("stopping");
    assertEquals(0, system.counters().crashes());
    assertEquals(
        2,
        deadLetters(DeadLetter.Reason.STOPPED).size(),
        "the first message of the reader, and the waiting one");
  }

  @Test
  @Tag("R-7")
  void stopDuringReceiveDoesNotRestartActor() {
    ActorRef<Line> reader =
        script(
            reader().supervised(Restart.always()),
            (mailbox, _) -> mailbox.receive(is("none"), AGES));
    system.settle();
    reader.stop();
    awaitEnd(reader);
    assertEquals(0, system.counters().restarts());
  }

  @Test
  @Tag("R-7")
  void matchingMessagesBeforeStopAreStillTaken() {
    ActorRef<Line> reader = system.spawn("reader", reader());
    Gate gate = system.gate("all is sent");
    reader.send(
        new Line.Turn((mailbox, _) -> {
          gate.pass();
          journal.add("took " + mailbox.receive(is("b")));
          journal.add("took " + mailbox.receive(is("a")));
          assertThrows(ActorStoppingException.class, () -> mailbox.receive(is("after")));
          journal.add("asked to stop");
        }));
    gate.awaitArrival();
    reader.send(text("a"));
    reader.send(text("b"));
    reader.stop();
    reader.send(text("after"));
    gate.open();
    awaitEnd(reader);
    journal.expect("took b", "took a", "asked to stop");
    assertEquals(List.of(text("after")), deadLetters(DeadLetter.Reason.STOPPED));
  }

  @Test
  @Tag("R-7")
  void stopAlsoEndsReceiveWithTimeoutAndPoll() {
    Gate gate = system.gate("next");
    List<Function<Mailbox<Line>, Optional<?>>> forms =
        List.of(
            mailbox -> mailbox.receive(is("none"), AGES),
            mailbox -> mailbox.receive(mailbox.mark(), is("none"), AGES),
            mailbox -> mailbox.poll(AGES));
    gate.open();
    for (Function<Mailbox<Line>, Optional<?>> form : forms) {
      ActorRef<Line> reader =
          script((mailbox, _) -> {
            try {
              var _ = form.apply(mailbox);
            } catch (ActorStoppingException stopping) {
              journal.add("stopping");
              throw stopping;
            }
          });
      system.settle();
      reader.stop();
      awaitEnd(reader);
    }
    journal.expect("stopping", "stopping", "stopping");
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("R-7")
  void childrenAreGoneBeforeReceiveEndsWithStop() {
    ActorRef<Line> reader =
        script((mailbox, ctx) -> {
          ActorRef<Cue> child = ctx.spawn("child", puppet("child"));
          try {
            mailbox.receive(is("none"));
          } catch (ActorStoppingException stopping) {
            journal.add("the child lives: " + child.isAlive());
          }
        });
    journal.awaitLine("child starts");
    reader.stop();
    awaitEnd(reader);
    journal.expect("child starts", "child cleans up", "the child lives: false");
  }

  @Test
  @Tag("LS-3")
  void interruptStaysSetDuringReceive() {
    Thread[] thread = new Thread[1];
    ActorRef<Line> reader =
        script((mailbox, _) -> {
          thread[0] = Thread.currentThread();
          journal.add("waits");
          mailbox.receive(is("a"));
          journal.add("interrupted: " + Thread.interrupted());
        });
    journal.await("waits");
    system.settle();
    thread[0].interrupt();
    reader.send(text("a"));
    journal.await("waits", "interrupted: true");
  }

  // --- timers, signals and full mailboxes during a receive

  @Test
  @Tag("R-5")
  void ticksAndNoticesAreSelectedLikeMessages() {
    ActorRef<Cue> watched = start("watched");
    script(
        (mailbox, ctx) -> {
          ctx.monitor(watched, down -> text("down of " + down.ref().name()));
          ctx.schedule(text("tick"), SECOND);
          journal.add("took " + mailbox.receive(is("down of watched")));
          journal.add("took " + mailbox.receive(is("tick")));
        },
        "other");
    system.settle();
    journal.clear();
    system.advance(SECOND);
    watched.stop();
    journal.await("watched cleans up", "took down of watched", "took tick", "loop other");
  }

  @Test
  @Tag("R-5")
  void signalsAreHandledDuringReceive() {
    ActorRef<Cue> watched = start("watched");
    ActorRef<Cue> linked = start("linked");
    ActorRef<Line> reader =
        script((mailbox, ctx) -> {
          BehaviourContext.of(ctx)
              .onSignal(signal -> journal.add("signal of " + signal.ref().name()));
          ctx.monitor(watched);
          ctx.link(linked);
          mailbox.receive(is("none"));
        });
    system.settle();
    watched.stop();
    journal.awaitLine("signal of watched");
    linked.kill();
    awaitEnd(reader);
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("R-5")
  void cancelledTickIsNotSelected() {
    Gate gate = system.gate("the tick waits");
    ActorRef<Line> reader =
        script((mailbox, ctx) -> {
          var tick = ctx.schedule(text("tick"), SECOND);
          gate.pass();
          assertEquals(Optional.empty(), mailbox.receive(is("none"), Duration.ZERO));
          tick.cancel();
          journal.add("took " + mailbox.receive(is("tick"), Duration.ZERO));
        });
    gate.awaitArrival();
    system.advance(SECOND, reader);
    gate.open();
    journal.await("took Optional.empty");
  }

  @Test
  @Tag("B-9")
  void skippedMessagesTakeUpRoomAndOldestIsDroppedFirst() {
    script(
        reader().bounded(2, Overflow.DROP_OLDEST),
        (mailbox, ctx) -> {
          ctx.self().send(text("skipped"));
          assertEquals(Optional.empty(), mailbox.receive(is("none"), Duration.ZERO));
          ctx.self().send(text("not looked at"));
          ctx.self().send(text("newer"));
          assertEquals(2, ctx.self().waiting());
        });
    system.settle();
    journal.expect("loop not looked at", "loop newer");
    assertEquals(List.of(text("skipped")), deadLetters(DeadLetter.Reason.OVERFLOW));
  }

  @Test
  @Tag("B-9")
  void receiveThatSkippedFullMailboxStillGetsNewestMessage() {
    ActorRef<Line> reader =
        script(
            reader().bounded(3, Overflow.DROP_OLDEST),
            (mailbox, _) -> journal.add("got " + mailbox.receive(is("wanted"))),
            "1",
            "2",
            "3");
    system.settle();
    reader.send(text("4"));
    system.settle();
    assertEquals(List.of(text("1")), deadLetters(DeadLetter.Reason.OVERFLOW), "at once");
    reader.send(text("wanted"));
    journal.await("got wanted", "loop 3", "loop 4");
    assertEquals(List.of(text("1"), text("2")), deadLetters(DeadLetter.Reason.OVERFLOW));
  }

  @Test
  @Tag("B-9")
  void receiveWithMarkStillGetsNewestMessageOfFullMailbox() {
    script(
        reader().bounded(2, Overflow.DROP_OLDEST),
        (mailbox, ctx) -> {
          Mailbox.Mark mark = mailbox.mark();
          for (int i = 3; i < 10; i++) {
            ctx.self().send(text("" + i));
            assertEquals(Optional.empty(), mailbox.receive(mark, is("1"), Duration.ZERO));
          }
          ctx.self().send(text("wanted"));
          journal.add("got " + mailbox.receive(mark, is("wanted"), Duration.ZERO).orElseThrow());
        },
        "1",
        "2");
    journal.await("got wanted", "loop 9");
    assertEquals(8, deadLetters(DeadLetter.Reason.OVERFLOW).size());
  }

  @Test
  @Tag("B-9")
  void receiveThatNoMessageCanReachIsLoggedAsWarning() {
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      ActorRef<Line> reader =
          script(
              reader().bounded(1, Overflow.BLOCK), (mailbox, _) -> mailbox.receive(is("no")), "1");
      log.awaitLine("WARN contract:/reader waits in a selective receive");
      reader.kill();
      awaitEnd(reader);
    }
  }

  @Test
  @Tag("R-10")
  void crashKeepsSkippedMessagesForNextRun() {
    script(
        reader().supervised(Restart.always()),
        (mailbox, _) -> {
          mailbox.receive(is("b"));
          throw new IllegalStateException("on purpose");
        },
        "a",
        "b",
        "c");
    journal.await("loop a", "loop c");
    assertEquals(
        2, deadLetters(DeadLetter.Reason.CRASHED).size(), "the messages that it was handling");
  }

  @Test
  @Tag("R-1")
  void selectorGetsSameMessageObjectThatWasSent() {
    Line wanted = text("a");
    CompletableFuture<Line> seen = new CompletableFuture<>();
    ActorRef<Line> reader = script((mailbox, _) -> seen.complete(mailbox.take()));
    reader.send(wanted);
    assertSame(wanted, value(seen));
    assertInstanceOf(Line.Text.class, wanted);
  }
}
