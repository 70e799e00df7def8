package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ReplyTo;
import dev.talma.RequestFailedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.testkit.Gate;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the replies to requests.
@BothStyles
class AskTest extends StyledContract {

  @Test
  @Tag("A-1")
  void askGetsItsReply() {
    ActorRef<Cue> actor = start("actor");
    assertEquals("a", actor.ask(Cue.echo("a")));
    assertEquals("b", actor.ask(Cue.echo("b"), AGES));
    assertEquals("c", value(actor.askAsync(Cue.echo("c"))));
    assertEquals("d", value(actor.askAsync(Cue.echo("d"), AGES)));
  }

  /// A program may send the same request object several times, for example an enum constant.
  @Test
  @Tag("A-1")
  void twoAsksWithSameRequestObjectGetSeparateReplies() {
    ActorRef<Cue> actor =
        system.spawn(
            "pairs",
            (mailbox, ctx) -> {
              for (Cue first : mailbox) {
                Cue second = mailbox.take();
                ctx.reply((Cue.Question) second, "second");
                ctx.reply((Cue.Question) first, "first");
              }
            });
    Cue.Question same = Cue.echo("unused");
    var first = actor.askAsync(same, AGES);
    var second = actor.askAsync(same, AGES);
    assertEquals("first", value(first));
    assertEquals("second", value(second));
  }

  @Test
  @Tag("A-1")
  void askAndSendWithSameRequestObjectCanBothBeAnswered() {
    ActorRef<Cue> actor =
        system.spawn(
            "pairs",
            (mailbox, ctx) -> {
              for (Cue first : mailbox) {
                Cue second = mailbox.take();
                ctx.reply((Cue.Question) second, "asked");
                ctx.reply((Cue.Question) first, "nobody hears it");
              }
            });
    Cue.Question same = Cue.echo("unused");
    actor.send(same);
    assertEquals("asked", value(actor.askAsync(same, AGES)));
    awaitCount(1L, Counters::lateReplies);
    assertTrue(actor.isAlive());
  }

