package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.ExitReason;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.SystemContract;
import dev.talma.actors.contract.Whisper;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.SystemMessages;
import dev.talma.plumbing.SystemRequest;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests asks with system messages, which do not belong to the actor's protocol.
@BothStyles
class SystemAskTest extends SystemContract {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Whisper.Question IGNORED = Whisper.question((_, _) -> {});

  @Test
  @Tag("Y-5")
  void systemAskGetsItsReply() {
    ActorRef<Cue> actor = startHeeding("actor");
    assertEquals("a", SystemMessages.ask(actor, Whisper.echo("a"), AGES));
    assertEquals("b", value(SystemMessages.askAsync(actor, Whisper.echo("b"), AGES)));
  }

  @Test
  @Tag("Y-5")
  void systemRequestCanBeAnsweredLaterFromAnotherThread() {
    ActorRef<Cue> actor = startHeeding("actor");
    CompletableFuture<ReplyTo<String>> taken = new CompletableFuture<>();
    var answer =
        SystemMessages.askAsync(
            actor,
            Whisper.question(
                (asked, ctx) -> taken.complete(BehaviourContext.of(ctx).deferSystemReply(asked))),
            AGES);
    settled(actor); // the actor has handled the request, and the ask is still pending
    assertFalse(answer.isDone());
    value(taken).reply("later");
    assertEquals("later", value(answer));
  }

  @Test
  @Tag("Y-5")
  void firstSystemReplyCountsAndFurtherRepliesAreRefused() {
    ActorRef<Cue> actor = startHeeding("actor");
    CompletableFuture<IllegalStateException> twice = new CompletableFuture<>();
    Whisper.Question question =
        Whisper.question((asked, ctx) -> {
          BehaviourContext.of(ctx).replySystem(asked, "first");
          twice.complete(
              assertThrows(
                  IllegalStateException.class,
                  () -> BehaviourContext.of(ctx).replySystem(asked, "second")));
        });
    assertEquals("first", SystemMessages.ask(actor, question, AGES));
    assertSays(value(twice), "contract:/actor", "already");
    IllegalStateException later =
        in(
            actor,
            ctx ->
                assertThrows(
                    IllegalStateException.class,
                    () -> BehaviourContext.of(ctx).replySystem(question, "late")));
    assertSays(later, "contract:/actor", "does not handle");
  }

