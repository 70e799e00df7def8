package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorStoppingException;
import dev.talma.ExitReason;
import dev.talma.Mailbox;
import dev.talma.NotAnsweredException;
import dev.talma.RequestFailedException;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.ReceiveContract;
import dev.talma.actors.contract.Whisper;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.observation.SystemEvent;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.plumbing.SystemMessages;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests system messages that arrive while a loop actor waits in a selective receive.
class SystemReceiveTest extends ReceiveContract {

  /// Starts a reader actor that handles [Whisper] messages. First, `waiting` fills the mailbox of
  /// this actor. Then the actor runs `deed`.
  private ActorRef<Line> heeding(Deed deed, Consumer<ActorRef<Line>> waiting) {
    ActorRef<Line> reader =
        system.spawn(
            "reader",
            (mailbox, ctx) -> {
              Whisper.heed(ctx);
              reader().run(mailbox, ctx);
            });
    Gate gate = system.gate("all waits");
    reader.send(
        new Line.Turn((mailbox, ctx) -> {
          gate.pass();
          deed.in(mailbox, ctx);
        }));
    gate.awaitArrival();
    waiting.accept(reader);
    gate.open();
    return reader;
  }

  private Whisper noted(String text) {
    return Whisper.note(journal, text);
  }

  private Deed receiveB() {
    return (mailbox, _) -> journal.add("took " + mailbox.receive(is("b")));
  }

