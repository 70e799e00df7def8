package dev.talma.actors.events;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.DeadLetter.Reason;
import dev.talma.observation.SystemEvent;
import dev.talma.observation.SystemEvent.DeadLettered;
import dev.talma.observation.SystemEvent.Started;
import dev.talma.observation.SystemEvent.Stopped;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the events of a system, and their subscribers and listeners.
@BothStyles
class EventTest extends StyledContract {
  private final List<SystemEvent> seen = new CopyOnWriteArrayList<>();

  /// An actor that records its events in the journal.
  private ActorRef<SystemEvent> subscriber(String name) {
    return system.spawn(name, style.of((event, ctx) -> seen.add(event)));
  }

  private void awaitSeen(SystemEvent... expected) {
    Await.untilPasses(PATIENCE, () -> assertEquals(List.of(expected), List.copyOf(seen)));
  }

  @Test
  @Tag("V-1")
  void subscriberGetsLaterEventsOfItsTypeInOrder() {
    start("before");
    system.subscribe(Started.class, subscriber("subscriber"));
    ActorRef<Cue> first = start("first");
    ActorRef<Cue> second = start("second");
    first.stop();
    awaitEnd(first);
    ActorRef<Cue> third = start("third");
    awaitSeen(new Started(first), new Started(second), new Started(third));
  }

  @Test
  @Tag("V-1")
  void subscriberToSystemEventGetsEveryEvent() {
    system.subscribe(SystemEvent.class, subscriber("subscriber"));
    ActorRef<Cue> actor = start("actor");
    actor.stop();
    awaitEnd(actor);
    actor.send(Cue.note("late"));
    Await.until("three events have arrived", () -> seen.size() == 3);
    assertEquals(new Started(actor), seen.get(0));
    assertEquals(new Stopped(actor, ExitReason.shutdown()), seen.get(1));
    assertTrue(seen.get(2) instanceof DeadLettered(var letter) && letter.target().equals(actor));
  }

  @Test
  @Tag("V-1")
  void subscriberGetsNoEventsAfterCancel() {
    Cancellable subscription = system.subscribe(Started.class, subscriber("subscriber"));
    ActorRef<Cue> first = start("first");
    subscription.cancel();
    subscription.cancel();
    start("second");
    system.settle();
    awaitSeen(new Started(first));
  }

  @Test
  @Tag("V-2")
  void subscriptionEndsWithSubscriber() {
    ActorRef<SystemEvent> subscriber = subscriber("subscriber");
    Cancellable subscription = system.subscribe(DeadLettered.class, subscriber);
    subscriber.kill();
    awaitEnd(subscriber);
    ActorRef<Cue> actor = start("actor");
    actor.stop();
    awaitEnd(actor);
    for (int i = 0; i < 100; i++) {
      actor.send(Cue.note("late"));
    }
    system.settle();
    assertEquals(
        100,
        system.counters().deadLettersTotal(),
        "dead letters of events cause no further events");
    assertEquals(List.of(), seen);
    subscription.cancel();
  }

