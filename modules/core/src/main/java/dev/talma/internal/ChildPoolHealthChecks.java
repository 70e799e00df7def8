package dev.talma.internal;

import dev.talma.Overflow;
import dev.talma.internal.observe.RuntimeLog;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Watches the workers of a pool: their bounds, their crashes, and their progress while they stop.
///
/// A stopped actor handles its backlog without a time limit. A router has passed its backlog on to
/// its workers, so the stop timeout must only end a worker that hangs. For example, a worker with 120
/// jobs of 100 ms completes them all, although it needs 12 s.
///
/// *Threading*: any thread.
final class ChildPoolHealthChecks {
  /// With fewer, a user who repeats one bad job would send good jobs behind slow ones.
  private static final int CRASHES_IN_A_ROW = 10;

  /// The progress of each worker when its stop timeout last began.
  private final Map<ActorCell<?>, Integer> progress = new ConcurrentHashMap<>();

  /// Warns at the first start of a pool if its bound limits nothing, because the jobs wait in the other
  /// mailbox. The bound is not copied: a crawler that feeds its own pool would then hang.
  static void checkBounds(ActorCell<?> pool) {
    ActorCell<?> worker = pool.children().last();
    if (worker == null || pool.restarts() > 0) {
      return;
    }
    var ofWorker = worker.blueprint.bound();
    if (pool.blueprint.bound().isPresent()
        ? ofWorker.isEmpty()
        : ofWorker.filter(it -> it.overflow() == Overflow.BLOCK).isPresent()) {
      RuntimeLog.logHalfBoundedPool(pool);
    }
  }

  /// Called by the receiver of any actor after a crash at a message.
  static void crashed(ActorRuntime<?> actor) {
    ActorResources has = actor.resources();
    int before = has.progressAtCrash == actor.progress() ? has.crashesInARow : 0;
    has.crashesInARow = Math.min(before + 1, CRASHES_IN_A_ROW);
    has.progressAtCrash = actor.progress();
  }

  /// See [dev.talma.plumbing.BehaviourContext#keepsFailing].
  static boolean keepsFailing(ActorRuntime<?> worker) {
    ActorResources has = worker.resourcesIfAny();
    return has != null
        && has.crashesInARow == CRASHES_IN_A_ROW
        && has.progressAtCrash == worker.progress();
  }

  /// Called before a worker is asked to stop.
  void stops(ActorCell<?> worker) {
    if (worker.blueprint.stopTimeout().isEmpty()) { // a timeout that the program has set is strict
      progress.put(worker, progressOf(worker));
    }
  }

  /// Whether the progress of a stopping worker renews its stop timeout.
  boolean watches(ActorCell<?> worker) {
    return progress.containsKey(worker);
  }

  /// Called after each fifth of a worker's stop timeout.
  ///
  /// @return whether the timeout begins again, because the worker has completed a message since the
  ///   last call
  boolean renewsTimeout(ActorCell<?> worker) {
    int now = progressOf(worker);
    Integer before = progress.replace(worker, now);
    return before != null && before != now;
  }

  /// A failed message counts, too, if the worker has resumed after it.
  private static int progressOf(ActorCell<?> worker) {
    ActorResources has = worker.resourcesIfAny();
    return ((ActorRuntime<?>) worker).progress() + (has == null ? 0 : has.resumedMessages);
  }
}
