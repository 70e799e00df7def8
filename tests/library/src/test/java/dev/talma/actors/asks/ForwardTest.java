package dev.talma.actors.asks;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.NoProcessException;
import dev.talma.NotAnsweredException;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests messages that an actor forwards to another actor.
@BothStyles
class ForwardTest extends StyledContract {

  /// {@return a request that makes the receiver forward the given request to another actor}
  private static Cue.Question passOn(Cue.Question question, ActorRef<Cue> to) {
    return Cue.question("to be passed on", (_, ctx) -> ctx.forward(question, to));
  }

  private static final Cue.Question IGNORED = Cue.question("ignored", (question, ctx) -> {});

  @Test
  @Tag("P-1")
  void receiverSeesOriginalSender() {
    ActorRef<Cue> sender = start("sender");
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    CompletableFuture<ActorRef<?>> seen = new CompletableFuture<>();
    Cue atTheEnd = Cue.act(ctx -> seen.complete(ctx.sender().orElseThrow()));
    tell(sender, _ -> middle.send(Cue.act(ctx -> ctx.forward(atTheEnd, receiver))));
    assertEquals(sender, value(seen));
  }

  @Test
  @Tag("P-2")
  void replyGoesToOriginalAskerAndForwardingActorDoesNotWait() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    Gate gate = hold(receiver);
    var answer = middle.askAsync(passOn(Cue.echo("from the receiver"), receiver), AGES);
    settled(middle);
    assertFalse(answer.isDone());
    gate.open();
    assertEquals("from the receiver", value(answer));
    assertEquals(0, system.counters().lateReplies());
  }

  @Test
  @Tag("P-1")
  void requestCanBeForwardedUnchanged() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    Cue.Question question =
        Cue.question((same, ctx) -> {
          if (ctx.self().equals(middle)) {
            ctx.forward(same, receiver);
          } else {
            ctx.reply(same, "from " + ctx.self().name());
          }
        });
    assertEquals("from receiver", middle.ask(question, AGES));
  }

  @Test
  @Tag("P-2")
  void forwardedRequestKeepsItsDeadline() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    Cue.Question timeLeft =
        Cue.question(
            (question, ctx) -> ctx.reply(question, ctx.timeLeft().orElseThrow().toString()));
    assertEquals("PT7S", middle.ask(passOn(timeLeft, receiver), Duration.ofSeconds(7)));
  }

  @Test
  @Tag("P-2")
  void actorCannotAnswerRequestThatItForwarded() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    CompletableFuture<IllegalStateException> refused = new CompletableFuture<>();
    String answer =
        middle.ask(
            Cue.question((question, ctx) -> {
              ctx.forward(Cue.echo("from the receiver"), receiver);
              refused.complete(
                  assertThrows(IllegalStateException.class, () -> ctx.reply(question, "too much")));
            }),
            AGES);
    assertEquals("from the receiver", answer);
    assertSays(value(refused), "contract:/middle", "forwarded");
  }

  @Test
  @Tag("P-3")
  void firstReplyOfSeveralReceiversCounts() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> slow = start("slow");
    ActorRef<Cue> quick = start("quick");
    Gate gate = hold(slow);
    String answer =
        middle.ask(
            Cue.question((question, ctx) -> {
              ctx.forward(Cue.question((asked, at) -> at.reply(asked, "slow")), slow);
              ctx.forward(Cue.echo("quick"), quick);
            }),
            AGES);
    assertEquals("quick", answer);
    gate.open();
    settled(slow);
    assertEquals(0, deadLetters(Reason.ABANDONED).size(), "every receiver handles it");
    assertEquals(1, system.counters().lateReplies());
  }

  @Test
  @Tag("P-3")
  void askForwardedToSeveralActorsFailsWhenLastReceiverFails() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> crashes = start("crashes");
    ActorRef<Cue> forgets = start("forgets");
    ActorRef<Cue> stops = start("stops");
    Gate gate = hold(stops);
    var crashed = crashes.onExit(); // completes after the actor has released its asks
    var answer =
        middle.askAsync(
            Cue.question((question, ctx) -> {
              ctx.forward(
                  Cue.question((asked, at) -> {
                    throw new IllegalStateException("on purpose");
                  }),
                  crashes);
              ctx.forward(IGNORED, forgets);
              ctx.forward(IGNORED, stops);
            }),
            AGES);
    settled(middle); // first: only now has each receiver got its request
    settled(forgets);
    assertInstanceOf(ExitReason.Crashed.class, crashed.join());
    assertFalse(answer.isDone());
    stops.kill();
    TargetStoppedException stopped = failure(TargetStoppedException.class, answer);
    assertSays(stopped, "contract:/stops");
    gate.open();
  }

  @Test
  @Tag("P-3")
  void forwardedAskFailsWithFailureOfItsReceiver() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    NotAnsweredException forgotten =
        assertThrows(NotAnsweredException.class, () -> middle.ask(passOn(IGNORED, receiver), AGES));
    assertSays(forgotten, "contract:/receiver");
    receiver.stop();
    awaitEnd(receiver);
    NoProcessException gone =
        assertThrows(NoProcessException.class, () -> middle.ask(passOn(IGNORED, receiver), AGES));
    assertSays(gone, "contract:/receiver");
  }

  @Test
  @Tag("P-4")
  void actorCanAnswerRequestWhenForwardIsRejected() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> full = start("full", puppet("full").bounded(1, Overflow.REJECT));
    hold(full);
    full.send(Cue.note("fills it"));
    String answer =
        middle.ask(
            Cue.question((question, ctx) -> {
              assertThrows(MailboxFullException.class, () -> ctx.forward(IGNORED, full));
              ctx.reply(question, "instead");
            }),
            AGES);
    assertEquals("instead", answer);
  }

  @Test
  @Tag("P-6")
  void receiverDoesNotHandleForwardedAskAfterAskerGaveUp() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    Gate gate = hold(receiver);
    Cue.Question question = Cue.echo("too late");
    var answer = middle.askAsync(passOn(question, receiver), AGES);
    settled(middle);
    assertTrue(answer.cancel(false));
    gate.open();
    settled(receiver);
    assertEquals(List.of(question), deadLetters(Reason.ABANDONED));
  }

  @Test
  @Tag("P-6")
  void forwardedMessageCountsAsHandledByBothActors() {
    ActorRef<Cue> middle = start("middle");
    ActorRef<Cue> receiver = start("receiver");
    system.settle();
    long before = system.counters().handled();
    middle.ask(passOn(Cue.echo("answer"), receiver), AGES);
    awaitCount(before + 2, Counters::handled);
  }

  private sealed interface Shop {
    record Price() implements Shop, Request<Shop, Integer> {}

    record Name() implements Shop, Request<Shop, String> {}

    record Open() implements Shop {}
  }

  @Test
  @Tag("P-5")
  void askCannotBeForwardedAsRequestWithAnotherReplyType() {
    ActorRef<Shop> receiver = system.spawn("receiver", style.of((message, ctx) -> {}));
    CompletableFuture<IllegalArgumentException> otherType = new CompletableFuture<>();
    CompletableFuture<IllegalArgumentException> noRequest = new CompletableFuture<>();
    ActorRef<Shop> middle =
        system.spawn(
            style.of((message, ctx) -> {
              if (message instanceof Shop.Price price) {
                otherType.complete(
                    assertThrows(
                        IllegalArgumentException.class,
                        () -> ctx.forward(new Shop.Name(), receiver)));
                noRequest.complete(
                    assertThrows(
                        IllegalArgumentException.class,
                        () -> ctx.forward(new Shop.Open(), receiver)));
                ctx.reply(price, 5);
              }
            }));
    assertEquals(5, middle.ask(new Shop.Price(), AGES));
    assertSays(value(otherType), "Shop$Price", "Shop$Name", "same type of reply");
    assertSays(value(noRequest), "Shop$Price", "Shop$Open", "ctx.deferReply(request)");
    assertEquals(0, receiver.waiting());
  }
}