  @Test
  @Tag("V-1")
  void subscriptionOfEndedActorDoesNothing() {
    ActorRef<SystemEvent> ended = subscriber("ended");
    ended.stop();
    awaitEnd(ended);
    system.subscribe(SystemEvent.class, ended).cancel();
    start("actor");
    system.settle();
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("V-3")
  void listenerFunctionGetsEventsOneAtATimeUntilCancel() {
    Gate gate = system.gate("listener");
    AtomicInteger inside = new AtomicInteger();
    AtomicInteger most = new AtomicInteger();
    Cancellable listening =
        system.onEvent(
            Started.class,
            event -> {
              most.accumulateAndGet(inside.incrementAndGet(), Math::max);
              try {
                gate.pass();
              } catch (InterruptedException e) {
                throw new IllegalStateException(e);
              }
              inside.decrementAndGet();
              seen.add(event);
            });
    List<SystemEvent> expected = new ArrayList<>();
    for (int i = 0; i < 10; i++) {
      expected.add(new Started(start("actor-" + i)));
    }
    gate.awaitArrival();
    gate.open();
    awaitSeen(expected.toArray(SystemEvent[]::new));
    assertEquals(1, most.get());
    listening.cancel();
    start("after");
    system.settle();
    assertEquals(10, seen.size());
  }

  @Test
  @Tag("V-3")
  void functionThatThrowsIsLoggedAndGetsNextEvent() {
    system.onEvent(
        Started.class,
        event -> {
          seen.add(event);
          if (event.ref().name().equals("first")) {
            throw new IllegalStateException("listener failed on purpose");
          }
          throw new AssertionError("listener failed on purpose");
        });
    try (LoggedErrors log = new LoggedErrors(Level.INFO)) {
      ActorRef<Cue> first = start("first");
      ActorRef<Cue> second = start("second");
      ActorRef<Cue> third = start("third");
      awaitSeen(new Started(first), new Started(second), new Started(third));
      log.awaitLine("ERROR A listener failed to handle Started");
    }
  }

  @Test
  @Tag("V-6")
  void internalActorsAreNotVisible() {
    var before = system.counters();
    system.subscribe(SystemEvent.class, subscriber("subscriber"));
    system.onEvent(DeadLettered.class, event -> {}).cancel();
    system.scope().close();
    system.settle();
    assertEquals(
        List.of(), seen.stream().filter(e -> !e.toString().contains("subscriber")).toList());
    assertEquals(before.started() + 1, system.counters().started());
    assertEquals(
        List.of("/subscriber"),
        system.snapshot().children().stream()
            .map(dev.talma.observation.ActorSnapshot::path)
            .toList());
  }

  @Test
  @Tag("V-2")
  void deadLetterIsPublishedAsEvent() {
    system.subscribe(DeadLettered.class, subscriber("subscriber"));
    ActorRef<Cue> actor = start("actor");
    var gate = hold(actor);
    Cue waits = Cue.note("waits");
    actor.stop();
    actor.send(waits);
    gate.open();
    Await.until("the event has arrived", () -> seen.size() == 1);
    assertTrue(
        seen.getFirst() instanceof DeadLettered(var letter)
            && letter.message().equals(waits)
            && letter.reason() == Reason.STOPPED);
  }

  // --- listeners that cause events

  private ActorRef<Cue> ended() {
    ActorRef<Cue> actor = start("ended");
    actor.stop();
    awaitEnd(actor);
    return actor;
  }

  /// Sends two messages to an ended actor, and expects that the second message causes the given
  /// number of dead letters. The first message only shows the system which listeners cause dead
  /// letters.
  private void assertDeadLetters(long expected, ActorRef<Cue> ended) {
    ended.send(Cue.note("the first one"));
    system.settle();
    long before = system.counters().deadLettersTotal();
    assertTrue(before < 100, () -> before + " dead letters");
    ended.send(Cue.note("the second one"));
    system.settle();
    assertEquals(expected, system.counters().deadLettersTotal() - before);
    assertEquals(
        system.counters().deadLettersTotal(),
        system.deadLetters().all().size(),
        "a listener that only records gets all events");
  }

  @Test
  @Tag("V-11")
  @Tag("long")
  void listenerDoesNotGetDeadLettersThatItCausesItself() {
    ActorRef<Cue> ended = ended();
    for (int i = 0; i < 2; i++) {
      system.onEvent(DeadLettered.class, _ -> ended.send(Cue.note("lost")));
      ActorRef<SystemEvent> subscriber =
          system.spawn("passes-on-" + i, style.of((_, _) -> ended.send(Cue.note("lost"))));
      system.subscribe(DeadLettered.class, subscriber);
    }
    assertDeadLetters(5, ended);
  }

  @Test
  @Tag("V-11")
  void listenerDoesNotGetDeadLettersThatItCausesByTimer() {
    ActorRef<Cue> ended = ended();
    SystemEvent tick = new SystemEvent.Started(ended);
    ActorRef<SystemEvent> subscriber =
        system.spawn(
            "waits-a-moment",
            style.of((event, ctx) -> {
              if (event.equals(tick)) {
                ended.send(Cue.note("lost"));
              } else {
                ctx.schedule(tick, Duration.ofMillis(1));
              }
            }));
    system.subscribe(DeadLettered.class, subscriber);
    ended.send(Cue.note("the first one"));
    for (int i = 0; i < 20; i++) {
      system.advance(Duration.ofMillis(1));
    }
    assertEquals(2, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("V-11")
  @Tag("long")
  void listenerDoesNotGetDeadLettersThatItCausesThroughOtherActors() {
    ActorRef<Cue> ended = ended();
    ActorRef<Cue> last = start("last");
    ActorRef<Cue> first = start("first");
    Cue pass = Cue.act(_ -> ended.send(Cue.note("lost")));
    Cue.Question ask =
        Cue.question((question, ctx) -> {
          ended.send(Cue.note("lost"));
          ctx.reply(question, "sent");
        });
    system.onEvent(
        DeadLettered.class,
        _ -> {
          first.send(Cue.act(ctx -> ctx.forward(pass, last)));
          first.send(Cue.act(_ -> last.ask(ask)));
          first.send(
              Cue.act(ctx ->
                  ctx.spawn(
                      style.actor(() -> {
                        ended.send(Cue.note("lost"));
                        return (_, _) -> {};
                      }))));
        });
    assertDeadLetters(4, ended);
  }

  @Test
  @Tag("V-11")
  @Tag("long")
  void listenerMayFillMailboxOfMonitor() {
    for (Overflow overflow : List.of(Overflow.DROP_NEWEST, Overflow.DROP_OLDEST)) {
      ActorRef<Cue> monitor = start("monitor", puppet("monitor").bounded(1, overflow));
      Gate gate = hold(monitor);
      var listening = system.onEvent(DeadLettered.class, _ -> monitor.send(Cue.note("lost")));
      monitor.send(Cue.note("waits"));
      long before = system.counters().deadLettersTotal();
      monitor.send(Cue.note("one too many"));
      system.settle();
      assertEquals(before + 2, system.counters().deadLettersTotal());
      listening.cancel();
      gate.open();
      monitor.stop();
      awaitEnd(monitor);
    }
  }

  @Tag("long")
  @Test
  @Tag("V-11")
  void listenersMayCauseStartsEndsAndCrashesThemselves() {
    ActorRef<Cue> fragile =
        start(
            "fragile", puppet("fragile").supervised(Restart.always().backoff(Backoff.fixed(AGES))));
    Actor<Cue> parent =
        (_, ctx) -> {
          ctx.spawn((_, _) -> {});
        };
    for (var type : List.of(Started.class, Stopped.class, SystemEvent.Crashed.class)) {
      system.onEvent(
          type,
          _ -> {
            system.spawn(parent);
            fragile.send(Cue.crash("on purpose"));
          });
    }
    start("actor");
    system.advance(AGES.multipliedBy(100));
    assertTrue(system.counters().started() < 200, () -> "" + system.counters());
  }
}
