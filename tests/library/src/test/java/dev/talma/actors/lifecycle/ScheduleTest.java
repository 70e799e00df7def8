package dev.talma.actors.lifecycle;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.Context;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests timers, with which an actor sends messages to itself.
@BothStyles
class ScheduleTest extends StyledContract {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Cue TICK = Cue.note("tick");

  private int ticks() {
    return journal.of("actor: tick").size();
  }

  @Test
  @Tag("T-1")
  void scheduledMessageComesOnceAfterItsDelay() {
    ActorRef<Cue> actor = start("actor");
    tell(actor, ctx -> ctx.schedule(TICK, SECOND));
    system.advance(Duration.ofMillis(999));
    assertEquals(0, ticks());
    system.advance(Duration.ofMillis(1));
    assertEquals(1, ticks());
    system.advance(AGES);
    assertEquals(1, ticks());
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("T-1")
  void messageWithZeroDelayComesAfterWaitingMessages() {
    ActorRef<Cue> actor = start("actor");
    Gate gate = system.gate("after the schedule");
    actor.send(
        Cue.act(ctx -> {
          ctx.schedule(TICK, Duration.ZERO);
          gate.pass();
        }));
    gate.awaitArrival();
    actor.send(Cue.note("sent before the clock moved"));
    system.time().advance(Duration.ZERO);
    gate.open();
    journal.await("actor starts", "actor: sent before the clock moved", "actor: tick");
  }

  @Test
  @Tag("T-1")
  void periodicMessageComesFirstAfterOnePeriodAndThenAtFixedRate() {
    ActorRef<Cue> actor = start("actor");
    tell(actor, ctx -> ctx.scheduleEvery(TICK, SECOND));
    system.advance(Duration.ofMillis(999));
    assertEquals(0, ticks());
    for (int i = 1; i <= 100; i++) {
      system.advance(i == 1 ? Duration.ofMillis(1) : SECOND);
      assertEquals(i, ticks());
    }
  }

  @Test
  @Tag("T-2")
  void timerHasAtMostOneWaitingTickAndKeepsItsRate() {
    ActorRef<Cue> actor = start("actor");
    tell(actor, ctx -> ctx.scheduleEvery(TICK, SECOND));
    Gate gate = hold(actor);
    system.advance(Duration.ofMillis(10_500));
    assertEquals(1, actor.waiting());
    gate.open();
    settled(actor);
    assertEquals(1, ticks(), "nine timer messages were skipped");
    system.advance(Duration.ofMillis(499));
    assertEquals(1, ticks());
    system.advance(Duration.ofMillis(1));
    assertEquals(
        2, ticks(), "the next message comes at the eleventh second, so the timer keeps its rate");
  }

  @Test
  @Tag("T-2")
  void eachTimerMayHaveOneWaitingTick() {
    ActorRef<Cue> actor = start("actor");
    tell(
        actor,
        ctx -> {
          ctx.scheduleEvery(TICK, SECOND);
          ctx.scheduleEvery(TICK, SECOND);
          ctx.schedule(TICK, SECOND);
        });
    Gate gate = hold(actor);
    system.advance(Duration.ofSeconds(5));
    gate.open();
    settled(actor);
    assertEquals(3, ticks());
  }

  @Test
  @Tag("T-3")
  void replyToScheduledRequestGoesToGivenReference() {
    ActorRef<Cue> actor = start("actor");
    Probe<String> replies = system.probe("replies");
    tell(actor, ctx -> ctx.schedule(Cue.echo("x"), SECOND, replies.ref()));
    system.advance(SECOND);
    assertEquals("x", replies.expect("x"));
    assertEquals(Optional.of(actor), replies.lastSender());
  }

  @Test
  @Tag("T-3")
  void scheduledRequestThatWasCancelledDoesNotCome() {
    ActorRef<Cue> actor = start("actor");
    Probe<String> replies = system.probe("replies");
    Cancellable early = in(actor, ctx -> ctx.schedule(Cue.echo("a"), SECOND, replies.ref()));
    Cancellable late = in(actor, ctx -> ctx.schedule(Cue.echo("b"), SECOND, replies.ref()));
    early.cancel();
    Gate gate = hold(actor);
    system.advance(SECOND);
    late.cancel();
    gate.open();
    settled(actor);
    assertEquals(List.of(), replies.drain());
    assertEquals(0, system.counters().deadLettersTotal());
  }

  @Test
  @Tag("T-3")
  void restartDropsWaitingScheduledRequest() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    Probe<String> replies = system.probe("replies");
    tell(actor, ctx -> ctx.schedule(Cue.echo("x"), SECOND, replies.ref()));
    Gate gate = hold(actor);
    actor.send(Cue.crash("on purpose"));
    system.advance(SECOND);
    gate.open();
    settled(actor);
    assertEquals(List.of(), replies.drain());
    assertEquals(1, system.counters().deadLettersTotal(), "the message that crashed");
  }

  // --- cancelling

