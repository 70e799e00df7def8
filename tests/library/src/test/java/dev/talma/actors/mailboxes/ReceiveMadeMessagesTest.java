package dev.talma.actors.mailboxes;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.ReceiveContract;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests selective receives of messages that a function of the actor creates. There are three
/// kinds: outcomes of asks, messages to adapters, and messages of timers with a key.
class ReceiveMadeMessagesTest extends ReceiveContract {
  private static final IllegalStateException ON_PURPOSE = new IllegalStateException("on purpose");

  private static Line fail() {
    throw ON_PURPOSE;
  }

  @Test
  @Tag("R-11")
  void receiveSelectsOutcomeOfAsk() {
    ActorRef<Cue> other = start("other");
    journal.clear();
    script(
        (mailbox, ctx) -> {
          ctx.ask(other, Cue.echo("reply"), ReceiveContract::text);
          ctx.ask(other, Cue.question((_, _) -> {}), ReceiveContract::text, _ -> text("failed"));
          journal.add("took " + mailbox.receive(is("failed")));
          journal.add("took " + mailbox.receive(is("reply")));
        },
        "a");
    journal.await("took failed", "took reply", "loop a");
  }

  @Test
  @Tag("R-11")
  void failingReplyFunctionEndsReceiveAndOtherMessagesStay() {
    ActorRef<Cue> other = start("other");
    journal.clear();
    script(
        (mailbox, ctx) -> {
          ctx.ask(other, Cue.echo("reply"), _ -> fail());
          assertThrows(IllegalStateException.class, () -> mailbox.receive(is("none")));
          journal.add("took " + mailbox.receive(is("b"), Duration.ZERO));
        },
        "a",
        "b");
    journal.await("took Optional[b]", "loop a");
  }

  @Test
  @Tag("R-11")
  void adapterFunctionRunsOnceForSkippedMessage() {
    CompletableFuture<ActorRef<String>> adapter = new CompletableFuture<>();
    ActorRef<Line> reader =
        script((mailbox, ctx) -> {
          adapter.complete(
              ctx.adapt(
                  String.class,
                  text -> {
                    journal.add("makes " + text);
                    return text(text);
                  }));
          journal.add("took " + mailbox.receive(is("last")));
          journal.add("took " + mailbox.receive(is("b")));
        });
    for (String each : List.of("a", "b", "last")) {
      value(adapter).send(each);
    }
    reader.stop();
    awaitEnd(reader);
    journal.expect("makes a", "makes b", "makes last", "took last", "took b", "loop a");
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("R-11")
  void messageWhoseAdapterFunctionFailsIsOneDeadLetter() {
    for (boolean caught : List.of(true, false)) {
      CompletableFuture<ActorRef<String>> adapter = new CompletableFuture<>();
      ActorRef<Line> reader =
          script((mailbox, ctx) -> {
            adapter.complete(ctx.adapt(String.class, _ -> fail()));
            try {
              String _ = mailbox.receive(is("none"));
            } catch (IllegalStateException failure) {
              if (!caught) {
                throw failure;
              }
              journal.add("took " + mailbox.receive(is("none"), Duration.ZERO));
            }
          });
      value(adapter).send("caught " + caught);
      reader.stop();
      awaitEnd(reader);
    }
    assertEquals(
        List.of("caught true", "caught false"),
        deadLetters(Reason.CRASHED).stream().filter(String.class::isInstance).toList());
  }

  @Test
  @Tag("R-11")
  void skippedAdaptedMessageCountsOnceForMailboxBound() {
    CompletableFuture<ActorRef<String>> adapter = new CompletableFuture<>();
    Gate gate = system.gate("two are skipped");
    ActorRef<Line> reader =
        script(
            reader().bounded(3, Overflow.REJECT),
            (mailbox, ctx) -> {
              ActorRef<String> made = ctx.adapt(String.class, ReceiveContract::text);
              made.send("1");
              made.send("2");
              made.send("3");
              Optional<String> _ = mailbox.receive(is("none"), Duration.ZERO);
              journal.add("took " + mailbox.receive(is("1"), Duration.ZERO));
              adapter.complete(made);
              gate.pass();
            });
    gate.awaitArrival();
    value(adapter).send("4");
    assertThrows(MailboxFullException.class, () -> value(adapter).send("5"));
    assertThrows(MailboxFullException.class, () -> reader.send(text("6")));
    gate.open();
    journal.await("took Optional[1]", "loop 2", "loop 3", "loop 4");
  }

  @Test
  @Tag("R-11")
  void skippedMessageOfReplacedTimerIsNotSelected() {
    ActorRef<Line> reader =
        script((mailbox, ctx) -> {
          ctx.timers().start("key", text("first"), SECOND);
          journal.add("took " + mailbox.receive(is("go on")));
          journal.add("active " + ctx.timers().isActive("key"));
          ctx.timers().start("key", text("second"), SECOND);
          journal.add("took " + mailbox.receive(is("first"), Duration.ZERO));
          journal.add("took " + mailbox.receive(is("second")));
          journal.add("active " + ctx.timers().isActive("key"));
        });
    system.advance(SECOND);
    reader.send(text("go on"));
    system.settle();
    system.advance(SECOND);
    journal.await(
        "took go on", "active true", "took Optional.empty", "took second", "active false");
  }
}
