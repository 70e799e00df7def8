package dev.talma.internal;

import dev.talma.spi.PlainText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/// Lets a durable handler or loop begin again after a [rejection][Rejections], because Talma cannot
/// reset its variables. That counts as a crash only if the next run lacks something that a message has
/// set up.
///
/// The timers with a key keep running, and no code can change them until the next run takes messages.
/// For example, the initialization code of an order sets the timer "expiry", and the payment cancels it.
/// A later rejection does not bring that timer back.
///
/// *Threading*: only the actor.
final class RejectionRestart {
  /// The message that was rejected.
  final Envelope message;

  /// The exception for the report of a crash; empty if the next run lacks nothing.
  final Optional<Throwable> loss;

  /// When the timers without a key are due, by their messages.
  private final Map<Object, Long> dueTimes = new HashMap<>();

  /// The timers without a key that the initialization code has set, and that a message has cancelled.
  private final List<Timer> cancelled;

  /// Whether the initialization code of the next run has begun.
  private boolean hasNextRun;

  private RejectionRestart(ActorCell<?> cell, Envelope message, Optional<Throwable> loss) {
    this.message = message;
    this.loss = loss;
    this.cancelled = TieRules.cancelledAfterStart(cell);
    for (Timer timer : Ties.all(cell, TieKind.TIMER, Timer.class)) {
      dueTimes.merge(timer.message(), timer.nextDue(), (a, b) -> a - b < 0 ? a : b);
    }
  }

  /// Called after the initialization code of each run.
  static void onStarted(ActorRuntime<?> cell) {
    RejectionRestart restart = of(cell);
    TieRules.onStarted(cell, restart == null ? List.of() : restart.cancelled);
    if (restart != null) {
      cell.resources().rejectionRestart = null;
    }
  }

  /// Called when the rejected message is complete.
  static void begin(ActorRuntime<?> cell, Throwable rejection, Envelope message) {
    Optional<TieKind> lost =
        DurableWorkDispatcher.hasDeferredRequest(cell)
            ? Optional.of(TieKind.DEFERRED_REPLY)
            : TieRules.lostByRejection(cell);
    Optional<Throwable> loss =
        lost.map(kind ->
            new IllegalStateException(
                PlainText.of(
                    "%s has rejected a %s with a %s. It has to begin again, because Talma cannot reset its variables, and so it loses %s. Reject with ctx.fail, or use ActorType.stateful"
                        .formatted(
                            cell,
                            message.messageType(),
                            rejection.getClass().getName(),
                            kind.what()))));
    cell.resources().rejectionRestart = new RejectionRestart(cell, message, loss);
  }

  /// {@return the restart between a rejection and the first message of the next run; null if there is
  /// none}
  static @Nullable RejectionRestart of(ActorCell<?> cell) {
    ActorResources has = cell.resourcesIfAny();
    return has == null ? null : has.rejectionRestart;
  }

  static boolean isInProgress(ActorCell<?> cell) {
    return of(cell) != null;
  }

  /// Whether a rejection has ended the current run.
  static boolean hasEndedRun(ActorCell<?> cell) {
    RejectionRestart restart = of(cell);
    return restart != null && !restart.hasNextRun;
  }

  /// Called before the initialization code of each run.
  static void onRunBeginning(ActorRuntime<?> cell) {
    RejectionRestart restart = of(cell);
    if (restart != null) {
      restart.hasNextRun = true;
    }
  }

  /// {@return the first delay of a timer without a key; empty if it stays cancelled} If the initialization
  /// code sets a timer with an equal message again, that timer stays as it was. Otherwise, frequent
  /// rejections would postpone a periodic flush forever.
  static OptionalLong firstDelay(ActorCell<?> cell, Timer timer, long delayNanos) {
    RejectionRestart restart = of(cell);
    if (restart == null || !restart.hasNextRun) {
      return OptionalLong.of(delayNanos);
    }
    Long due = restart.dueTimes.remove(timer.message());
    if (due != null) {
      return OptionalLong.of(Math.clamp(due - cell.system.time().nanoTime(), 0, delayNanos));
    }
    return restart.cancelled.stream().anyMatch(it -> it.message().equals(timer.message()))
        ? OptionalLong.empty()
        : OptionalLong.of(delayNanos);
  }
}
