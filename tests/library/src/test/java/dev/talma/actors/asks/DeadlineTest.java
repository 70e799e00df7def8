package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.ReplyTo;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests what the receiver of a request learns of its deadline, and how it passes that deadline on.
@BothStyles
class DeadlineTest extends StyledContract {
  private static final Duration SECOND = Duration.ofSeconds(1);

  /// A request whose reply is the time until its deadline.
  private static Cue.Question timeLeft() {
    return Cue.question(
        "time left",
        (question, ctx) ->
            ctx.reply(question, ctx.timeLeft().map(Duration::toString).orElse("none")));
  }

  @Test
  @Tag("D-1")
  void timeLeftShowsRemainingTimeOfAsker() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("busy");
    CompletableFuture<List<Optional<Duration>>> seen = new CompletableFuture<>();
    actor.askAsync(
        Cue.question((question, ctx) -> {
          var atFirst = ctx.timeLeft();
          gate.pass();
          var thenOn = ctx.timeLeft();
          gate.pass();
          seen.complete(List.of(atFirst, thenOn, ctx.timeLeft()));
        }),
        Duration.ofSeconds(10));
    gate.awaitArrival();
    system.time().advance(Duration.ofSeconds(4));
    gate.letOnePass();
    gate.awaitPassed(1);
    gate.awaitArrival();
    system.time().advance(Duration.ofSeconds(7));
    gate.open();
    assertEquals(
        List.of(
            Optional.of(Duration.ofSeconds(10)),
            Optional.of(Duration.ofSeconds(6)),
            Optional.of(Duration.ZERO)),
        value(seen));
  }

  @Test
  @Tag("D-1")
  void sentRequestHasNoDeadline() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<Optional<Duration>> seen = new CompletableFuture<>();
    actor.send(Cue.question((question, ctx) -> seen.complete(ctx.timeLeft())));
    assertEquals(Optional.empty(), value(seen));
  }

  @Test
  @Tag("D-3")
  void timeLeftPassesADeadlineOverTwoHops() {
    ActorRef<Cue> third = start("third");
    ActorRef<Cue> second = start("second");
    ActorRef<Cue> first = start("first");
    Gate gate = system.gate("on the way");
    var answer =
        first.askAsync(
            Cue.question((one, atFirst) ->
                atFirst.reply(
                    one,
                    second.ask(
                        Cue.question((two, atSecond) -> {
                          gate.pass();
                          atSecond.reply(
                              two, third.ask(timeLeft(), atSecond.timeLeft().orElseThrow()));
                        }),
                        atFirst.timeLeft().orElseThrow()))),
            Duration.ofSeconds(10));
    gate.awaitArrival();
    system.time().advance(Duration.ofSeconds(4));
    gate.open();
    assertEquals("PT6S", value(answer));
  }

  @Test
  @Tag("D-2")
  void shorterTimeoutOfInnerAskHolds() {
    ActorRef<Cue> inner = start("inner");
    ActorRef<Cue> outer = start("outer");
    var answer =
        outer.askAsync(
            Cue.question((question, ctx) -> ctx.reply(question, inner.ask(timeLeft(), SECOND))),
            AGES);
    assertEquals("PT1S", value(answer));
  }

  @Test
  @Tag("D-2")
  void longerTimeoutOfInnerAskHolds() {
    ActorRef<Cue> inner = start("inner");
    ActorRef<Cue> outer = start("outer");
    var answer =
        outer.askAsync(
            Cue.question((question, ctx) -> ctx.reply(question, inner.ask(timeLeft(), AGES))),
            SECOND);
    assertEquals(AGES.toString(), value(answer));
  }

  @Test
  @Tag("D-6")
  void waitingRequestIsNotHandledAfterAskerGaveUp() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = hold(actor);
    Cue.Question late = Cue.question("late", (question, ctx) -> journal.add("served late"));
    var byTime = actor.askAsync(late, SECOND);
    Cue.Question alone = Cue.question("alone", (question, ctx) -> journal.add("served alone"));
    Thread asker =
        Thread.ofVirtual()
            .start(() -> assertThrows(RuntimeException.class, () -> actor.ask(alone, AGES)));
    Await.until("both requests wait in the mailbox", () -> actor.waiting() == 2);
    asker.interrupt();
    system.time().advance(SECOND);
    failure(AskTimeoutException.class, byTime);
    Await.until("the asker has ended", () -> !asker.isAlive());
    gate.open();
    settled(actor);
    assertEquals(List.of(late, alone), deadLetters(Reason.ABANDONED));
    assertEquals(List.of(), journal.of("served"));
  }

  @Test
  @Tag("D-1")
  void deferredReplyShowsTimeLeft() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    actor.askAsync(
        Cue.question((question, ctx) -> right.complete(ctx.deferReply(question))),
        Duration.ofSeconds(3));
    ReplyTo<String> replyTo = value(right);
    assertEquals(Optional.of(Duration.ofSeconds(3)), replyTo.timeLeft());
    system.advance(SECOND);
    assertEquals(Optional.of(Duration.ofSeconds(2)), replyTo.timeLeft());
    assertTrue(replyTo.isOpen());
    system.advance(Duration.ofSeconds(2));
    assertEquals(Optional.of(Duration.ZERO), replyTo.timeLeft());
    assertFalse(replyTo.isOpen());
  }
}