  @Test
  @Tag("A-1")
  void equalRequestsGetSeparateReplies() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = hold(actor);
    Cue.Question same =
        Cue.question((question, ctx) -> {
          journal.add("asked");
          ctx.reply(question, "answer " + journal.of("asked").size());
        });
    var first = actor.askAsync(same, AGES);
    var second = actor.askAsync(same, AGES);
    gate.open();
    assertEquals("answer 1", value(first));
    assertEquals("answer 2", value(second));
  }

  @Test
  @Tag("A-2")
  void firstReplyCountsAndSecondReplyIsRefused() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<IllegalStateException> refused = new CompletableFuture<>();
    String answer =
        actor.ask(
            Cue.question((question, ctx) -> {
              ctx.reply(question, "first");
              refused.complete(
                  assertThrows(IllegalStateException.class, () -> ctx.reply(question, "second")));
            }));
    assertEquals("first", answer);
    assertSays(
        value(refused), "contract:/actor", "Cue$Question", "has replied", "nothing was sent");
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("A-2")
  void requestThatIsNotBeingHandledCannotBeAnswered() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<IllegalStateException> refused = new CompletableFuture<>();
    Cue.Question[] kept = new Cue.Question[1];
    actor.ask(
        Cue.question((question, ctx) -> {
          kept[0] = question;
          ctx.reply(question, "now");
        }));
    actor.send(
        Cue.act(ctx ->
            refused.complete(
                assertThrows(IllegalStateException.class, () -> ctx.reply(kept[0], "later")))));
    assertSays(value(refused), "contract:/actor", "Cue$Question", "call ctx.deferReply(request)");
  }

  @Test
  @Tag("A-3")
  void replyCanComeLaterFromAnotherThread() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    var answer =
        actor.askAsync(Cue.question((question, ctx) -> right.complete(ctx.deferReply(question))));
    ReplyTo<String> replyTo = value(right);
    settled(actor); // waits until the request is handled
    assertFalse(answer.isDone());
    assertTrue(replyTo.isOpen());
    replyTo.reply("later");
    assertEquals("later", value(answer));
    assertFalse(replyTo.isOpen());
  }

  @Test
  @Tag("A-3")
  void replyCanComeFromAnotherActor() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> colleague = start("colleague");
    String answer =
        actor.ask(
            Cue.question((question, ctx) -> {
              ReplyTo<String> replyTo = ctx.deferReply(question);
              colleague.send(Cue.act(other -> replyTo.reply("from " + other.self().name())));
            }));
    assertEquals("from colleague", answer);
  }

  @Test
  @Tag("A-3")
  void firstDeferredReplyCountsAndFurtherRepliesAreLate() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    var answer =
        actor.askAsync(Cue.question((question, ctx) -> right.complete(ctx.deferReply(question))));
    ReplyTo<String> replyTo = value(right);
    replyTo.reply("first");
    replyTo.reply("second");
    replyTo.fail(new IOException("third"));
    assertEquals("first", value(answer));
    assertEquals(2, system.counters().lateReplies());
  }

  @Test
  @Tag("A-3")
  void replyCanBeDeferredOnlyOnce() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<IllegalStateException> refused = new CompletableFuture<>();
    String answer =
        actor.ask(
            Cue.question((question, ctx) -> {
              ReplyTo<String> replyTo = ctx.deferReply(question);
              refused.complete(
                  assertThrows(IllegalStateException.class, () -> ctx.deferReply(question)));
              replyTo.reply("the right still holds");
            }));
    assertEquals("the right still holds", answer);
    assertSays(value(refused), "contract:/actor", "deferred");
  }

  @Test
  @Tag("A-4")
  void requestCanBeAnsweredWithFailure() {
    ActorRef<Cue> actor = start("actor");
    IOException cause = new IOException("no such file");
    Cue.Question failing = Cue.question((question, ctx) -> ctx.deferReply(question).fail(cause));
    RequestFailedException blocking =
        assertThrows(RequestFailedException.class, () -> actor.ask(failing));
    assertEquals(cause, blocking.getCause());
    assertSays(blocking, "contract:/actor", "Cue$Question", "no such file");
    assertEquals(cause, failure(RequestFailedException.class, actor.askAsync(failing)).getCause());
    assertTrue(actor.isAlive());
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("A-5")
  void replyToSentRequestIsDroppedAndCounted() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<ReplyTo<String>> right = new CompletableFuture<>();
    actor.send(Cue.question((question, ctx) -> ctx.reply(question, "for nobody")));
    actor.send(Cue.question((question, ctx) -> right.complete(ctx.deferReply(question))));
    ReplyTo<String> replyTo = value(right);
    assertFalse(replyTo.isOpen());
    assertEquals(Optional.empty(), replyTo.timeLeft());
    replyTo.reply("for nobody");
    replyTo.fail(new IOException("for nobody"));
    awaitCount(3L, Counters::lateReplies);
    settled(actor);
    assertEquals(0, system.counters().crashes());
  }

  @Test
  @Tag("A-5")
  void sentRequestNeedsNoReply() {
    ActorRef<Cue> actor = start("actor");
    actor.send(Cue.question((question, ctx) -> journal.add("unanswered")));
    settled(actor);
    assertEquals(0, system.counters().lateReplies());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("A-6")
  void callbackOfAskFutureDoesNotBlockTarget() {
    ActorRef<Cue> actor = start("actor");
    Gate busy = hold(actor);
    Gate after = system.gate("after the answer");
    CompletableFuture<String> thread = new CompletableFuture<>();
    var dependent =
        actor
            .askAsync(Cue.echo("answer"), AGES)
            .thenAccept(_ -> {
              thread.complete(Thread.currentThread().isVirtual() ? "virtual" : "platform");
              passing(after);
            });
    busy.open();
    after.awaitArrival();
    settled(actor);
    assertEquals("virtual", value(thread));
    after.open();
    value(dependent);
  }

  private static void passing(Gate gate) {
    try {
      gate.pass();
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  @Tag("A-6")
  void cancelledFutureGivesUpItsAsk() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = hold(actor);
    Cue.Question question = Cue.echo("too late");
    var answer = actor.askAsync(question, AGES);
    assertTrue(answer.cancel(false));
    gate.open();
    settled(actor);
    assertThrows(CancellationException.class, answer::join);
    system.deadLetters().expect(question, Reason.ABANDONED);
  }

  @Test
  @Tag("F-7")
  void actorMayAskItselfWithAskAsync() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<CompletableFuture<String>> asked = new CompletableFuture<>();
    actor.send(Cue.act(ctx -> asked.complete(ctx.self().askAsync(Cue.echo("myself")))));
    assertEquals("myself", value(value(asked)));
  }

  @Test
  @Tag("A-7")
  void nullReplyIsRefused() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<NullPointerException> refused = new CompletableFuture<>();
    String answer =
        actor.ask(
            Cue.question((question, ctx) -> {
              refused.complete(
                  assertThrows(NullPointerException.class, () -> ctx.reply(question, nothing())));
              ReplyTo<String> replyTo = ctx.deferReply(question);
              assertThrows(NullPointerException.class, () -> replyTo.reply(nothing()));
              assertThrows(NullPointerException.class, () -> replyTo.fail(nothing()));
              replyTo.reply("something");
            }));
    assertEquals("something", answer);
    assertSays(value(refused), "The reply of contract:/actor", "is null");
  }

  @SuppressWarnings("NullAway") // on purpose
  private static <T> T nothing() {
    return null;
  }
}
