package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.ActorRef;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.News;
import dev.talma.actors.contract.SystemContract;
import dev.talma.actors.contract.Whisper;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemMessages;
import dev.talma.testkit.Gate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests system messages. A system message does not belong to the actor's protocol. The library on
/// which the actor is built, such as a generic server, handles system messages.
@BothStyles
class SystemMessageTest extends SystemContract {

  private Whisper noted(String text) {
    return Whisper.note(journal, text);
  }

  // --- order

  @Test
  @Tag("Y-1")
  void systemMessagesShareOneOrderWithOtherMessages() {
    ActorRef<Cue> actor = startHeeding("actor");
    Gate gate = hold(actor);
    journal.clear();
    actor.send(Cue.note("1"));
    SystemMessages.send(actor, noted("2"));
    actor.send(Cue.note("3"));
    var answer = SystemMessages.askAsync(actor, Whisper.question(this::noteAndAnswer), AGES);
    actor.send(Cue.note("5"));
    SystemMessages.send(actor, noted("6"));
    gate.open();
    settled(actor);
    journal.expect("actor: 1", "2", "actor: 3", "asked", "actor: 5", "6");
    assertEquals("asked", value(answer));
  }

  private void noteAndAnswer(Whisper.Question question, Context<?> ctx) {
    journal.add("asked");
    BehaviourContext.of(ctx).replySystem(question, "asked");
  }

  @Test
  @Tag("Y-1")
  void systemMessageWaitsForEndOfCurrentMessage() {
    ActorRef<Cue> actor = startHeeding("actor");
    Gate gate = system.gate("in the middle");
    journal.clear();
    actor.send(
        Cue.act(_ -> {
          journal.add("begins");
          gate.pass();
          journal.add("ends");
        }));
    gate.awaitArrival();
    SystemMessages.send(actor, noted("system"));
    assertEquals(1, actor.waiting());
    gate.open();
    settled(actor);
    journal.expect("begins", "ends", "system");
  }

  @Test
  @Tag("Y-2")
  void receiverSeesSenderOfSystemMessage() {
    ActorRef<Cue> actor = startHeeding("actor");
    ActorRef<Cue> sender = start("sender");
    CompletableFuture<Optional<ActorRef<?>>> sent = new CompletableFuture<>();
    CompletableFuture<Optional<ActorRef<?>>> nobody = new CompletableFuture<>();
    tell(sender, _ -> SystemMessages.send(actor, Whisper.act(ctx -> sent.complete(ctx.sender()))));
    SystemMessages.send(actor, Whisper.act(ctx -> nobody.complete(ctx.sender())));
    assertEquals(Optional.of(sender), value(sent));
    assertEquals(Optional.empty(), value(nobody));
    Whisper.Question who =
        Whisper.question((question, ctx) ->
            BehaviourContext.of(ctx)
                .replySystem(question, ctx.sender().map(ActorRef::path).orElse("nobody")));
    assertEquals("/sender", in(sender, _ -> SystemMessages.ask(actor, who, AGES)));
  }

  // --- system messages that the actor does not handle

