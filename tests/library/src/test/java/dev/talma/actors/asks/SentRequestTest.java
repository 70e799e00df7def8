package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.MailboxFullException;
import dev.talma.Overflow;
import dev.talma.ReplyTo;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.Style;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the `send` method for requests. The sender passes a reference, and the reply goes to this
/// reference.
@BothStyles
class SentRequestTest extends StyledContract {

  /// Sends a request whose reply the actor defers.
  private static ReplyTo<String> deferred(ActorRef<Cue> actor, ActorRef<String> replies) {
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    actor.send(Cue.question((question, ctx) -> right.complete(ctx.deferReply(question))), replies);
    return value(right);
  }

  @Test
  @Tag("SR-1")
  void replyGoesToGivenReference() {
    ActorRef<Cue> actor = start("actor");
    Probe<String> replies = system.probe("replies");
    actor.send(Cue.echo("x"), replies.ref());
    replies.expect("x");
    assertEquals(Optional.of(actor), replies.lastSender());
  }

  @Test
  @Tag("SR-1")
  void onlyFirstDeferredReplyGoesToGivenReference() {
    ActorRef<Cue> actor = start("actor");
    Probe<String> replies = system.probe("replies");
    ReplyTo<String> right = deferred(actor, replies.ref());
    assertTrue(right.isOpen());
    right.reply("first");
    right.reply("second");
    replies.expect("first");
    assertFalse(right.isOpen());
    awaitCount(1L, Counters::lateReplies);
    system.settle();
    assertEquals(List.of(), replies.drain());
  }

  @Test
  @Tag("SR-1")
  void replyToForwardedRequestGoesToGivenReference() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> other = start("other");
    Probe<String> replies = system.probe("replies");
    actor.send(Cue.question((_, ctx) -> ctx.forward(Cue.echo("from other"), other)), replies.ref());
    replies.expect("from other");
  }

  @Test
  @Tag("SR-2")
  void sentRequestHasNoDeadline() {
    ActorRef<Cue> actor = start("actor");
    Probe<String> replies = system.probe("replies");
    actor.send(
        Cue.question((question, ctx) -> ctx.reply(question, "left " + ctx.timeLeft())),
        replies.ref());
    replies.expect("left Optional.empty");
    assertEquals(Optional.empty(), deferred(actor, replies.ref()).timeLeft());
  }

  @Test
  @Tag("SR-2")
  void withoutAReplyNothingIsSent() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    Probe<String> replies = system.probe("replies");
    actor.send(Cue.question("unanswered", (_, _) -> {}), replies.ref());
    ReplyTo<String> failing = deferred(actor, replies.ref());
    failing.fail(new IllegalStateException("on purpose"));
    ReplyTo<String> lost = deferred(actor, replies.ref());
    Cue.Question crash =
        Cue.question(
            "crash",
            (_, _) -> {
              throw new IllegalStateException("on purpose");
            });
    actor.send(crash, replies.ref());
    settled(actor);
    assertFalse(lost.isOpen(), "the crash has ended the run that had deferred it");
    actor.stop();
    awaitEnd(actor);
    Cue.Question late = Cue.echo("late");
    actor.send(late, replies.ref());
    system.settle();
    assertEquals(List.of(), replies.drain());
    assertEquals(List.of(crash), deadLetters(Reason.CRASHED));
    assertEquals(List.of(late), deadLetters(Reason.NO_PROCESS));
  }

  @Test
  @Tag("SR-2")
  void oneThatWaitsAtARestartIsAnsweredByTheNextRun() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    Probe<String> replies = system.probe("replies");
    Gate gate = hold(actor);
    actor.send(Cue.crash("on purpose"));
    actor.send(Cue.echo("x"), replies.ref());
    gate.open();
    replies.expect("x");
  }

  @Test
  @Tag("SR-3")
  void replyToEndedActorBecomesDeadLetter() {
    ActorRef<Cue> actor = start("actor");
    Probe<String> replies = system.probe("replies");
    replies.ref().stop();
    awaitEnd(replies.ref());
    actor.send(Cue.echo("x"), replies.ref());
    awaitCount(1L, counters -> counters.deadLetters(Reason.NO_PROCESS));
    assertEquals(List.of("x"), deadLetters(Reason.NO_PROCESS));
  }

  @ParameterizedTest
  @EnumSource(
      value = Overflow.class,
      names = {"REJECT", "BLOCK", "DROP_NEWEST"})
  @Tag("SR-3")
  void aReplyToAFullMailboxIsADeadLetterAndTheReplierDoesNotWait(Overflow overflow) {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("full");
    ActorRef<String> full =
        system.spawn("full", Style.HANDLER.<String>of((_, _) -> gate.pass()).bounded(1, overflow));
    full.send("in hand");
    gate.awaitArrival();
    full.send("waits");
    actor.send(Cue.echo("x"), full);
    settled(actor);
    assertEquals(List.of("x"), deadLetters(Reason.OVERFLOW));
    assertEquals(0, system.counters().crashes());
    gate.open();
  }

  @Test
  @Tag("SR-4")
  void lookupForReplyRunsAtSender() {
    ActorRef<Cue> actor = start("actor");
    Probe<String> replies = system.probe("replies");
    actor.send(Cue.echo("x"), system.via("replies", () -> Optional.of(replies.ref())));
    replies.expect("x");
    ActorRef<String> failing =
        system.via(
            "failing",
            () -> {
              throw new IllegalStateException("on purpose");
            });
    assertSays(
        assertThrows(IllegalStateException.class, () -> actor.send(Cue.echo("x"), failing)),
        "on purpose");
    settled(actor);
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("SR-5")
  void fullMailboxRefusesSentRequest() {
    ActorRef<Cue> actor = start("actor", puppet("actor").bounded(1, Overflow.REJECT));
    Probe<String> replies = system.probe("replies");
    Gate gate = hold(actor);
    actor.send(Cue.echo("fits"), replies.ref());
    assertThrows(MailboxFullException.class, () -> actor.send(Cue.echo("too much"), replies.ref()));
    gate.open();
    replies.expect("fits");
    system.settle();
    assertEquals(List.of(), replies.drain());
    assertEquals(1, system.counters().rejected());
  }

  @Test
  @Tag("SR-5")
  void sentRequestWaitsForRoom() {
    ActorRef<Cue> actor = start("actor", puppet("actor").bounded(1, Overflow.BLOCK));
    Probe<String> replies = system.probe("replies");
    Gate gate = hold(actor);
    actor.send(Cue.echo("1"), replies.ref());
    ActorRef<Cue> sender = start("sender");
    sender.send(Cue.act(_ -> actor.send(Cue.echo("2"), replies.ref())));
    system.settle(actor, sender);
    system.advance(AGES, actor, sender);
    gate.open();
    replies.expect("1");
    replies.expect("2");
  }
}
