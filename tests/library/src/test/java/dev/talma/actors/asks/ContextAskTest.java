package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.Overflow;
import dev.talma.ReplyTo;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests `Context.ask`: the asker gets the outcome of the ask as a message.
@BothStyles
class ContextAskTest extends StyledContract {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private static Cue failed(AskException failure) {
    return Cue.note(failure.getClass().getSimpleName());
  }

  private static void ask(Context<Cue> ctx, ActorRef<Cue> target, Cue.Question question) {
    ctx.ask(target, question, AGES, Cue::note, ContextAskTest::failed);
  }

  private List<String> heard() {
    return journal.of("asker:");
  }

  @Test
  @Tag("CA-1")
  void askerHandlesOtherMessagesUntilReplyComes() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> target = start("target");
    Gate gate = hold(target);
    tell(asker, ctx -> ctx.ask(target, Cue.echo("reply"), Cue::note));
    asker.send(Cue.note("goes on"));
    settled(asker);
    gate.open();
    journal.awaitLine("asker: reply");
    assertEquals(List.of("asker: goes on", "asker: reply"), heard());
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("CA-1")
  void senderOfReplyMessageIsAskedActor() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> target = start("target");
    CompletableFuture<ActorRef<?>> sender = new CompletableFuture<>();
    tell(
        asker,
        ctx ->
            ctx.ask(
                target,
                Cue.echo("x"),
                _ -> Cue.act(inner -> sender.complete(inner.sender().orElseThrow()))));
    assertEquals(target, value(sender));
  }

  @Test
  @Tag("CA-2")
  void eachWayToFailBecomesAMessage() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> ended = start("ended");
    ended.stop();
    awaitEnd(ended);
    ActorRef<Cue> full = start("full", puppet("full").bounded(1, Overflow.REJECT));
    Gate gate = hold(full);
    full.send(Cue.note("waits"));
    ActorRef<Cue> target = start("target");
    Cue.Question crash =
        Cue.question((_, _) -> {
          throw new IllegalStateException("on purpose");
        });
    tell(
        asker,
        ctx -> {
          ask(ctx, ended, Cue.echo("x"));
          ask(ctx, full, Cue.echo("x"));
        });
    settled(asker);
    for (Cue.Question question :
        List.of(
            Cue.question((_, _) -> {}),
            Cue.question((asked, inner) -> inner.deferReply(asked).fail(new Exception("no"))),
            crash)) {
      tell(asker, ctx -> ask(ctx, target, question));
      system.settle(full);
    }
    Await.untilPasses(
        PATIENCE,
        () ->
            assertEquals(
                List.of(
                    "asker: NoProcessException",
                    "asker: MailboxFullException",
                    "asker: NotAnsweredException",
                    "asker: RequestFailedException",
                    "asker: TargetStoppedException"),
                heard()));
    gate.open();
  }

  @Test
  @Tag("CA-3")
  void withoutAReplyInTimeItFailsAndALateReplyIsDropped() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> target = start("target");
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    Cue.Question never = Cue.question((asked, ctx) -> right.complete(ctx.deferReply(asked)));
    tell(asker, ctx -> ctx.ask(target, never, SECOND, Cue::note, ContextAskTest::failed));
    value(right);
    system.advance(Duration.ofMillis(999));
    assertEquals(List.of(), heard());
    system.advance(Duration.ofMillis(1));
    assertEquals(List.of("asker: AskTimeoutException"), heard());
    value(right).reply("late");
    system.settle();
    assertEquals(1, heard().size());
    assertEquals(1, system.counters().lateReplies());
  }

  @Test
  @Tag("CA-3")
  void askWithoutTimeoutUsesTimeoutOfSystem() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> target = start("target");
    Cue.Question never = Cue.question((asked, ctx) -> ctx.deferReply(asked));
    tell(asker, ctx -> ctx.ask(target, never, Cue::note, ContextAskTest::failed));
    system.advance(Duration.ofMillis(4_999));
    assertEquals(List.of(), heard());
    system.advance(Duration.ofMillis(1));
    assertEquals(List.of("asker: AskTimeoutException"), heard());
  }

  @Test
  @Tag("CA-2")
  void withoutAFunctionForFailuresAFailureCrashesTheAsker() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> target = start("target");
    tell(asker, ctx -> ctx.ask(target, Cue.question((_, _) -> {}), Cue::note));
    awaitEnd(asker);
    Throwable cause = asker.exitReason().orElseThrow().failure().orElseThrow();
    assertEquals(dev.talma.NotAnsweredException.class, cause.getClass());
    assertTrue(
        Arrays.stream(cause.getStackTrace())
            .anyMatch(frame -> frame.getClassName().equals(ContextAskTest.class.getName())),
        "it has the stack of the ask");
  }

  @Test
  @Tag("CA-1")
  void askerCrashesIfItsReplyFunctionFails() {
    ActorRef<Cue> asker = start("asker", puppet("asker").supervised(Restart.always()));
    ActorRef<Cue> target = start("target");
    tell(
        asker,
        ctx ->
            ctx.ask(
                target,
                Cue.echo("x"),
                _ -> {
                  throw new IllegalStateException("on purpose");
                }));
    awaitCount(1L, Counters::restarts);
    tell(asker, ctx -> ctx.ask(target, Cue.echo("x"), _ -> null));
    awaitCount(2L, Counters::crashes);
    system.advance(SECOND); // for the delay before the second restart
    settled(asker);
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("CA-1")
  void actorCanAskItselfWithoutWaiting() {
    ActorRef<Cue> asker = start("asker");
    tell(asker, ctx -> ask(ctx, ctx.self(), Cue.echo("myself")));
    journal.awaitLine("asker: myself");
  }

  @Test
  @Tag("CA-4")
  void outcomeOfAskEntersFullMailbox() {
    ActorRef<Cue> asker = start("asker", puppet("asker").bounded(1, Overflow.REJECT));
    ActorRef<Cue> target = start("target");
    Gate gate = system.gate("asked");
    asker.send(
        Cue.act(ctx -> {
          ask(ctx, target, Cue.echo("reply"));
          gate.pass();
        }));
    gate.awaitArrival();
    asker.send(Cue.note("waits"));
    settled(target);
    gate.open();
    journal.awaitLine("asker: reply");
    journal.awaitLine("asker: waits");
  }

  @Test
  @Tag("CA-3")
  void askOutlastsTheAskerOfTheCurrentRequest() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> target = start("target");
    Cue.Question never = Cue.question((asked, ctx) -> ctx.deferReply(asked));
    var outer =
        asker.askAsync(
            Cue.question((asked, ctx) -> {
              ctx.deferReply(asked);
              ask(ctx, target, never);
            }),
            SECOND);
    settled(asker);
    system.advance(SECOND);
    failure(dev.talma.AskTimeoutException.class, outer);
    assertEquals(List.of(), journal.of("asker:"));
    system.advance(AGES);
    journal.awaitLine("asker: AskTimeoutException");
  }

  @Test
  @Tag("CA-5")
  void restartedAskerGetsNoOutcomeOfFormerAsks() {
    ActorRef<Cue> asker = start("asker", puppet("asker").supervised(Restart.always()));
    ActorRef<Cue> target = start("target");
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    Gate gate = system.gate("asked");
    asker.send(
        Cue.act(ctx -> {
          ask(ctx, target, Cue.echo("waits at the crash"));
          ask(ctx, target, Cue.question((asked, inner) -> right.complete(inner.deferReply(asked))));
          gate.pass();
          throw new IllegalStateException("on purpose");
        }));
    gate.awaitArrival();
    value(right);
    gate.open();
    settled(asker);
    value(right).reply("comes after the restart");
    system.settle();
    assertEquals(List.of(), heard());
    assertEquals(0, system.time().pending());
    assertEquals(1, system.counters().lateReplies());
  }

  @Test
  @Tag("CA-5")
  void endOfAskerCancelsItsAsks() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> target = start("target");
    Gate gate = hold(target);
    Cue.Question question = Cue.echo("x");
    tell(asker, ctx -> ask(ctx, target, question));
    asker.stop();
    awaitEnd(asker);
    assertEquals(0, system.time().pending());
    gate.open();
    settled(target);
    assertEquals(List.of(question), deadLetters(Reason.ABANDONED));
  }
}
