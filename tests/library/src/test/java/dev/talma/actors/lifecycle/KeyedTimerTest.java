package dev.talma.actors.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.plumbing.BehaviourContext;
import dev.talma.plumbing.Held;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests timers with a key: a new timer replaces the timer with the same key.
@BothStyles
class KeyedTimerTest extends StyledContract {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private List<String> notes() {
    return journal.of("actor:");
  }

  private static boolean isActive(ActorRef<Cue> actor) {
    return in(actor, ctx -> ctx.timers().isActive("key"));
  }

  @Test
  @Tag("T-7")
  void newTimerReplacesTimerWithSameKey() {
    ActorRef<Cue> actor = start("actor");
    tell(
        actor,
        ctx -> {
          ctx.timers().start("key", Cue.note("first"), SECOND);
          ctx.timers().start("other", Cue.note("other"), SECOND);
        });
    system.advance(Duration.ofMillis(999));
    tell(actor, ctx -> ctx.timers().start("key", Cue.note("second"), SECOND));
    system.advance(Duration.ofMillis(999));
    assertEquals(List.of("actor: other"), notes());
    system.advance(Duration.ofMillis(1));
    assertEquals(List.of("actor: other", "actor: second"), notes());
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("T-7")
  void waitingMessageOfReplacedTimerIsDropped() {
    ActorRef<Cue> actor = start("actor");
    tell(
        actor,
        ctx -> {
          ctx.timers().start("key", Cue.note("first"), SECOND);
          ctx.timers().startAtFixedRate("rate", Cue.note("rate"), SECOND);
          ctx.timers().startWithFixedDelay("delay", Cue.note("delay"), SECOND);
        });
    Gate gate = hold(actor);
    actor.send(
        Cue.act(ctx -> {
          ctx.timers().start("key", Cue.note("second"), SECOND);
          ctx.timers().start("rate", Cue.note("once"), SECOND);
          ctx.timers().cancel("delay");
        }));
    system.advance(SECOND);
    assertEquals(4, actor.waiting());
    gate.open();
    settled(actor);
    assertEquals(List.of(), notes());
    system.advance(Duration.ofMinutes(1));
    assertEquals(List.of("actor: once", "actor: second"), notes().stream().sorted().toList());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("T-8")
  void timerIsActiveUntilItsLastMessageHasItsTurn() {
    ActorRef<Cue> actor = start("actor");
    assertFalse(isActive(actor));
    tell(actor, ctx -> ctx.timers().start("key", Cue.note("once"), SECOND));
    assertTrue(isActive(actor));
    Gate gate = hold(actor);
    boolean[] active = new boolean[1];
    actor.send(Cue.act(ctx -> active[0] = ctx.timers().isActive("key")));
    system.advance(SECOND);
    gate.open();
    settled(actor);
    assertTrue(active[0], "the message waited behind this one");
    assertFalse(isActive(actor));
    tell(actor, ctx -> ctx.timers().startAtFixedRate("key", Cue.note("tick"), SECOND));
    system.advance(SECOND);
    assertTrue(isActive(actor));
    tell(actor, ctx -> ctx.timers().cancel("key"));
    assertFalse(isActive(actor));
    tell(actor, ctx -> ctx.timers().cancel("key"));
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("T-9")
  void fixedRateDoesNotDependOnSpeedOfActor() {
    ActorRef<Cue> actor = start("actor");
    tell(actor, ctx -> ctx.timers().startAtFixedRate("key", Cue.note("tick"), SECOND));
    Gate gate = hold(actor);
    system.advance(Duration.ofMillis(2_500));
    gate.open();
    settled(actor);
    assertEquals(1, notes().size());
    system.advance(Duration.ofMillis(500));
    assertEquals(2, notes().size());
  }

  @Test
  @Tag("T-9")
  void fixedDelayBeginsAfterMessageWasHandled() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("a slow tick");
    AtomicInteger ticks = new AtomicInteger();
    Cue slow =
        Cue.act(_ -> {
          if (ticks.incrementAndGet() == 1) {
            gate.pass();
          }
        });
    tell(actor, ctx -> ctx.timers().startWithFixedDelay("key", slow, SECOND));
    system.advance(SECOND, actor);
    gate.awaitArrival();
    system.advance(Duration.ofSeconds(10), actor);
    gate.open();
    system.settle();
    system.advance(Duration.ofMillis(999));
    assertEquals(1, ticks.get());
    system.advance(Duration.ofMillis(1));
    assertEquals(2, ticks.get());
    system.advance(SECOND);
    assertEquals(3, ticks.get());
  }

  @Test
  @Tag("T-9")
  void timersWithVeryShortFixedDelayNeverStop() {
    try (ActorSystem real = ActorSystem.create("real")) {
      ActorRef<Cue> actor = real.spawn("actor", puppet("actor"));
      AtomicInteger ticks = new AtomicInteger();
      Cue tick = Cue.act(_ -> ticks.incrementAndGet());
      tell(
          actor,
          ctx -> {
            for (int i = 0; i < 8; i++) {
              ctx.timers().startWithFixedDelay(i, tick, Duration.ofNanos(1));
            }
          });
      while (ticks.get() <= 50_000) { // the ticks must go on, at any speed
        int before = ticks.get();
        Await.until("further ticks", PATIENCE, () -> ticks.get() > before + 1_000);
      }
      Gate gate = system.gate("all wait");
      actor.send(Cue.act(_ -> gate.pass()));
      gate.awaitArrival();
      Await.until("each timer has its message waiting", PATIENCE, () -> actor.waiting() == 8);
      gate.open();
    }
  }

  @Test
  @Tag("T-7")
  void handlerCanStartTimerOfItsMessageAgain() {
    ActorRef<Cue> actor = start("actor");
    Cue[] again = new Cue[1];
    again[0] =
        Cue.act(ctx -> {
          journal.add("actor: again");
          ctx.timers().start("key", again[0], SECOND);
        });
    tell(actor, ctx -> ctx.timers().start("key", again[0], SECOND));
    system.advance(Duration.ofSeconds(3));
    assertEquals(3, notes().size());
    assertTrue(isActive(actor));
    tell(actor, ctx -> ctx.timers().startWithFixedDelay("key", again[0], SECOND));
    system.advance(Duration.ofSeconds(3));
    assertEquals(6, notes().size());
    assertEquals(1, system.time().pending());
  }

  @Test
  @Tag("T-7")
  void heldMessageOfReplacedTimerIsDropped() {
    ActorRef<Cue> actor = start("actor");
    List<Held<Cue>> shelf = new ArrayList<>();
    Cue held =
        Cue.act(ctx -> {
          if (shelf.isEmpty()) {
            shelf.add(BehaviourContext.of(ctx).hold());
          } else {
            journal.add("actor: redelivered");
          }
        });
    tell(actor, ctx -> ctx.timers().startWithFixedDelay("key", held, SECOND));
    system.advance(Duration.ofSeconds(5));
    assertEquals(1, shelf.size());
    tell(actor, ctx -> ctx.timers().start("key", Cue.note("new"), SECOND));
    tell(actor, _ -> shelf.getFirst().redeliver());
    system.advance(Duration.ofSeconds(5));
    assertEquals(List.of("actor: new"), notes());
  }

  @Test
  @Tag("T-8")
  void timersEndWithRunOfActor() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    for (Cue end : List.of(Cue.crash("on purpose"), Cue.act(Context::stopNow))) {
      tell(
          actor,
          ctx -> {
            ctx.timers().start("key", Cue.note("once"), SECOND);
            ctx.timers().startAtFixedRate("rate", Cue.note("rate"), SECOND);
            ctx.timers().startWithFixedDelay("delay", Cue.note("delay"), SECOND);
          });
      Gate gate = hold(actor);
      actor.send(end);
      system.advance(SECOND);
      gate.open();
      system.settle();
      assertEquals(0, system.time().pending());
      if (actor.isAlive()) {
        assertFalse(isActive(actor));
      }
    }
    system.advance(Duration.ofMinutes(1));
    assertEquals(List.of(), notes());
  }
}