  @Test
  @Tag("Y-10")
  void receiveHandlesSystemMessagesInTheirPlace() {
    CompletableFuture<String> answer = new CompletableFuture<>();
    ActorRef<Line> reader =
        heeding(
            receiveB(),
            r -> {
              SystemMessages.send(r, noted("first"));
              r.send(text("a"));
              SystemMessages.send(r, noted("second"));
              SystemMessages.askAsync(r, Whisper.echo("answer"), AGES).thenAccept(answer::complete);
              r.send(text("c"));
              r.send(text("b"));
              SystemMessages.send(r, noted("behind"));
            });
    journal.await("first", "second", "took b", "loop a", "loop c", "behind");
    assertEquals("answer", value(answer));
    assertEquals(0, reader.waiting());
    awaitCount(8L, Counters::handled); // including the message with the action `receiveB`
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-10")
  void waitingReceiveHandlesSystemMessagesAtOnce() {
    ActorRef<Line> reader = heeding(receiveB(), r -> r.send(text("a")));
    system.settle();
    assertEquals("answer", SystemMessages.ask(reader, Whisper.echo("answer"), AGES));
    SystemMessages.send(reader, noted("noted"));
    system.settle();
    journal.expect("noted");
    reader.send(text("b"));
    journal.await("noted", "took b", "loop a");
  }

  @Test
  @Tag("Y-10")
  void systemMessageNotUnderstoodDuringReceiveIsDeadLetter() {
    ActorRef<Line> reader = script(receiveB(), "a"); // handles no system messages
    Whisper whisper = noted("not heard");
    SystemMessages.send(reader, whisper);
    assertThrows(
        RequestFailedException.class, () -> SystemMessages.ask(reader, Whisper.echo("x"), AGES));
    reader.send(text("b"));
    journal.await("took b", "loop a");
    assertEquals(whisper, deadLetters(Reason.NOT_UNDERSTOOD).getFirst());
    assertEquals(2, system.counters().deadLettersTotal());
    awaitCount(3L, Counters::handled);
  }

  @Test
  @Tag("Y-10")
  void currentRequestStaysOpenWhileReceiveHandlesSystemMessages() {
    ActorRef<Line> reader = heeding((_, _) -> {}, _ -> {});
    ActorRef<Cue> asker = start("asker");
    Line.Ask[] asked = new Line.Ask[1];
    asked[0] =
        new Line.Ask((mailbox, ctx) -> {
          journal.add("took " + mailbox.receive(is("b")));
          journal.add("from " + ctx.sender().isPresent());
          ctx.reply(asked[0], "in the end");
        });
    var answer = in(asker, _ -> reader.askAsync(asked[0], AGES));
    assertThrows(
        NotAnsweredException.class,
        () -> SystemMessages.ask(reader, Whisper.question((_, _) -> {}), AGES));
    CompletableFuture<Optional<ActorRef<?>>> sender = new CompletableFuture<>();
    CompletableFuture<Boolean> isAsked = new CompletableFuture<>();
    SystemMessages.send(
        reader,
        Whisper.act(ctx -> {
          sender.complete(ctx.sender());
          isAsked.complete(BehaviourContext.of(ctx).isReplyWanted());
        }));
    assertEquals(Optional.empty(), value(sender));
    assertEquals(false, value(isAsked));
    reader.send(text("b"));
    assertEquals("in the end", value(answer));
    assertEquals(List.of("took b", "from false"), journal.lines().subList(1, 3));
  }

  @Test
  @Tag("Y-10")
  void heldSystemMessageComesBackInSameReceive() {
    List<Held<?>> shelf = new ArrayList<>();
    CompletableFuture<String> answer = new CompletableFuture<>();
    heeding(
        receiveB(),
        r -> {
          r.send(text("a"));
          SystemMessages.askAsync(
                  r,
                  Whisper.question((question, ctx) -> {
                    if (shelf.isEmpty()) {
                      shelf.add(BehaviourContext.of(ctx).hold());
                      journal.add("on hold");
                    } else {
                      journal.add("again");
                      BehaviourContext.of(ctx).replySystem(question, "answer");
                    }
                  }),
                  AGES)
              .thenAccept(answer::complete);
          r.send(text("c"));
          SystemMessages.send(r, Whisper.act(_ -> shelf.getFirst().redeliver()));
          r.send(text("b"));
        });
    journal.await("on hold", "again", "took b", "loop a", "loop c");
    assertEquals("answer", value(answer));
    awaitCount(6L, Counters::handled);
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-10")
  void receiveSeesMessagesRedeliveredBySystemMessageFunction() {
    List<Held<?>> shelf = new ArrayList<>();
    ActorRef<Line> reader = system.spawn("reader", holder(shelf));
    reader.send(text("b"));
    reader.send(text("go"));
    reader.send(text("a"));
    SystemMessages.send(reader, Whisper.act(_ -> shelf.removeFirst().redeliver()));
    reader.send(text("c"));
    journal.await("took b", "loop a", "loop c");
    reader.send(text("b"));
    reader.send(text("go"));
    SystemMessages.send(
        reader, Whisper.act(_ -> shelf.removeFirst().redeliver())); // no message was skipped before
    journal.await("took b", "loop a", "loop c", "took b");
    awaitCount(8L, Counters::handled);
  }

  /// An actor that puts the message `b` on hold. When the actor gets the message `go`, it waits for
  /// the message `b`.
  private Actor<Line> holder(List<Held<?>> shelf) {
    return (mailbox, ctx) -> {
      Whisper.heed(ctx);
      for (Line line : mailbox) {
        switch (((Line.Text) line).text()) {
          case "b" -> shelf.add(BehaviourContext.of(ctx).hold());
          case "go" -> journal.add("took " + mailbox.receive(is("b")));
          case String other -> journal.add("loop " + other);
        }
      }
    };
  }

  @Test
  @Tag("Y-10")
  void exceptionInSystemMessageFunctionKeepsSkippedMessages() {
    ActorRef<Line> reader =
        system.spawn(
            "reader",
            ((Actor<Line>)
                    (mailbox, ctx) -> {
                      Whisper.heed(ctx);
                      reader().run(mailbox, ctx);
                    })
                .supervised(Restart.always()));
    Line script = new Line.Turn(receiveB());
    reader.send(script);
    reader.send(text("a"));
    Whisper.Question bad =
        Whisper.question((_, _) -> {
          throw new IllegalStateException("on purpose");
        });
    TargetStoppedException failed =
        assertThrows(TargetStoppedException.class, () -> SystemMessages.ask(reader, bad, AGES));
    assertSays(failed, "on purpose");
    journal.await("loop a");
    assertEquals(List.of(bad, script), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("Y-10")
  void stopBySystemMessageFunctionEndsReceive() {
    var ends = system.record(SystemEvent.Stopped.class);
    ActorRef<Line> reader =
        heeding(
            (mailbox, _) -> {
              assertThrows(ActorStoppingException.class, () -> mailbox.receive(is("b")));
              journal.add("stopping");
            },
            r ->
                SystemMessages.send(
                    r, Whisper.act(ctx -> ctx.stopNow(ExitReason.shutdown("told so")))));
    reader.send(text("b"));
    awaitEnd(reader);
    journal.expect("stopping");
    assertEquals(
        ExitReason.shutdown("told so"),
        ends.expect("the end", event -> event.ref().equals(reader)).reason());
  }

  @Test
  @Tag("Y-10")
  void killDuringSystemMessageEndsReceive() {
    Gate gate = system.gate("in the middle");
    ActorRef<Line> reader = heeding(receiveB(), _ -> {});
    var answer =
        SystemMessages.askAsync(
            reader,
            Whisper.question((_, _) -> {
              try {
                gate.pass();
              } catch (InterruptedException swallowed) {
                journal.add("interrupted");
              }
            }),
            AGES);
    gate.awaitArrival();
    reader.kill();
    assertEquals(ExitReason.killed(), failure(TargetStoppedException.class, answer).reason());
    awaitEnd(reader);
    journal.expect("interrupted");
    assertEquals(2, deadLetters(Reason.STOPPED).size());
  }

  @Test
  @Tag("Y-10")
  void pollAndReceiveWithTimeoutHandleSystemMessages() {
    heeding(
        (mailbox, _) -> {
          journal.add("polled " + mailbox.poll(Duration.ZERO));
          journal.add("received " + mailbox.receive(is("b"), SECOND));
        },
        r -> SystemMessages.send(r, noted("noted")));
    journal.await("noted", "polled Optional.empty");
    system.advance(SECOND);
    journal.await("noted", "polled Optional.empty", "received Optional.empty");
  }

  @Test
  @Tag("Y-10")
  void receiveWithMarkHandlesLaterSystemMessages() {
    ActorRef<Line> reader =
        heeding(
            (mailbox, ctx) -> {
              Mailbox.Mark mark = mailbox.mark();
              SystemMessages.send(ctx.self(), noted("later"));
              ctx.self().send(text("b"));
              journal.add("took " + mailbox.receive(mark, is("b"), AGES).orElseThrow());
            },
            r -> SystemMessages.send(r, noted("before")));
    journal.await("later", "took b", "before");
    system.settle();
    assertEquals(0, reader.waiting());
  }

  @Test
  @Tag("Y-10")
  void receiveDoesNotHandleSystemAskAfterAskerGaveUp() {
    Whisper.Question question = Whisper.echo("too late");
    heeding(
        receiveB(),
        r -> {
          assertEquals(true, SystemMessages.askAsync(r, question, AGES).cancel(false));
          r.send(text("b"));
        });
    journal.await("took b");
    assertEquals(List.of(question), deadLetters(Reason.ABANDONED));
  }

  // --- the mailbox

  @Test
  @Tag("Y-11")
  void systemMessageFunctionMustNotUseMailbox() {
    ActorRef<Line> reader =
        system.spawn(
            "reader",
            (mailbox, ctx) -> {
              BehaviourContext.of(ctx)
                  .onSystemMessage(_ -> {
                    for (Supplier<Object> use : uses(mailbox)) {
                      IllegalStateException refused =
                          assertThrows(IllegalStateException.class, use::get);
                      assertSays(refused, "contract:/reader", "a handler of system messages");
                    }
                    journal.add("refused");
                    return true;
                  });
              reader().run(mailbox, ctx);
            });
    reader.send(text("a"));
    SystemMessages.send(reader, noted("in the loop"));
    reader.send(new Line.Turn(receiveB()));
    SystemMessages.send(reader, noted("in a receive"));
    reader.send(text("b"));
    reader.send(text("c"));
    journal.await("loop a", "refused", "refused", "took b", "loop c");
    assertEquals(0, system.counters().crashes());
  }

  private static List<Supplier<Object>> uses(Mailbox<Line> mailbox) {
    return List.of(
        mailbox::iterator,
        mailbox::mark,
        () -> mailbox.receive(is("b")),
        () -> mailbox.poll(Duration.ZERO),
        () -> mailbox.receive(is("b"), Duration.ZERO));
  }
}
