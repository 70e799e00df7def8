package dev.talma.internal;

import dev.talma.remote.AskFailure;
import org.jspecify.annotations.Nullable;

/// Tells after a timeout whether the asked actor has made progress while the request has waited.
///
/// *Threading*: any thread.
final class AskTimeoutDiagnosis {
  /// The actor when the wait began; null if it was not in this JVM.
  private final @Nullable ActorCell<?> cell;

  private final int progress;

  /// The question to an actor on another node; null if there is none.
  private volatile @Nullable PendingAsk probe;

  AskTimeoutDiagnosis(Object asked) {
    this.cell = AbstractActorRef.here(asked);
    this.progress = progressOf(cell);
  }

  private static int progressOf(@Nullable ActorCell<?> actor) {
    return actor instanceof ActorRuntime<?> runtime ? runtime.progress() : 0;
  }

  boolean hasSeenProgress() {
    return progressOf(cell) != progress;
  }

  /// Called when an ask has waited for a while. Only a store counts attempts, so other systems do not
  /// ask the other node.
  void askOtherNode(PendingAsk ask) {
    if (ask.asked instanceof RemoteRef<?> remote
        && AbstractActorRef.here(remote) == null
        && ask.system.storageIfAny() != null) {
      probe = ProgressProbe.send(remote, ask.nanosLeft());
    }
  }

  /// See [dev.talma.AskTimeoutException#isOverload()].
  static boolean explains(PendingAsk outer) {
    for (PendingAsk ask = outer; ask != null; ask = ask.inner) {
      AskTimeoutDiagnosis timeoutDiagnosis = ask.timeoutDiagnosis;
      if (timeoutDiagnosis == null ? ask.isLate : timeoutDiagnosis.hasQueued(ask)) {
        return true;
      }
    }
    return false;
  }

  private boolean hasQueued(PendingAsk ask) {
    ActorCell<?> present = AbstractActorRef.here(ask.asked);
    if (cell == null && present == null) {
      PendingAsk question = probe;
      boolean isRefused = ask.outcome() instanceof AskFailure.TimedOut && ask.nanosLeft() > 0;
      return isRefused
          || (ask.isGivenUp() && question != null && Boolean.TRUE.equals(question.outcome()));
    }
    return (!ask.isReached || ask.isLate)
        && (hasSeenProgress() || (present != cell && progressOf(present) != 0));
  }

  /// Whether the request of an ask that has timed out is certainly never handled.
  static boolean isUnhandled(PendingAsk ask) {
    AskTimeoutDiagnosis timeoutDiagnosis = ask.timeoutDiagnosis;
    return timeoutDiagnosis != null
        && timeoutDiagnosis.cell != null
        && timeoutDiagnosis.cell.move() == null
        && !ask.isReached;
  }
}
