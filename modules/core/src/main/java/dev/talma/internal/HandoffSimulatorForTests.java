package dev.talma.internal;

import dev.talma.ExitReason;
import dev.talma.internal.support.GuardedBy;
import dev.talma.plumbing.ChangeSignal;
import dev.talma.plumbing.SystemMessage;
import dev.talma.remote.AskFailure;
import dev.talma.streams.Subscribe;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Simulates a handoff after the messages of each actor whose type has [trial
/// moves][dev.talma.plumbing.HiddenOptions#withTrialMoves], without another node. So a test finds what a real
/// move would lose.
///
/// A trial move ends the run and begins the next one in the same cell. So the mailbox and the
/// monitors of other actors remain, just as they survive a real move. The next run gets what a real
/// move carries: a copy of the state that has passed the codec, the timers with a key, and the timeouts.
///
/// A real move starts its actor on a node that continues to run. So a system completes the trial moves
/// that have begun before it shuts down, and begins no more. Each system has one object for this.
///
/// *Threading*: only the receiver of an actor may call a method for that actor.
final class HandoffSimulatorForTests {
  private static final ExitReason REASON = ExitReason.shutdown("moved to another node");

  /// How long a shutdown waits for the moves, whose initialization code could block forever.
  private static final Duration MAX_WAIT = Duration.ofSeconds(5);

  /// The actors whose next run has not finished its initialization code.
  @GuardedBy("this")
  private final Set<ActorCell<?>> moving = new HashSet<>();

  @GuardedBy("this")
  private boolean isClosed;

  private final ChangeSignal completed = new ChangeSignal();

  /// Prevents further trial moves, and waits for those in progress, at most for [#MAX_WAIT] of real
  /// time. [LocalSystem#close()] calls this before it stops any actor.
  void close() {
    synchronized (this) {
      isClosed = true;
    }
    try {
      boolean _ = completed.await(this::isAtRest, MAX_WAIT.toNanos());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized boolean isAtRest() {
    return moving.isEmpty();
  }

  /// Registers a trial move. {@return false if the system shuts down, or the actor is moving
  /// already}
  private synchronized boolean tryBegin(ActorCell<?> cell) {
    return !isClosed && moving.add(cell);
  }

  private synchronized void complete(ActorCell<?> cell) {
    if (moving.remove(cell)) {
      completed.signalAll();
    }
  }

  /// Completes the trial move of an actor, if one is in progress, because the actor has started,
  /// crashed or ended.
  static void completeIfMoving(ActorRuntime<?> cell) {
    if (isFor(cell)) {
      cell.system.handoffSimulator.complete(cell);
    }
  }

  /// Whether the type of an actor has trial moves.
  static boolean isFor(ActorRuntime<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    return has != null && has.trial != null;
  }

  /// What an actor records for its trial moves.
  static final class Trial {
    /// Whether this run has had a message that the actor has not caused itself.
    boolean hasHadMessage;

    /// When the last trial move has stopped the timers, in nanoseconds of the system's time source.
    long movedAt;
  }

  private static Trial trialOf(ActorRuntime<?> cell) {
    return Objects.requireNonNull(cell.resources().trial);
  }

  /// {@return the time since the last trial move; zero without trial moves} A test may advance its clock
  /// during a trial move, which must not delay a timer.
  static long nanosSinceMove(ActorRuntime<?> cell) {
    return isFor(cell) && cell.system.extension().isEmpty()
        ? cell.system.time().nanoTime() - trialOf(cell).movedAt
        : 0;
  }

  /// Whether a run ends for a trial move.
  static boolean isReason(@Nullable ExitReason reason) {
    return reason == REASON;
  }

  /// Begins a trial move by ending the run, unless the actor has open work, for which a real move
  /// would wait, too.
  ///
  /// The initialization code runs again after a move. If the messages that it causes led to a move,
  /// the moves would never end. So a run first needs a message from outside, or from a timer that
  /// has moved.
  static void beginIfPossible(ActorRuntime<?> cell, @Nullable Envelope handled) {
    if (cell.runEndReason == null) {
      completeIfMoving(cell);
    }
    Trial trial = trialOf(cell);
    trial.hasHadMessage |= handled != null && isFromOutside(cell, handled);
    if (trial.hasHadMessage
        && !TieRules.delayMove(cell)
        && (cell.waiting() == 0 || cell.childList().isEmpty()) // or a pool would work one by one
        && cell.lifecycle == LifecycleState.RUNNING
        && cell.runEndReason == null
        && !cell.system.isClosing()
        && cell.system.handoffSimulator.tryBegin(cell)) {
      cell.runEndReason = REASON;
    }
  }

  private static boolean isFromOutside(ActorRuntime<?> cell, Envelope handled) {
    if (handled instanceof Timer.Tick tick) {
      return tick.cause != null && tick.cause.causesTrialMove();
    }
    return handled.isCounted()
        && !(handled.message instanceof MovedTimer)
        && !HandoffTimeouts.isMoved(handled.message)
        && !(handled.message instanceof Subscribe) // each move causes the next subscription
        && handled.sender != cell
        && !(handled.sender instanceof ActorCell<?> sender && cell.owns(sender));
  }

  /// Prepares the next run as a real move would: releases the resources of the run that has ended,
  /// copies the state through the codec, and puts the moved timers at the front of the mailbox.
  static void prepareNextRun(ActorRuntime<?> cell) {
    ActorResources has = cell.resources();
    Object state = has.stateToLeave();
    List<SystemMessage> timers = HandoffTimeouts.withTimers(cell, has);
    trialOf(cell).movedAt = cell.system.time().nanoTime();
    has.endRun(kind -> kind != TieKind.FUTURE, new AskFailure.Stopped(cell, REASON));
    has.begin(null);
    cell.commitHooks().prepareRestart();
    cell.commitHooks().reloadState();
    if (state != null) {
      has.begin(HandoffUnmovableChecks.roundTrip(cell, state));
    }
    LifecycleTermination.putBackHeld(cell);
    timers.reversed().forEach(it -> cell.putBack(new Envelope.OfSystem(it, null)));
  }
}
