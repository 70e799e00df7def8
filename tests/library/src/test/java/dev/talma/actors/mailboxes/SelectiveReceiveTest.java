package dev.talma.actors.mailboxes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Overflow;
import dev.talma.Selection;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.ReceiveContract;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which message a selective receive takes, how long it waits, and which messages it leaves
/// in the mailbox.
class SelectiveReceiveTest extends ReceiveContract {
  // --- the taken and the remaining messages

  @Test
  @Tag("R-1")
  void skippedMessagesStayInOrder() {
    script(
        (mailbox, _) -> {
          journal.add("took " + mailbox.receive(is("c")));
          journal.add("took " + mailbox.receive(is("a")));
        },
        "a",
        "b",
        "c",
        "d");
    system.settle();
    journal.expect("took c", "took a", "loop b", "loop d");
  }

  @Test
  @Tag("R-1")
  void firstMatchingMessageIsTaken() {
    script(
        (mailbox, _) ->
            journal.add(
                "took "
                    + mailbox.receive(line ->
                        line instanceof Line.Text(String text) && text.startsWith("b")
                            ? Selection.take(text)
                            : Selection.skip())),
        "a1",
        "b1",
        "b2");
    system.settle();
    journal.expect("took b1", "loop a1", "loop b2");
  }

  @Test
  @Tag("R-1")
  void receiveWaitsForMatchingMessage() {
    ActorRef<Line> reader =
        script((mailbox, _) -> journal.add("took " + mailbox.receive(is("late"))), "early");
    system.settle();
    journal.expect();
    reader.send(text("other"));
    reader.send(text("late"));
    system.settle();
    journal.expect("took late", "loop early", "loop other");
  }

  @Test
  @Tag("R-4")
  void senderIsThatOfMessageTakenLast() {
    ActorRef<Cue> sender = start("sender");
    ActorRef<Line> reader =
        script((mailbox, ctx) -> {
          mailbox.receive(is("wanted"));
          journal.add("from " + ctx.sender().map(ActorRef::path).orElse("nobody"));
        });
    tell(sender, _ -> reader.send(text("wanted")));
    journal.awaitLine("from /sender");
  }

  @Test
  @Tag("R-4")
  void currentRequestStaysOpenDuringReceive() {
    ActorRef<Line> reader = system.spawn("reader", reader());
    Line.Ask[] outer = new Line.Ask[1];
    outer[0] =
        new Line.Ask((mailbox, ctx) -> {
          String first = mailbox.receive(is("first"));
          String second = mailbox.receive(is("second"));
          ctx.reply(outer[0], first + ", " + second);
        });
    CompletableFuture<String> answer = reader.askAsync(outer[0], AGES);
    reader.send(text("second"));
    system.settle();
    assertFalse(answer.isDone());
    reader.send(text("first"));
    assertEquals("first, second", value(answer));
  }

  @Test
  @Tag("R-4")
  void requestThatWasTakenCanBeAnsweredUntilNextReceive() {
    ActorRef<Line> reader =
        script((mailbox, ctx) -> {
          Line.Ask inner = mailbox.receive(SelectiveReceiveTest::isAsk);
          ctx.reply(inner, "answered");
          Line.Ask unanswered = mailbox.receive(SelectiveReceiveTest::isAsk);
          Optional<String> _ = mailbox.receive(is("none"), Duration.ZERO);
          assertThrows(
              IllegalStateException.class, () -> ctx.reply(unanswered, "after another receive"));
        });
    assertEquals("answered", value(reader.askAsync(new Line.Ask((_, _) -> {}), AGES)));
    CompletableFuture<String> unanswered = reader.askAsync(new Line.Ask((_, _) -> {}), AGES);
    failure(dev.talma.NotAnsweredException.class, unanswered);
    system.settle();
    assertEquals(0, system.counters().crashes());
  }

  private static Selection<Line.Ask> isAsk(Line line) {
    return line instanceof Line.Ask ask ? Selection.take(ask) : Selection.skip();
  }

