package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.AskInterruptedException;
import dev.talma.AskTimeoutException;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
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
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests all ways in which an ask can fail: the type of the exception, its text, and the time at
/// which the asker gets it. The virtual clock stands still, so a test hangs if the asker gets an
/// exception only at its timeout.
@BothStyles
class AskFailureTest extends StyledContract {
  private static final Cue.Question IGNORED = Cue.question((question, ctx) -> {});

  /// Sends a request from a new thread, which waits for the reply.
  private static CompletableFuture<String> asking(ActorRef<Cue> actor, Cue.Question question) {
    CompletableFuture<String> answer = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          try {
            answer.complete(actor.ask(question, AGES));
          } catch (RuntimeException e) {
            answer.completeExceptionally(e);
          }
        });
    return answer;
  }

  /// A request that makes the actor wait at a gate.
  private static Cue.Question heldAt(Gate gate) {
    return Cue.question(
        "held",
        (question, ctx) -> {
          gate.pass();
          ctx.reply(question, "in the end");
        });
  }

  // --- timeouts

  @Test
  @Tag("F-1")
  void timeoutNamesTargetRequestAndTime() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("busy");
    var answer = actor.askAsync(heldAt(gate), Duration.ofSeconds(2));
    gate.awaitArrival();
    system.advance(Duration.ofMillis(1999));
    assertFalse(answer.isDone());
    system.advance(Duration.ofMillis(1));
    AskTimeoutException timeout = failure(AskTimeoutException.class, answer);
    assertSays(timeout, "contract:/actor", "Cue$Question", "2 s", "ask with a longer timeout");
  }

  @Test
  @Tag("F-1")
  void timeoutSaysThatActorWaitsForItsRestart() {
    Backoff slow = new Backoff(Duration.ofMinutes(1), Duration.ofMinutes(1), 1, 0);
    ActorRef<Cue> actor =
        start("actor", puppet("actor").supervised(Restart.always().backoff(slow)));
    actor.send(Cue.crash("on purpose"));
    system.settle();
    var answer = actor.askAsync(IGNORED, Duration.ofSeconds(2));
    system.advance(Duration.ofSeconds(2));
    assertSays(failure(AskTimeoutException.class, answer), "waits for its restart");
  }

  @Test
  @Tag("F-1")
  void askWithoutTimeoutWaitsFiveSeconds() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("busy");
    CompletableFuture<Throwable> blocking = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() ->
            blocking.complete(
                assertThrows(AskTimeoutException.class, () -> actor.ask(heldAt(gate)))));
    gate.awaitArrival();
    var async = actor.askAsync(IGNORED);
    system.advance(Duration.ofMillis(4999));
    assertFalse(async.isDone());
    assertFalse(blocking.isDone());
    system.advance(Duration.ofMillis(1));
    failure(AskTimeoutException.class, async);
    assertSays(value(blocking), "5 s");
  }

  @Test
  @Tag("F-2")
  void lateReplyIsDroppedAndCounted() {
    ActorRef<Cue> asker = start("asker");
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("busy");
    asker.send(
        Cue.act(_ ->
            assertThrows(
                AskTimeoutException.class, () -> actor.ask(heldAt(gate), Duration.ofSeconds(1)))));
    gate.awaitArrival();
    system.advance(Duration.ofSeconds(1), asker, actor);
    settled(asker);
    gate.open();
    awaitCount(1L, Counters::lateReplies);
    assertEquals(0, asker.waiting());
    settled(asker);
    assertEquals(0, system.counters().crashes());
  }

  // --- the target ends

  @Test
  @Tag("F-3")
  void askToEndedActorFailsWithNoProcess() {
    ActorRef<Cue> actor = start("actor");
    actor.stop();
    awaitEnd(actor);
    NoProcessException blocking =
        assertThrows(NoProcessException.class, () -> actor.ask(IGNORED, AGES));
    assertSays(blocking, "contract:/actor", "had ended", "Cue$Question", "not handled");
    failure(NoProcessException.class, actor.askAsync(IGNORED, AGES));
    assertEquals(2, deadLetters(Reason.NO_PROCESS).size());
  }

  @Test
  @Tag("F-3")
  void noProcessExceptionTellsWhyActorEnded() {
    ActorRef<Cue> stopped = start("stopped");
    stopped.stop(ExitReason.shutdown("for today"));
    awaitEnd(stopped);
    NoProcessException late = assertThrows(NoProcessException.class, () -> stopped.ask(IGNORED));
    assertEquals(ExitReason.shutdown("for today"), late.reason());
    assertSays(late, "for today");

    ActorRef<Cue> crashed = start("crashed");
    crashed.send(Cue.crash("on purpose"));
    awaitEnd(crashed);
    late = assertThrows(NoProcessException.class, () -> crashed.ask(IGNORED));
    assertSays(late, "on purpose");
    assertSays(late.getCause(), "on purpose");
  }

  @Test
  @Tag("F-4")
  void stopFailsAsksThatWaitBehindIt() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = hold(actor);
    actor.stop(ExitReason.shutdown("for today"));
    var async = actor.askAsync(IGNORED, AGES);
    gate.open();
    TargetStoppedException stopped = failure(TargetStoppedException.class, async);
    assertEquals(ExitReason.shutdown("for today"), stopped.reason());
    assertSays(
        stopped, "contract:/actor", "stopped before it replied", "it was asked to stop: for today");
  }

  @Test
  @Tag("F-4")
  void killFailsCurrentAndWaitingAsks() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("busy");
    var handled = asking(actor, heldAt(gate));
    gate.awaitArrival();
    var waiting = actor.askAsync(IGNORED, AGES);
    actor.kill();
    for (CompletableFuture<String> each : List.of(handled, waiting)) {
      assertEquals(ExitReason.killed(), failure(TargetStoppedException.class, each).reason());
    }
  }

  @Test
  @Tag("F-4")
  void crashFailsCurrentAndWaitingAsksWithItsCause() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = hold(actor);
    IllegalStateException cause = new IllegalStateException("on purpose");
    var failing =
        asking(
            actor,
            Cue.question(
                "failing",
                (question, ctx) -> {
                  throw cause;
                }));
    Await.until("the request waits in the mailbox", () -> actor.waiting() == 1);
    var waiting = actor.askAsync(IGNORED, AGES);
    gate.open();
    TargetStoppedException crashed = failure(TargetStoppedException.class, failing);
    assertSame(cause, crashed.getCause());
    assertEquals(ExitReason.crashed(cause), crashed.reason());
    assertSays(crashed, "contract:/actor", "crashed before it replied", "Cue$Question");
    assertSame(cause, failure(TargetStoppedException.class, waiting).getCause());
  }

  @Test
  @Tag("F-4")
  void endOfTargetFailsDeferredAsk() {
    ActorRef<Cue> actor = start("actor");
    var answer = actor.askAsync(Cue.question((question, ctx) -> ctx.deferReply(question)), AGES);
    settled(actor);
    actor.stop();
    assertEquals(ExitReason.shutdown(), failure(TargetStoppedException.class, answer).reason());
  }

  @Test
  @Tag("F-5")
  void restartFailsCurrentAndDeferredAsksAndKeepsWaitingAsks() {
    ActorRef<Cue> actor =
        start(
            "actor",
            puppet("actor")
                .supervised(Restart.always().backoff(Backoff.fixed(Duration.ofSeconds(1)))));
    var deferred = actor.askAsync(Cue.question((question, ctx) -> ctx.deferReply(question)), AGES);
    Gate gate = hold(actor);
    IllegalStateException cause = new IllegalStateException("on purpose");
    var failing =
        actor.askAsync(
            Cue.question((question, ctx) -> {
              throw cause;
            }),
            AGES);
    var waiting = actor.askAsync(Cue.echo("after the restart"), AGES);
    gate.open();
    assertSame(cause, failure(TargetStoppedException.class, failing).getCause());
    assertSame(cause, failure(TargetStoppedException.class, deferred).getCause());
    assertTrue(actor.isAlive());
    assertFalse(waiting.isDone());
    system.advance(Duration.ofSeconds(1));
    assertEquals("after the restart", value(waiting));
  }

  @Test
  @Tag("F-4")
  @Tag("long")
  void killFailsCurrentAskOfActorThatIgnoresInterrupts() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<String> begun = new CompletableFuture<>();
    CompletableFuture<String> enough = new CompletableFuture<>();
    var answer =
        actor.askAsync(
            Cue.question((question, ctx) -> {
              begun.complete("begun");
              enough.join(); // ignores interrupts
            }),
            AGES);
    value(begun);
    actor.kill();
    try {
      assertEquals(ExitReason.killed(), failure(TargetStoppedException.class, answer).reason());
    } finally {
      enough.complete("enough");
    }
  }

  // --- asks that fail because of the target

  @Test
  @Tag("F-6")
  void ignoredRequestFailsWhenItsHandlingEnds() {
    ActorRef<Cue> actor = start("actor");
    NotAnsweredException blocking =
        assertThrows(NotAnsweredException.class, () -> actor.ask(IGNORED, AGES));
    assertSays(blocking, "contract:/actor", "Cue$Question", "did not reply", "ctx.deferReply");
    assertFalse(blocking.getMessage().contains("System"), blocking.getMessage());
    failure(NotAnsweredException.class, actor.askAsync(IGNORED, AGES));
    assertTrue(actor.isAlive());
    assertEquals(
        0,
        system.counters().deadLettersTotal(),
        "the request was handled, so it is no dead letter");
  }

  // --- asks that fail because of the asker

  @Test
  @Tag("F-7")
  void blockingAskOfActorToItselfIsRefusedAndNotSent() {
    ActorRef<Cue> actor = start("actor");
    AskException refused =
        in(actor, ctx -> assertThrows(AskException.class, () -> ctx.self().ask(IGNORED)));
    assertSays(refused, "contract:/actor", "Cue$Question", "not sent");
    assertEquals(0, actor.waiting());
  }

  // --- interrupts

  @Test
  @Tag("F-8")
  void interruptEndsAskAndStaysSet() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("busy");
    CompletableFuture<Boolean> flag = new CompletableFuture<>();
    CompletableFuture<AskInterruptedException> failure = new CompletableFuture<>();
    Thread asker =
        Thread.ofVirtual()
            .start(() -> {
              failure.complete(
                  assertThrows(AskInterruptedException.class, () -> actor.ask(heldAt(gate), AGES)));
              flag.complete(Thread.currentThread().isInterrupted());
            });
    gate.awaitArrival();
    asker.interrupt();
    assertSays(value(failure), "contract:/actor", "Cue$Question", "interrupted");
    assertTrue(value(flag));
  }

  @Test
  @Tag("F-8")
  void interruptedThreadDoesNotAsk() {
    ActorRef<Cue> actor = start("actor");
    Cue.Question question = Cue.question((asked, ctx) -> journal.add("asked"));
    CompletableFuture<AskInterruptedException> failure = new CompletableFuture<>();
    CompletableFuture<Boolean> flag = new CompletableFuture<>();
    Thread.ofVirtual()
        .start(() -> {
          Thread.currentThread().interrupt();
          failure.complete(
              assertThrows(AskInterruptedException.class, () -> actor.ask(question, AGES)));
          flag.complete(Thread.currentThread().isInterrupted());
        });
    assertSays(value(failure), "contract:/actor", "Cue$Question", "was not sent");
    assertTrue(value(flag));
    settled(actor);
    assertEquals(List.of(), journal.of("asked"));
  }

  // --- full mailboxes

  @Test
  @Tag("F-9")
  void fullMailboxWithRejectFailsAskWithoutSendingIt() {
    ActorRef<Cue> actor = start("actor", puppet("actor").bounded(1, Overflow.REJECT));
    Gate gate = hold(actor);
    actor.send(Cue.note("fills it"));
    MailboxFullException blocking =
        assertThrows(MailboxFullException.class, () -> actor.ask(IGNORED, AGES));
    assertSays(blocking, "contract:/actor", "full", "Cue$Question", "not sent");
    failure(MailboxFullException.class, actor.askAsync(IGNORED, AGES));
    assertEquals(2, system.counters().rejected());
    gate.open();
    journal.await("actor starts", "actor: fills it");
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("F-9")
  void fullMailboxThatDropsAskFailsIt() {
    ActorRef<Cue> newest = start("newest", puppet("newest").bounded(1, Overflow.DROP_NEWEST));
    ActorRef<Cue> oldest = start("oldest", puppet("oldest").bounded(1, Overflow.DROP_OLDEST));
    hold(newest);
    hold(oldest);
    newest.send(Cue.note("fills it"));
    MailboxFullException dropped =
        assertThrows(MailboxFullException.class, () -> newest.ask(IGNORED, AGES));
    assertSays(dropped, "contract:/newest", "full", "Cue$Question", "was dropped");
    var evicted = oldest.askAsync(IGNORED, AGES);
    oldest.send(Cue.note("takes its place"));
    failure(MailboxFullException.class, evicted);
  }

  // --- stacks

  @Test
  @Tag("F-10")
  void failureOfBlockingAskHasStacksOfAskerAndTarget() {
    ActorRef<Cue> actor = start("actor");
    TargetStoppedException failure =
        assertThrows(TargetStoppedException.class, () -> askFromHere(actor));
    assertOnStack("askFromHere", failure);
    assertOnStack("crashFromThere", cause(failure));
  }

  @Test
  @Tag("F-10")
  void failureOfAskAsyncHasStacksOfAskerAndTarget() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<String> future = askAsyncFromHere(actor);
    ExecutionException thrown = assertThrows(ExecutionException.class, future::get);
    assertOnStack("askAsyncFromHere", cause(thrown));
    assertOnStack("crashFromThere", cause(cause(thrown)));
  }

  private static String askFromHere(ActorRef<Cue> actor) {
    return actor.ask(Cue.question((question, ctx) -> crashFromThere()), AGES);
  }

  private static CompletableFuture<String> askAsyncFromHere(ActorRef<Cue> actor) {
    return actor.askAsync(Cue.question((question, ctx) -> crashFromThere()), AGES);
  }

  private static void crashFromThere() {
    throw new IllegalStateException("on purpose");
  }

  private static Throwable cause(Throwable failure) {
    Throwable cause = failure.getCause();
    if (cause == null) {
      throw new AssertionError("no cause", failure);
    }
    return cause;
  }

  private static void assertOnStack(String method, Throwable failure) {
    assertTrue(
        Arrays.stream(failure.getStackTrace())
            .anyMatch(frame ->
                frame.getMethodName().equals(method)
                    && frame.getClassName().equals(AskFailureTest.class.getName())),
        () -> method + " is not on " + Arrays.toString(failure.getStackTrace()));
  }

  @Test
  @Tag("F-10")
  void failureTextStaysShortInLongChainOfAsks() {
    Cue.Question question =
        Cue.question((_, _) -> {
          throw new IllegalStateException("on purpose");
        });
    for (int i = 0; i < 50; i++) {
      ActorRef<Cue> next = start("actor-" + i);
      Cue.Question inner = question;
      question = Cue.question((_, _) -> next.ask(inner, AGES));
    }
    ActorRef<Cue> first = start("first");
    Cue.Question outer = question;
    Throwable failure = assertThrows(TargetStoppedException.class, () -> first.ask(outer, AGES));
    assertTrue(failure.getMessage().length() < 2_000, failure::getMessage);
  }
}
