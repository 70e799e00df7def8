package dev.talma.actors.stopping;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ActorScope;
import dev.talma.ExitReason;
import dev.talma.Overflow;
import dev.talma.Restart;
import dev.talma.actors.contract.BothStyles;
import dev.talma.actors.contract.Cue;
import dev.talma.actors.contract.StyledContract;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.EventLog;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests actors with a stop timeout of their own. The default stop timeout of a system is 5 s.
@BothStyles
class StopTimeoutTest extends StyledContract {
  private static final Duration NANO = Duration.ofNanos(1);
  private static final Duration FOR_EVER = Duration.ofSeconds(Long.MAX_VALUE);

  private static Duration seconds(int seconds) {
    return Duration.ofSeconds(seconds);
  }

  private ActorRef<Cue> startChild(ActorRef<Cue> parent, String name, Duration timeout) {
    return startChild(parent, name, puppet(name).stopTimeout(timeout));
  }

  private static ExitReason end(EventLog<SystemEvent.Stopped> stopped, ActorRef<?> ref) {
    return stopped.expect(ref.name(), event -> event.ref().equals(ref)).reason();
  }

  @Test
  @Tag("E-3")
  void parentWaitsForLongerStopTimeoutOfChild() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> child = startChild(parent, "child", seconds(12));
    var stopped = system.record(SystemEvent.Stopped.class);
    hold(child);
    parent.stop();
    system.time().awaitTimers(1);
    system.time().advance(seconds(12).minus(NANO));
    assertTrue(child.isAlive());
    system.time().advance(NANO);
    awaitEnd(parent);
    assertEquals(ExitReason.killed(), end(stopped, child));
    assertEquals(ExitReason.shutdown(), end(stopped, parent));
  }

  @Test
  @Tag("E-3")
  void childThatStopsWithinLongerTimeoutIsNotKilled() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> child = startChild(parent, "child", seconds(12));
    var stopped = system.record(SystemEvent.Stopped.class);
    Gate gate = hold(child);
    parent.stop();
    system.time().awaitTimers(1);
    system.time().advance(seconds(11));
    gate.open();
    awaitEnd(parent);
    assertEquals(ExitReason.shutdown(), end(stopped, child));
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("E-3")
  void childIsKilledAfterShorterStopTimeout() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> child = startChild(parent, "child", seconds(1));
    var stopped = system.record(SystemEvent.Stopped.class);
    hold(child);
    parent.stop();
    system.time().awaitTimers(1);
    system.time().advance(seconds(1).minus(NANO));
    assertTrue(child.isAlive());
    system.time().advance(NANO);
    awaitEnd(parent);
    assertEquals(ExitReason.killed(), end(stopped, child));
  }

  @Test
  @Tag("E-3")
  void eachChildHasItsOwnStopTimeout() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> usual = startChild(parent, "usual");
    ActorRef<Cue> quick = startChild(parent, "quick", seconds(1));
    ActorRef<Cue> slow = startChild(parent, "slow", seconds(12));
    ActorRef<Cue> first = startChild(parent, "first");
    var stopped = system.record(SystemEvent.Stopped.class);
    List.of(usual, quick, slow).forEach(this::hold);
    Gate gate = hold(first);
    parent.stop();
    system.time().awaitTimers(1);
    system.time().advance(seconds(4));
    gate.open();
    // the timer that was set for the actor "first" fires in 1 s, but the actor "slow" may take 12 s
    awaitEnd(first);
    awaitStopOf(slow);
    dies(slow, seconds(12));
    dies(quick, seconds(1));
    dies(usual, seconds(5));
    awaitEnd(parent);
    assertEquals(ExitReason.shutdown(), end(stopped, first));
    List.of(slow, quick, usual)
        .forEach(killed -> assertEquals(ExitReason.killed(), end(stopped, killed)));
    assertEquals(0, system.time().pending());
  }

  /// Expects that a stopped child does not end by itself, and that the runtime kills the child
  /// exactly when the time `after` has passed.
  private void dies(ActorRef<Cue> child, Duration after) {
    awaitStopOf(child);
    system.time().advance(after.minus(NANO));
    assertTrue(child.isAlive(), child.name());
    system.time().advance(NANO);
    awaitEnd(child);
  }

  private void awaitStopOf(ActorRef<Cue> child) {
    system.await(
        child.name() + " is asked to stop",
        () -> child.waiting() > 0 && system.time().pending() == 1);
  }

  @Test
  @Tag("E-3")
  void stopTimeoutCanBeForEver() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> child = startChild(parent, "child", FOR_EVER);
    var stopped = system.record(SystemEvent.Stopped.class);
    Gate gate = hold(child);
    parent.stop();
    system.time().awaitTimers(1);
    system.time().advance(Duration.ofDays(3));
    assertTrue(child.isAlive());
    gate.open();
    awaitEnd(parent);
    assertEquals(ExitReason.shutdown(), end(stopped, child));
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("E-3")
  void stopTimeoutOfOwnerLimitsThatOfItsChildren() {
    ActorRef<Cue> top = start("top");
    ActorRef<Cue> parent = startChild(top, "parent");
    ActorRef<Cue> child = startChild(parent, "child", FOR_EVER);
    hold(child);
    top.stop();
    system.time().awaitTimers(2);
    system.time().advance(seconds(5).minus(NANO));
    assertTrue(child.isAlive());
    system.time().advance(NANO);
    awaitEnd(top);
    assertFalse(child.isAlive());
  }

  @Test
  @Tag("E-3")
  void scopeWaitsForStopTimeoutOfEachActor() {
    CompletableFuture<Boolean> left = new CompletableFuture<>();
    ActorScope scope = system.scope();
    ActorRef<Cue> quick = scope.spawn("quick", puppet("quick").stopTimeout(seconds(1)));
    ActorRef<Cue> slow = scope.spawn("slow", puppet("slow").stopTimeout(seconds(12)));
    hold(quick);
    hold(slow);
    Thread.ofVirtual()
        .start(() -> {
          scope.close();
          left.complete(true);
        });
    dies(slow, seconds(12));
    dies(quick, seconds(1));
    assertTrue(value(left));
  }

  @Test
  @Tag("E-3")
  void stopTimeoutCombinesWithOtherDecorators() {
    ActorRef<Cue> parent = start("parent");
    ActorRef<Cue> first =
        startChild(
            parent,
            "first",
            puppet("first")
                .stopTimeout(seconds(1))
                .supervised(Restart.always())
                .bounded(9, Overflow.REJECT));
    ActorRef<Cue> second =
        startChild(
            parent,
            "second",
            puppet("second")
                .stopTimeout(seconds(9))
                .bounded(9, Overflow.REJECT)
                .supervised(Restart.always())
                .stopTimeout(seconds(2)));
    hold(first);
    hold(second);
    parent.stop();
    dies(second, seconds(2));
    dies(first, seconds(1));
    awaitEnd(parent);
  }

  @Test
  @Tag("E-3")
  void negativeStopTimeoutIsRefused() {
    Duration bad = NANO.negated();
    assertSays(
        assertThrows(IllegalArgumentException.class, () -> puppet("actor").stopTimeout(bad)),
        "stop timeout",
        "negative",
        "-1 ms");
  }
}