  @Test
  @Tag("R-4")
  void takenMessageCountsAsHandledAtNextTurnOfLoop() {
    ActorRef<Line> reader = script((mailbox, _) -> mailbox.receive(is("a")), "a", "b");
    system.settle();
    assertEquals(3, system.counters().handled(), "the first message of the reader, a and b");
    assertEquals(0, reader.waiting());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("R-6")
  void exceptionOfSelectorLeavesMessage() {
    script(
        (mailbox, _) -> {
          assertThrows(
              IllegalArgumentException.class,
              () ->
                  mailbox.receive(line -> {
                    if (line.equals(text("b"))) {
                      throw new IllegalArgumentException("on purpose");
                    }
                    return Selection.<String>skip();
                  }));
          journal.add("took " + mailbox.receive(is("b")));
        },
        "a",
        "b",
        "c");
    system.settle();
    journal.expect("took b", "loop a", "loop c");
    assertEquals(0, system.counters().crashes());
  }

  // --- timeouts

  @Test
  @Tag("R-2")
  void timeoutEndsReceiveAndKeepsMessages() {
    script(
        (mailbox, _) -> {
          Optional<String> taken = mailbox.receive(is("none"), SECOND);
          journal.add("took " + taken + " at " + system.time().elapsed().toMillis());
        },
        "a",
        "b");
    system.advance(Duration.ofMillis(999));
    journal.expect();
    system.advance(Duration.ofMillis(1));
    journal.await("took Optional.empty at 1000", "loop a", "loop b");
  }

  @Test
  @Tag("R-2")
  void messageBeforeTimeoutIsTaken() {
    ActorRef<Line> reader =
        script(
            (mailbox, _) -> journal.add("took " + mailbox.receive(is("wanted"), SECOND)), "other");
    system.advance(Duration.ofMillis(999));
    reader.send(text("wanted"));
    system.settle();
    journal.expect("took Optional[wanted]", "loop other");
    assertEquals(
        Optional.empty(), system.time().untilNext(), "the timer of the timeout is cancelled");
  }

  @Test
  @Tag("R-2")
  void zeroTimeoutLooksOnlyAtWaitingMessages() {
    script(
        (mailbox, _) -> {
          journal.add("took " + mailbox.receive(is("none"), Duration.ZERO));
          journal.add("took " + mailbox.receive(is("b"), Duration.ZERO));
        },
        "a",
        "b");
    journal.await("took Optional.empty", "took Optional[b]", "loop a");
  }

  @Test
  @Tag("R-2")
  void zeroTimeoutLooksAtAllMessagesOfBoundedMailbox() {
    script(
        reader().bounded(10, Overflow.REJECT),
        (mailbox, _) -> journal.add("took " + mailbox.receive(is("c"), Duration.ZERO)),
        "a",
        "b",
        "c");
    journal.await("took Optional[c]", "loop a", "loop b");
  }

  @Test
  @Tag("R-2")
  void timeoutEndsReceiveEvenDuringFloodOfSkippedMessages() {
    for (Actor<Line> actor : List.of(reader(), reader().bounded(1_000_000, Overflow.REJECT))) {
      ActorRef<Line> reader =
          script(
              actor,
              (mailbox, ctx) -> {
                Optional<String> taken =
                    mailbox.receive(
                        _ -> {
                          ctx.self().send(text("another"));
                          return Selection.skip();
                        },
                        Duration.ZERO);
                journal.add("took " + taken);
                ctx.stopNow();
              },
              "a");
      awaitEnd(reader);
    }
    journal.expect("took Optional.empty", "took Optional.empty");
  }

  @Test
  @Tag("R-2")
  void takeWaitsForTheNextMessageHoweverLongThatIs() {
    ActorRef<Line> reader =
        script(
            (mailbox, _) -> {
              journal.add("took " + mailbox.take());
              journal.add("took " + mailbox.take());
            },
            "a");
    system.settle();
    system.advance(AGES);
    journal.expect("took Text[text=a]");
    reader.send(text("b"));
    journal.await("took Text[text=a]", "took Text[text=b]");
  }

  @Test
  @Tag("R-2")
  void pollTakesNextMessageOfAnyKind() {
    ActorRef<Line> reader =
        script(
            (mailbox, _) -> {
              journal.add("took " + mailbox.poll(SECOND).orElseThrow());
              journal.add("took " + mailbox.poll(Duration.ZERO).orElseThrow());
              journal.add("took " + mailbox.poll(Duration.ZERO));
              journal.add("took " + mailbox.poll(SECOND).orElseThrow());
              journal.add("took " + mailbox.poll(SECOND));
            },
            "a",
            "b");
    system.settle();
    reader.send(text("c"));
    system.settle();
    system.advance(SECOND);
    journal.await(
        "took Text[text=a]",
        "took Text[text=b]",
        "took Optional.empty",
        "took Text[text=c]",
        "took Optional.empty");
  }
}
