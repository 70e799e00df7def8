package dev.talma.internal;

import dev.talma.internal.support.Nanos;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Lets an actor that has to move stay for what only its old node can give it: the outcomes of its
/// `ctx.ask`s, whose functions cannot move, and the message for a receive without a timeout.
///
/// The wait has a limit, because the new node holds back all newer messages. Real time counts, as for
/// all parts of a move.
///
/// *Threading*: only the receiver.
final class AskWait {
  /// How often an overdue wait looks whether its node has begun to leave.
  private static final Duration RECHECK = Duration.ofMillis(100);

  private final long deadline;

  /// The asks that were open at the limit; null before.
  private @Nullable List<ContextAsk<?>> failed;

  private volatile boolean hasAlarm;

  AskWait(Duration limit) {
    this.deadline = System.nanoTime() + Nanos.of(limit);
  }

  /// Called between two messages. While the actor stays, it handles the messages in its mailbox, which
  /// may ask again, but none of its periodic or keyed timers. At the limit, the open asks fail with a timeout, and the actor moves when it has
  /// handled these failures.
  ///
  /// @return whether the actor has to stay for now
  boolean holds(ActorRuntime<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    if (has == null || !has.hasAskOfMessage() || !LeaseGate.isOpenFor(cell)) {
      return false;
    }
    if (failed != null) {
      return failed.stream().anyMatch(has::isOpen);
    }
    if (isOverdue()) {
      failed = has.openAsks().stream().filter(ask -> ask.isOfMessage).toList();
      failed.forEach(ContextAsk::cutOff);
    } else {
      setAlarm(cell);
    }
    return true;
  }

  /// Called in a receive without a timeout, in the middle of a message. Own work ends by itself, so its
  /// message may take as long as any other one. Timers, children and ties may never send anything.
  ///
  /// @return whether the receive may go on for now
  boolean holdsReceive(ActorRuntime<?> cell) {
    ActorResources has = cell.resources();
    boolean holds =
        has.awaitsOwnWork()
            ? !isOverdue() || !cell.system.extension().orElseThrow().isLeaving()
            : !isOverdue()
                && (has.timers.stream().anyMatch(Timer::canAnswer)
                    || has.hasTies()
                    || !cell.childList().isEmpty());
    if (holds) {
      setAlarm(cell);
    }
    return holds;
  }

  private boolean isOverdue() {
    return deadline - System.nanoTime() <= 0;
  }

  private void setAlarm(ActorRuntime<?> cell) {
    if (hasAlarm) {
      return;
    }
    hasAlarm = true;
    long left = deadline - System.nanoTime();
    var _ =
        TimeSource.system()
            .schedule(
                left > 0 ? Duration.ofNanos(left) : RECHECK,
                () -> {
                  hasAlarm = false;
                  if (!cell.isEnding()) {
                    cell.deliver(new SystemSignal.Nudge());
                  }
                });
  }
}
