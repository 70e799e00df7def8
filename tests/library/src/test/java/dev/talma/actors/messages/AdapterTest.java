package dev.talma.actors.messages;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.MailboxFullException;
import dev.talma.NotAnsweredException;
import dev.talma.Overflow;
import dev.talma.Request;
import dev.talma.Restart;
import dev.talma.TargetStoppedException;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.Counters;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests adapters. An adapter is a reference that accepts messages of another type and converts
/// them for an actor.
@BothStyles
class AdapterTest extends StyledContract {

  /// A protocol that a [Puppet] does not accept.
  record Foreign(String text) implements Request<Foreign, String> {}

  private static ActorRef<String> adapter(ActorRef<Cue> actor) {
    return in(actor, ctx -> ctx.adapt(String.class, Cue::note));
  }

  private static ActorRef<Foreign> foreign(
      ActorRef<Cue> actor, Function<? super Foreign, ? extends Cue> function) {
    return in(actor, ctx -> ctx.adapt(Foreign.class, function));
  }

  private List<String> notes() {
    return journal.of("actor:");
  }

  @Test
  @Tag("AD-1")
  void adaptedMessageKeepsItsSender() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Cue> sender = start("sender");
    CompletableFuture<Optional<ActorRef<?>>> seen = new CompletableFuture<>();
    ActorRef<Foreign> adapter = foreign(actor, _ -> Cue.act(ctx -> seen.complete(ctx.sender())));
    tell(sender, _ -> adapter.send(new Foreign("x")));
    assertEquals(Optional.of(sender), value(seen));
  }

  @Test
  @Tag("AD-1")
  void adapterFunctionRunsInActorWhenMessageHasItsTurn() {
    ActorRef<Cue> actor = start("actor");
    CompletableFuture<ActorRef<String>> adapter = new CompletableFuture<>();
    tell(
        actor,
        ctx ->
            adapter.complete(
                ctx.adapt(
                    String.class,
                    text -> {
                      journal.add("actor: adapts for " + ctx.children().size());
                      return Cue.note(text);
                    })));
    Gate gate = hold(actor);
    actor.send(Cue.note("earlier"));
    value(adapter).send("x");
    system.settle();
    gate.open();
    journal.awaitLine("actor: x");
    assertEquals(List.of("actor: earlier", "actor: adapts for 0", "actor: x"), notes());
  }

  @Test
  @Tag("AD-2")
  void secondAdaptReplacesFunctionAndReturnsSameReference() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<String> first = adapter(actor);
    assertSame(first, in(actor, ctx -> ctx.adapt(String.class, text -> Cue.note("new " + text))));
    first.send("x");
    journal.awaitLine("actor: new x");
    assertNotEquals(first, foreign(actor, _ -> Cue.note("foreign")));
  }

  @Test
  @Tag("AD-2")
  void adaptMakesNewAdapterAfterStop() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<String> first = adapter(actor);
    first.stop();
    awaitEnd(first);
    adapter(actor).send("x");
    journal.awaitLine("actor: x");
  }

  @Test
  @Tag("AD-3")
  void actorCanReplyToAdaptedRequest() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Foreign> adapter = foreign(actor, asked -> Cue.echo("re " + asked.text()));
    assertEquals("re x", adapter.ask(new Foreign("x"), AGES));
    foreign(actor, asked -> Cue.note(asked.text()));
    failure(NotAnsweredException.class, adapter.askAsync(new Foreign("no request"), AGES));
    assertEquals(List.of("actor: no request"), notes());
  }

  @Test
  @Tag("AD-4")
  void actorCrashesAndMessageIsDeadLetterIfAdapterFunctionFails() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    ActorRef<Foreign> throwing =
        foreign(
            actor,
            _ -> {
              throw new IllegalStateException("on purpose");
            });
    var failed = failure(TargetStoppedException.class, throwing.askAsync(new Foreign("1"), AGES));
    assertInstanceOf(ExitReason.Crashed.class, failed.reason());
    awaitCount(1L, Counters::restarts);
    foreign(actor, _ -> null).send(new Foreign("2"));
    awaitCount(2L, Counters::crashes);
    system.advance(Duration.ofSeconds(1)); // for the delay before the second restart
    settled(actor);
    assertEquals(List.of(new Foreign("1"), new Foreign("2")), deadLetters(Reason.CRASHED));
  }

  @Test
  @Tag("AD-3")
  void actorCrashesIfAdapterChangesReplyTypeOfRequest() {
    record Count() implements Request<Count, Integer> {}
    ActorRef<Cue> actor = start("actor");
    ActorRef<Count> adapter = in(actor, ctx -> ctx.adapt(Count.class, _ -> Cue.echo("x")));
    var failed = failure(TargetStoppedException.class, adapter.askAsync(new Count(), AGES));
    assertSays(failed, "different types of reply");
  }

  // --- ends and restarts

  @Test
  @Tag("AD-5")
  void endOfActorEndsAdapterAndItsWaitingMessagesBecomeDeadLetters() {
    for (Cue end : List.of(Cue.act(Context::stopNow), Cue.crash("on purpose"))) {
      ActorRef<Cue> actor = start("actor");
      ActorRef<String> adapter = adapter(actor);
      Gate gate = hold(actor);
      actor.send(end);
      adapter.send("waits");
      system.settle();
      gate.open();
      awaitEnd(actor);
      awaitEnd(adapter);
      adapter.send("late");
    }
    assertEquals(List.of(), notes());
    awaitCount(5L, Counters::deadLettersTotal); // including the message that crashed the actor
    assertEquals(List.of("late", "late"), deadLetters(Reason.NO_PROCESS));
    assertEquals(List.of("waits"), deadLetters(Reason.STOPPED));
  }

  @Test
  @Tag("AD-5")
  void adaptedMessagesBeforeStopAreHandled() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<String> adapter = adapter(actor);
    Gate gate = hold(actor);
    adapter.send("waits");
    system.settle();
    actor.stop();
    gate.open();
    awaitEnd(actor);
    assertEquals(List.of("actor: waits"), notes());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("AD-5")
  void restartEndsAdapterAndItsWaitingMessagesBecomeDeadLetters() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    ActorRef<String> former = adapter(actor);
    ActorRef<Foreign> asked = foreign(actor, _ -> Cue.echo("x"));
    Gate gate = hold(actor);
    actor.send(Cue.crash("on purpose"));
    former.send("waits");
    var answer = asked.askAsync(new Foreign("asked"), AGES);
    actor.send(Cue.note("waits, too"));
    system.settle();
    gate.open();
    settled(actor);
    assertFalse(former.isAlive());
    failure(TargetStoppedException.class, answer);
    assertEquals(List.of("actor: waits, too"), notes());
    assertEquals(List.of("waits", new Foreign("asked")), deadLetters(Reason.STOPPED));
    ActorRef<String> next = adapter(actor);
    next.send("x");
    journal.awaitLine("actor: x");
  }

  @Test
  @Tag("AD-6")
  void senderThatWaitsForRoomDoesNotHoldUpARestart() {
    ActorRef<Cue> actor =
        start("actor", puppet("actor").bounded(1, Overflow.BLOCK).supervised(Restart.always()));
    ActorRef<String> adapter = adapter(actor);
    ActorRef<Cue> sender = start("sender");
    Gate gate = system.gate("full");
    actor.send(
        Cue.act(_ -> {
          gate.pass();
          throw new IllegalStateException("on purpose");
        }));
    gate.awaitArrival();
    actor.send(Cue.note("waits"));
    sender.send(Cue.act(_ -> adapter.send("1")));
    Await.until("it waits for room", PATIENCE, () -> sender.waiting() == 0);
    gate.open();
    awaitEnd(adapter);
    settled(sender);
    settled(actor);
    assertEquals(List.of("actor: waits"), notes());
    awaitCount(2L, Counters::deadLettersTotal);
  }

  // --- numbers

  @ParameterizedTest
  @EnumSource(Overflow.class)
  @Tag("AD-6")
  void adaptedMessagesCountForMailboxBound(Overflow overflow) {
    ActorRef<Cue> actor = start("actor", puppet("actor").bounded(1, overflow));
    ActorRef<String> adapter = adapter(actor);
    Gate gate = hold(actor);
    adapter.send("1");
    boolean dropsOldest = overflow == Overflow.DROP_OLDEST;
    assertEquals(dropsOldest, adapter.trySend("2"));
    if (overflow == Overflow.REJECT) {
      assertSays(
          assertThrows(MailboxFullException.class, () -> adapter.send("3")), "contract:/actor");
    } else if (overflow != Overflow.BLOCK) {
      adapter.send("3");
    }
    gate.open();
    system.settle();
    assertEquals(List.of(dropsOldest ? "actor: 3" : "actor: 1"), notes());
    assertEquals(
        dropsOldest
            ? List.of("1", "2")
            : overflow == Overflow.DROP_NEWEST ? List.of("3") : List.of(),
        deadLetters(Reason.OVERFLOW));
  }

  @Test
  @Tag("AD-1")
  void adaptedAndDirectMessagesOfOneSenderStayInOrder() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<String> adapter = adapter(actor);
    for (int i = 0; i < 100; i += 2) {
      adapter.send(String.valueOf(i));
      actor.send(Cue.note(String.valueOf(i + 1)));
    }
    settled(actor);
    assertEquals(IntStream.range(0, 100).mapToObj(i -> "actor: " + i).toList(), notes());
  }

  @Test
  @Tag("AD-7")
  void adapterIsNoChildAndIsNotCounted() {
    ActorRef<Cue> actor = start("actor");
    long started = system.counters().started();
    ActorRef<String> adapter = adapter(actor);
    assertEquals(List.of(), in(actor, Context::children));
    assertEquals(List.of(), system.snapshot().children().getFirst().children());
    assertEquals(started, system.counters().started());
    assertEquals(Optional.of(adapter), system.find(adapter.path()));
  }

  @Test
  @Tag("AD-8")
  void actorCannotAskItselfThroughAdapter() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<Foreign> adapter = foreign(actor, _ -> Cue.echo("x"));
    assertSays(
        in(actor, _ -> assertThrows(AskException.class, () -> adapter.ask(new Foreign("x")))),
        "itself");
  }

  @Test
  @Tag("AD-7")
  void adaptedMessageCountsOnce() {
    ActorRef<Cue> actor = start("actor");
    ActorRef<String> adapter = adapter(actor);
    system.settle();
    long before = system.counters().handled();
    for (int i = 0; i < 10; i++) {
      adapter.send("x");
    }
    system.settle();
    assertEquals(before + 10, system.counters().handled());
    assertEquals(10, notes().size());
  }

  @Test
  @Tag("AD-7")
  void eventsThroughItAreNoMessagesAndCannotBreed() {
    ActorRef<Cue> ended = start("ended");
    ended.stop();
    awaitEnd(ended);
    ActorRef<Cue> actor = start("actor", puppet("actor").bounded(1, Overflow.REJECT));
    tell(
        actor,
        ctx ->
            ctx.system()
                .subscribe(
                    SystemEvent.DeadLettered.class,
                    ctx.adapt(
                        SystemEvent.DeadLettered.class,
                        _ ->
                            Cue.act(_ -> {
                              journal.add("actor: told");
                              ended.send(Cue.note("causes another one"));
                            }))));
    system.settle();
    long before = system.counters().handled();
    ended.send(Cue.note("dead"));
    system.settle();
    assertEquals(List.of("actor: told"), notes());
    assertEquals(2, system.counters().deadLettersTotal());
    assertEquals(before, system.counters().handled());
    Gate gate = hold(actor);
    for (int i = 0; i < 10; i++) {
      ended.send(Cue.note("dead"));
    }
    system.settle();
    assertEquals(12, system.counters().deadLettersTotal(), "an event is never a dead letter");
    gate.open();
  }
}
