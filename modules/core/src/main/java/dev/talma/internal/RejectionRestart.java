package dev.talma.internal;

import dev.talma.spi.PlainText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Lets a durable handler or loop begin again after a [rejection][Rejections], because Talma cannot
/// reset its variables. That is no crash, so the next run must lack nothing that a message has set up.
///
/// The timers with a key keep running, and no code can change them until the next run takes messages.
/// For example, the initialization code of an order sets the timer "expiry", and the payment cancels it.
/// A later rejection does not bring that timer back.
///
/// *Threading*: only the actor.
final class RejectionRestart {
  private static final String OPEN_ASK = "the outcome of a ctx.ask";

  /// The message that was rejected.
  final Envelope message;

  /// When the timers without a key are due, by their [kinds][Timer#kind()].
  private final Map<Object, Long> dueTimes = new HashMap<>();

  /// Whether the initialization code of the next run has begun.
  private boolean hasNextRun;

  private RejectionRestart(Envelope message) {
    this.message = message;
  }

  /// Remembers what the initialization code has set up, because it will do so again.
  static void onStarted(ActorRuntime<?> cell) {
    ActorResources has = cell.hasChildren() ? cell.resources() : cell.resourcesIfAny();
    if (has != null) {
      has.rejectionRestart = null;
      has.madeAtStart =
          Set.copyOf(Stream.concat(childrenOf(cell), restorable(cell).map(Tie::id)).toList());
    }
  }

  /// Something that ends with a run.
  ///
  /// @param id equal for a tie of a message that the initialization code would set up again
  private record Tie(String what, Object id) {}

  private static Stream<Object> childrenOf(ActorRuntime<?> cell) {
    return cell.childList().stream()
        .filter(it -> !HandoffUnmovableChecks.isOwnChild(it))
        .map(it -> it.id);
  }

  /// {@return what `onRestore` could set up again}
  private static Stream<Tie> restorable(ActorRuntime<?> cell) {
    ActorResources has = cell.resources();
    return Stream.of(
            has.watches.stream()
                .filter(it -> !isOwnChild(it.watched))
                .map(it -> new Tie("a monitor", it)),
            has.timers.stream()
                .filter(it -> !it.hasKey())
                .map(it -> new Tie("a timer without a key", it.kind())),
            has.eventSubscriptions().map(it -> new Tie("a subscription", it)),
            cell.childList().stream()
                .filter(ShutdownStreamFlush::isTopicSubscriber)
                .map(it -> new Tie("a subscription", it.id)),
            has.adapterTypes().map(it -> new Tie("an adapter", List.of(it))),
            has.openAsks().stream()
                .map(it -> new Tie(OPEN_ASK, List.of(OPEN_ASK, it.request.getClass()))))
        .flatMap(it -> it);
  }

  private static boolean isOwnChild(Object actor) {
    return actor instanceof ActorCell<?> cell && HandoffUnmovableChecks.isOwnChild(cell);
  }

  /// {@return something that a message has set up, and that the next run would lack}
  private static Optional<String> lossOf(ActorRuntime<?> cell) {
    ActorResources has = cell.resources();
    if (has.hasDeferredCall()
        || Objects.requireNonNull(DurableEffectGate.of(cell)).data().passedOn.hasDeferred()) {
      return Optional.of("a deferred reply");
    } else if (has.asyncWorkOfMessages > 0) {
      return Optional.of("the work of a ctx.async");
    } else if (!childrenOf(cell).allMatch(has.madeAtStart::contains)) {
      return Optional.of("a child");
    }
    return restorable(cell)
        .filter(it -> !has.madeAtStart.contains(it.id))
        .map(Tie::what)
        .filter(what -> !has.hasRestoreHook || what.equals(OPEN_ASK))
        .findFirst();
  }

  /// Called when the rejected message is complete.
  ///
  /// @return the exception that ends the run: the rejection, or a crash if the next run would lack
  ///   something
  static Throwable begin(ActorRuntime<?> cell, Throwable rejection, Envelope message) {
    Optional<String> loss = cell.runEndReason == null ? lossOf(cell) : Optional.empty();
    if (loss.isPresent()) {
      return new IllegalStateException(
          PlainText.of(
              "%s has rejected a %s with a %s. It has to begin again, because Talma cannot reset its variables, and so it loses %s. Reject with ctx.fail, or use ActorType.stateful"
                  .formatted(
                      cell, message.messageType(), rejection.getClass().getName(), loss.get())));
    }
    var restart = new RejectionRestart(message);
    for (Timer timer : cell.resources().timers) {
      if (!timer.hasKey()) {
        restart.dueTimes.merge(timer.kind(), timer.nextDue(), (a, b) -> a - b < 0 ? a : b);
      }
    }
    cell.resources().rejectionRestart = restart;
    return rejection;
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

  /// {@return the first delay of a timer without a key} If the initialization code sets such a timer again,
  /// the timer keeps its time. Otherwise, frequent rejections would postpone a periodic flush forever.
  static long firstDelay(ActorCell<?> cell, Object kind, long delayNanos) {
    RejectionRestart restart = of(cell);
    Long due = restart != null && restart.hasNextRun ? restart.dueTimes.remove(kind) : null;
    return due == null
        ? delayNanos
        : Math.clamp(due - cell.system.time().nanoTime(), 0, delayNanos);
  }
}
