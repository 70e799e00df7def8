package dev.talma.internal;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/// Watches the progress of the workers of one pool while they stop.
///
/// A stopped actor handles its backlog without a time limit. A router has passed its backlog on to
/// its workers, so the stop timeout must only end a worker that hangs. For example, a worker with 120
/// jobs of 100 ms completes them all, although it needs 12 s.
///
/// *Threading*: any thread.
final class PoolWorkers {
  /// The progress of each worker when its stop timeout last began.
  private final Map<ActorCell<?>, Integer> progress = new ConcurrentHashMap<>();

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