  @Test
  @Tag("Y-5")
  void replyToSentSystemRequestIsDroppedAndCounted() {
    ActorRef<Cue> actor = startHeeding("actor");
    SystemMessages.send(actor, Whisper.echo("to nobody"));
    settled(actor);
    awaitCount(1L, Counters::lateReplies);
    SystemMessages.send(actor, IGNORED);
    settled(actor);
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-4")
  void systemRequestThatActorDoesNotUnderstandFailsAtOnce() {
    ActorRef<Cue> deaf = start("deaf");
    ActorRef<Cue> heeding = startHeeding("heeding");
    for (ActorRef<Cue> actor : List.of(deaf, heeding)) {
      RequestFailedException failed =
          assertThrows(
              RequestFailedException.class,
              () -> SystemMessages.ask(actor, new Whisper.Gibberish(), AGES));
      assertSays(failed, actor, "Whisper$Gibberish", "not handled");
      assertSays(
          assertInstanceOf(UnsupportedOperationException.class, failed.getCause()),
          actor,
          "Whisper$Gibberish");
    }
    failure(
        RequestFailedException.class, SystemMessages.askAsync(deaf, new Whisper.Gibberish(), AGES));
    assertEquals(3, deadLetters(Reason.NOT_UNDERSTOOD).size());
  }

  @Test
  @Tag("Y-5")
  void handledSystemRequestWithoutReplyFails() {
    ActorRef<Cue> actor = startHeeding("actor");
    NotAnsweredException failed =
        assertThrows(NotAnsweredException.class, () -> SystemMessages.ask(actor, IGNORED, AGES));
    assertSays(failed, "contract:/actor", "Whisper$Question", "ctx.replySystem");
  }

  @Test
  @Tag("Y-5")
  void systemAskToEndedActorFailsWithNoProcess() {
    ActorRef<Cue> actor = startHeeding("actor");
    actor.stop();
    awaitEnd(actor);
    assertThrows(NoProcessException.class, () -> SystemMessages.ask(actor, IGNORED, AGES));
    failure(NoProcessException.class, SystemMessages.askAsync(actor, IGNORED, AGES));
    assertEquals(2, deadLetters(Reason.NO_PROCESS).size());
  }

  @Test
  @Tag("Y-5")
  void endOfTargetFailsSystemAsks() {
    ActorRef<Cue> stops = startHeeding("stops");
    ActorRef<Cue> crashes = startHeeding("crashes");
    Gate gate = hold(stops);
    stops.stop(ExitReason.shutdown("first"));
    var behindStop = SystemMessages.askAsync(stops, Whisper.echo("too late"), AGES);
    gate.open();
    assertEquals(
        ExitReason.shutdown("first"), failure(TargetStoppedException.class, behindStop).reason());
    IllegalStateException cause = new IllegalStateException("on purpose");
    TargetStoppedException crashed =
        assertThrows(
            TargetStoppedException.class,
            () ->
                SystemMessages.ask(
                    crashes,
                    Whisper.question((_, _) -> {
                      throw cause;
                    }),
                    AGES));
    assertEquals(ExitReason.crashed(cause), crashed.reason());
  }

  @Test
  @Tag("Y-5")
  void systemRequestIsNotHandledAfterItsTimeout() {
    ActorRef<Cue> actor = startHeeding("actor");
    Gate gate = hold(actor);
    Whisper.Question question = Whisper.echo("too late");
    var answer = SystemMessages.askAsync(actor, question, SECOND);
    system.time().advance(SECOND);
    assertSays(
        failure(AskTimeoutException.class, answer), "contract:/actor", "Whisper$Question", "1 s");
    gate.open();
    settled(actor);
    assertEquals(List.of(question), deadLetters(Reason.ABANDONED));
  }

  @Test
  @Tag("Y-5")
  void blockingSystemAskOfActorToItselfIsRefused() {
    ActorRef<Cue> actor = startHeeding("actor");
    AskException refused =
        in(
            actor,
            ctx ->
                assertThrows(
                    AskException.class, () -> SystemMessages.ask(ctx.self(), IGNORED, AGES)));
    assertSays(refused, "contract:/actor", "Whisper$Question", "was not sent");
    var answer = in(actor, ctx -> SystemMessages.askAsync(ctx.self(), Whisper.echo("later"), AGES));
    assertEquals("later", value(answer));
  }

  // --- deadlines

  @Test
  @Tag("Y-5")
  void timeOfASystemAskerCanBePassedOn() {
    ActorRef<Cue> actor = startHeeding("actor");
    ActorRef<Cue> inner = startHeeding("inner");
    Gate gate = hold(inner);
    CompletableFuture<Optional<Duration>> left = new CompletableFuture<>();
    CompletableFuture<CompletableFuture<String>> asked = new CompletableFuture<>();
    Gate waits = system.gate("waits");
    var outer =
        SystemMessages.askAsync(
            actor,
            Whisper.question((_, ctx) -> {
              left.complete(ctx.timeLeft());
              asked.complete(
                  SystemMessages.askAsync(
                      inner, Whisper.echo("late"), ctx.timeLeft().orElseThrow()));
              waits.pass();
            }),
            Duration.ofSeconds(7));
    assertEquals(Optional.of(Duration.ofSeconds(7)), value(left));
    CompletableFuture<String> within = value(asked);
    system.time().advance(Duration.ofSeconds(7));
    failure(AskTimeoutException.class, outer);
    failure(AskTimeoutException.class, within);
    gate.open();
    waits.open();
  }

  @Test
  @Tag("Y-5")
  void systemAskKeepsItsOwnTimeout() {
    ActorRef<Cue> outer = start("outer");
    ActorRef<Cue> inner = startHeeding("inner");
    Whisper.Question timeLeft =
        Whisper.question((question, ctx) ->
            BehaviourContext.of(ctx)
                .replySystem(question, ctx.timeLeft().orElseThrow().toString()));
    Cue.Question question =
        Cue.question((asked, ctx) -> ctx.reply(asked, SystemMessages.ask(inner, timeLeft, AGES)));
    assertEquals(AGES.toString(), outer.ask(question, Duration.ofSeconds(7)));
    CompletableFuture<Optional<Duration>> sent = new CompletableFuture<>();
    SystemMessages.send(inner, Whisper.act(ctx -> sent.complete(ctx.timeLeft())));
    assertEquals(Optional.empty(), value(sent));
  }

  // --- forwarding

  @Test
  @Tag("Y-7")
  void systemRequestCannotBeForwarded() {
    ActorRef<Cue> actor = startHeeding("actor");
    ActorRef<Object> other = system.spawn("other", style.<Object>of((_, _) -> {}));
    CompletableFuture<IllegalArgumentException> asOther = new CompletableFuture<>();
    CompletableFuture<IllegalArgumentException> itself = new CompletableFuture<>();
    String answer =
        SystemMessages.ask(
            actor,
            Whisper.question((question, ctx) -> {
              asOther.complete(
                  assertThrows(
                      IllegalArgumentException.class, () -> ctx.forward(Cue.echo("x"), other)));
              itself.complete(
                  assertThrows(IllegalArgumentException.class, () -> ctx.forward(question, other)));
              BehaviourContext.of(ctx).replySystem(question, "still open");
            }),
            AGES);
    assertEquals("still open", answer);
    assertSays(value(asOther), "Cue$Question", "Whisper$Question", "contract:/actor");
    assertSays(value(asOther), "cannot forward", "ctx.replySystem");
    assertSays(value(itself), "Whisper$Question", "cannot forward");
    system.settle();
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-7")
  void otherMessagesCanBeForwardedDuringSentSystemMessage() {
    ActorRef<Cue> actor = startHeeding("actor");
    ActorRef<Cue> sender = start("sender");
    ActorRef<Cue> receiver = start("receiver");
    CompletableFuture<ActorRef<?>> seen = new CompletableFuture<>();
    Cue atTheEnd = Cue.act(ctx -> seen.complete(ctx.sender().orElseThrow()));
    tell(
        sender,
        _ -> SystemMessages.send(actor, Whisper.act(ctx -> ctx.forward(atTheEnd, receiver))));
    assertEquals(sender, value(seen));
  }

  // --- messages that are also part of the protocol

  private sealed interface Both {
    record Ask() implements Both, Request<Both, String>, SystemRequest<String> {}

    record Tell() implements Both, SystemRequest<String> {}
  }

  @Test
  @Tag("Y-6")
  void callDecidesWhetherRequestIsSystemRequest() {
    ActorRef<Both> actor =
        system.spawn(
            "actor",
            style.<Both>of((message, ctx) -> {
              switch (message) {
                case Both.Ask ask -> ctx.reply(ask, "by the actor");
                case Both.Tell _ -> {
                  journal.add("told");
                  BehaviourContext.of(ctx)
                      .onSystemMessage(system -> {
                        if (system instanceof Both.Ask ask) {
                          ctx.deferReply(ask).reply("by the behaviour");
                        } else {
                          journal.add("system");
                        }
                        return true;
                      });
                }
              }
            }));
    actor.send(new Both.Tell());
    SystemMessages.send(actor, new Both.Tell());
    assertEquals("by the actor", actor.ask(new Both.Ask(), AGES));
    assertEquals("by the actor", value(actor.askAsync(new Both.Ask(), AGES)));
    assertEquals("by the behaviour", SystemMessages.ask(actor, new Both.Ask(), AGES));
    assertEquals("by the behaviour", value(SystemMessages.askAsync(actor, new Both.Ask(), AGES)));
    journal.expect("told", "system");
  }
}