  @Test
  @Tag("Y-3")
  void understoodSystemMessageCountsAsHandled() {
    ActorRef<Cue> actor = startHeeding("actor");
    system.settle();
    long handled = system.counters().handled();
    SystemMessages.send(actor, noted("a"));
    assertEquals("b", SystemMessages.ask(actor, Whisper.echo("b"), AGES));
    awaitCount(handled + 2, Counters::handled);
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-4")
  void systemMessageThatActorDoesNotUnderstandIsDeadLetter() {
    ActorRef<Cue> heeding = startHeeding("heeding");
    ActorRef<Cue> deaf = start("deaf");
    ActorRef<Cue> sender = start("sender");
    system.settle();
    long handled = system.counters().handled();
    SystemMessage gibberish = new Whisper.Gibberish();
    Whisper whisper = noted("not heard");
    SystemMessages.send(heeding, gibberish);
    tell(sender, _ -> SystemMessages.send(deaf, whisper));
    settled(heeding);
    settled(deaf);
    assertEquals(
        new DeadLetter(whisper, deaf, Optional.of(sender), Reason.NOT_UNDERSTOOD),
        system.deadLetters().expect(whisper));
    assertEquals(
        new DeadLetter(gibberish, heeding, Optional.empty(), Reason.NOT_UNDERSTOOD),
        system.deadLetters().expect(gibberish));
    awaitCount(
        handled + 3,
        Counters::handled); // the sender's message, and the messages of two calls of settled()
    awaitCount(2L, counters -> counters.deadLetters().get(Reason.NOT_UNDERSTOOD));
  }

  @Test
  @Tag("Y-3")
  void newSystemMessageFunctionReplacesOldFunction() {
    ActorRef<Cue> actor = startHeeding("actor");
    tell(actor, ctx -> BehaviourContext.of(ctx).onSystemMessage(_ -> journal.lines().isEmpty()));
    Whisper whisper = noted("not heard");
    SystemMessages.send(actor, whisper);
    settled(actor);
    assertEquals(List.of(whisper), deadLetters(Reason.NOT_UNDERSTOOD));
  }

  // --- messages on hold

  private final List<Held<?>> shelf = new ArrayList<>();
  private final AtomicBoolean holding = new AtomicBoolean(true);

  private final Cue restock =
      Cue.act(
          "restock",
          _ -> {
            holding.set(false);
            shelf.forEach(Held::redeliver);
            shelf.clear();
          });

  private Whisper shelved(String text) {
    return Whisper.act(ctx -> {
      if (holding.get()) {
        shelf.add(BehaviourContext.of(ctx).hold());
      } else {
        journal.add(ctx.self().name() + ": " + text);
      }
    });
  }

  @Test
  @Tag("Y-8")
  void redeliveredSystemMessagesComeFirst() {
    ActorRef<Cue> actor = startHeeding("actor");
    ActorRef<Cue> asker = start("asker");
    SystemMessages.send(actor, shelved("a"));
    Whisper.Question question =
        Whisper.question((asked, ctx) -> {
          if (holding.get()) {
            shelf.add(BehaviourContext.of(ctx).hold());
          } else {
            BehaviourContext.of(ctx).replySystem(asked, ctx.sender().orElseThrow().name());
          }
        });
    var answer = in(asker, _ -> SystemMessages.askAsync(actor, question, AGES));
    settled(actor);
    system.settle();
    long handled = system.counters().handled();
    assertFalse(answer.isDone());
    assertEquals(0, actor.waiting());
    Gate gate = hold(actor);
    actor.send(restock);
    actor.send(Cue.note("behind"));
    gate.open();
    assertEquals("asker", value(answer));
    settled(actor);
    assertEquals(List.of("actor: a", "actor: behind"), journal.of("actor:"));
    awaitCount(handled + 6, Counters::handled); // hold, restock, two on hold, behind, settled
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-8")
  void heldSystemMessageIsNoDeadLetterEvenIfFunctionReturnsFalse() {
    ActorRef<Cue> actor = start("actor");
    tell(
        actor,
        ctx ->
            BehaviourContext.of(ctx)
                .onSystemMessage(_ -> {
                  if (holding.get()) {
                    shelf.add(BehaviourContext.of(ctx).hold());
                    return false;
                  }
                  journal.add("understood");
                  return true;
                }));
    SystemMessages.send(actor, noted("a"));
    settled(actor);
    assertEquals(0, system.counters().deadLettersTotal());
    actor.send(restock);
    journal.awaitLine("understood");
    settled(actor);
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("Y-8")
  void heldSystemMessageIsDeadLetterAtEndOfActor() {
    ActorRef<Cue> actor = startHeeding("actor");
    Whisper.Question question =
        Whisper.question((_, ctx) -> shelf.add(BehaviourContext.of(ctx).hold()));
    var answer = SystemMessages.askAsync(actor, question, AGES);
    settled(actor);
    actor.stop();
    awaitEnd(actor);
    assertEquals(List.of(question), deadLetters(Reason.STOPPED));
    failure(TargetStoppedException.class, answer);
  }

  // --- crash, restart, end

  @Test
  @Tag("Y-3")
  void exceptionInSystemMessageFunctionIsCrash() {
    ActorRef<Cue> actor = startHeeding("actor");
    var notice = witness(actor);
    Whisper bad =
        Whisper.act(_ -> {
          throw new IllegalStateException("on purpose");
        });
    SystemMessages.send(actor, bad);
    assertEquals("down actor crashed on purpose", News.of(value(notice)));
    assertEquals(List.of(bad), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("Y-9")
  void restartRemovesSystemMessageFunction() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    tell(actor, Whisper::heed);
    Gate gate = hold(actor);
    actor.send(Cue.crash("on purpose"));
    Whisper whisper = noted("not heard");
    SystemMessages.send(actor, whisper);
    gate.open();
    settled(actor);
    assertEquals(List.of(whisper), deadLetters(Reason.NOT_UNDERSTOOD));
  }

  @Test
  @Tag("Y-9")
  void restartKeepsWaitingAndHeldSystemMessages() {
    ActorRef<Cue> actor = start("actor", heeding("actor").supervised(Restart.always()));
    SystemMessages.send(actor, shelved("held"));
    settled(actor);
    Gate gate = hold(actor);
    Whisper crash =
        Whisper.act(_ -> {
          holding.set(false);
          throw new IllegalStateException("on purpose");
        });
    SystemMessages.send(actor, crash);
    SystemMessages.send(actor, noted("actor: waits"));
    gate.open();
    settled(actor);
    assertEquals(List.of("actor: held", "actor: waits"), journal.of("actor:"));
    assertEquals(List.of(crash), deadLetters(Reason.CRASHED));
    assertEquals(1, system.counters().restarts());
  }

  @Test
  @Tag("Y-9")
  void stopHandlesEarlierSystemMessagesAndDropsLaterMessages() {
    ActorRef<Cue> actor = startHeeding("actor");
    Gate gate = hold(actor);
    SystemMessages.send(actor, noted("before"));
    actor.stop();
    Whisper late = noted("late");
    SystemMessages.send(actor, late);
    gate.open();
    awaitEnd(actor);
    journal.expect("actor starts", "before", "actor cleans up");
    assertEquals(List.of(late), deadLetters(Reason.STOPPED));
    SystemMessages.send(actor, late);
    assertEquals(List.of(late), deadLetters(Reason.NO_PROCESS));
  }

  @Test
  @Tag("Y-9")
  void systemMessageFunctionCanStopItsActor() {
    ActorRef<Cue> actor = startHeeding("actor");
    var notice = witness(actor);
    Gate gate = hold(actor);
    SystemMessages.send(actor, Whisper.act(ctx -> ctx.stopNow(ExitReason.shutdown("told so"))));
    Cue behind = Cue.note("behind");
    actor.send(behind);
    gate.open();
    assertEquals("down actor shutdown told so", News.of(value(notice)));
    assertEquals(List.of(behind), deadLetters(Reason.STOPPED));
  }

  @Test
  @Tag("Y-9")
  void killDuringSystemMessageEndsActor() {
    ActorRef<Cue> actor = startHeeding("actor");
    var notice = witness(actor);
    Gate gate = system.gate("in the middle");
    Whisper.Question question = Whisper.question((_, _) -> gate.pass());
    var answer = SystemMessages.askAsync(actor, question, AGES);
    gate.awaitArrival();
    Whisper behind = noted("behind");
    SystemMessages.send(actor, behind);
    actor.kill();
    assertEquals("down actor killed", News.of(value(notice)));
    assertEquals(ExitReason.killed(), failure(TargetStoppedException.class, answer).reason());
    assertEquals(2, deadLetters(Reason.STOPPED).size());
    assertFalse(journal.lines().contains("behind"));
  }
}