  @Test
  @Tag("T-4")
  void cancelledTimerSendsNoTick() {
    ActorRef<Cue> actor = start("actor");
    Cancellable once = in(actor, ctx -> ctx.schedule(TICK, SECOND));
    Cancellable periodic = in(actor, ctx -> ctx.scheduleEvery(TICK, SECOND));
    once.cancel(); // on this thread, which is not the actor's
    once.cancel();
    system.advance(SECOND);
    assertEquals(1, ticks());
    tell(actor, _ -> periodic.cancel());
    system.advance(AGES);
    assertEquals(1, ticks());
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("T-4")
  void waitingTickOfCancelledTimerIsNotHandled() {
    ActorRef<Cue> actor = start("actor");
    Cancellable once = in(actor, ctx -> ctx.schedule(TICK, SECOND));
    Cancellable periodic = in(actor, ctx -> ctx.scheduleEvery(TICK, SECOND));
    Gate gate = hold(actor);
    system.advance(SECOND);
    assertEquals(2, actor.waiting());
    once.cancel();
    periodic.cancel();
    gate.open();
    settled(actor);
    assertEquals(0, ticks());
  }

  @Test
  @Tag("T-4")
  void cancelAfterTickDoesNothing() {
    ActorRef<Cue> actor = start("actor");
    Cancellable once = in(actor, ctx -> ctx.schedule(TICK, SECOND));
    system.advance(SECOND);
    once.cancel();
    assertEquals(1, ticks());
  }

  @Test
  @Tag("T-5")
  void endOfActorCancelsItsTimers() {
    for (Cue end : List.of(Cue.act(Context::stopNow), Cue.crash("on purpose"))) {
      ActorRef<Cue> actor = start("actor");
      tell(
          actor,
          ctx -> {
            ctx.schedule(TICK, SECOND);
            ctx.scheduleEvery(TICK, SECOND);
          });
      assertEquals(2, system.time().pending());
      actor.send(end);
      awaitEnd(actor);
      assertEquals(0, system.time().pending());
    }
    ActorRef<Cue> actor = start("actor");
    tell(actor, ctx -> ctx.scheduleEvery(TICK, SECOND));
    actor.kill();
    awaitEnd(actor);
    assertEquals(0, system.time().pending());
    system.advance(AGES);
    assertEquals(0, ticks());
  }

  @Test
  @Tag("T-6")
  void thousandsOfTimersNeedNoThreadsOfTheirOwn() {
    try (ActorSystem real = ActorSystem.create("real")) {
      ActorRef<Cue> actor = real.spawn("actor", puppet("actor"));
      tell(
          actor,
          ctx -> ctx.schedule(TICK, AGES)); // starts the thread for timers, if it is not running
      int before = ManagementFactory.getThreadMXBean().getThreadCount();
      tell(
          actor,
          ctx -> {
            for (int i = 0; i < 5_000; i++) {
              ctx.schedule(TICK, AGES);
              ctx.scheduleEvery(TICK, AGES);
            }
          });
      int after = ManagementFactory.getThreadMXBean().getThreadCount();
      assertTrue(after - before < 10, before + " threads before, " + after + " after");
    }
  }

  @Test
  @Tag("T-6")
  void ticksComeByThemselvesOnRealTime() {
    try (ActorSystem real = ActorSystem.create("real")) {
      ActorRef<Cue> actor = real.spawn("actor", puppet("actor"));
      tell(
          actor,
          ctx -> {
            ctx.schedule(Cue.note("once"), Duration.ofMillis(1));
            ctx.scheduleEvery(Cue.note("again"), Duration.ofMillis(1));
          });
      journal.awaitLine("actor: once");
      Await.until(
          "three timer messages have arrived",
          PATIENCE,
          () -> journal.of("actor: again").size() >= 3);
    }
  }

  @Test
  @Tag("T-4")
  void actorCanCancelWaitingTick() {
    ActorRef<Cue> actor = start("actor");
    Cancellable ticks = in(actor, ctx -> ctx.scheduleEvery(Cue.note("tick"), SECOND));
    var gate = hold(actor);
    actor.send(Cue.act(_ -> ticks.cancel()));
    system.advance(SECOND, actor);
    gate.open();
    system.advance(Duration.ofMinutes(1));
    assertEquals(List.of(), journal.of("actor:"));
  }

  @Test
  @Tag("T-4")
  void tickCanCancelItsTimer() {
    ActorRef<Cue> actor = start("actor");
    Cancellable[] ticks = new Cancellable[1];
    Cue tick =
        Cue.act(_ -> {
          journal.add("tick");
          ticks[0].cancel();
        });
    tell(actor, ctx -> ticks[0] = ctx.scheduleEvery(tick, SECOND));
    system.advance(Duration.ofMinutes(1));
    assertEquals(List.of("tick"), journal.of("tick"));
  }

  @Test
  @Tag("T-5")
  void timersSetAfterRestartWork() {
    ActorRef<Cue> actor = start("actor", puppet("actor").supervised(Restart.always()));
    tell(
        actor,
        ctx -> {
          ctx.schedule(Cue.note("once"), SECOND);
          ctx.scheduleEvery(TICK, SECOND);
        });
    actor.send(Cue.crash("on purpose"));
    tell(actor, ctx -> ctx.schedule(Cue.note("afresh"), SECOND));
    system.advance(Duration.ofMinutes(1));
    assertEquals(List.of("actor: afresh"), journal.of("actor:"));
  }
}
