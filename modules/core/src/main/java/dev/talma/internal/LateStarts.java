package dev.talma.internal;

import dev.talma.internal.durable.DurableActor;
import dev.talma.internal.support.Nanos;
import dev.talma.internal.work.Work;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;

/// Decides which named actors may still start while a system closes (CL-2), so that the work which
/// the system has accepted can finish.
///
/// A *job* is a durable actor that is in the middle of a reminder or a stored message when the close
/// begins. It would be stored as done even if its calls failed. So jobs stop first, and until they
/// have, any thread may start named actors, because a job may use threads of its own.
///
/// *Threading*: any thread.
final class LateStarts {
  private static final long PAUSE_NANOS = 1_000_000;

  final List<ActorCell<?>> jobs;

  /// False after `terminate()`, which stops actors without this object.
  volatile boolean isOpen;

  private final ActorCell<?> top;

  /// Actors with a higher id have started during the close.
  private final long lastId;

  /// The named actors in memory that the close has stopped. Their states are gone.
  private final Set<String> stopped = ConcurrentHashMap.newKeySet();

  LateStarts(ActorCell<?> top) {
    this.top = top;
    this.lastId = top.system.nextId();
    this.jobs = top.childList().stream().filter(LateStarts::isJob).toList();
  }

  private static boolean isJob(ActorCell<?> cell) {
    DurableActor durable = DurableGate.of(cell);
    if (durable == null || durable.hasCompanion()) {
      return false;
    }
    Envelope current = ((ActorRuntime<?>) cell).current;
    Work work = current == null ? null : current.work();
    return work != null && !(work instanceof Work.Request);
  }

  /// Called before the close stops an actor.
  void stops(ActorCell<?> cell) {
    if (cell.isNamed && cell.givenName != null && DurableGate.of(cell) == null) {
      stopped.add(cell.givenName);
    }
  }

  /// Whether the current thread may start an actor.
  boolean allows(ActorCell<?> actor) {
    return isOpen
        && actor.owner == top
        && actor.isNamed
        && !top.isKilled()
        && !stopped.contains(actor.givenName)
        && (isCalledByAcceptedWork() || jobs.stream().anyMatch(ActorCell::isAlive));
  }

  /// An actor that has started late counts only while it works for another actor. Otherwise steady
  /// calls from outside could keep the system from ending.
  private boolean isCalledByAcceptedWork() {
    if (!(Runner.currentCell() instanceof ActorRuntime<?> caller) || caller.system != top.system) {
      return false;
    }
    Envelope message = caller.latest();
    if (caller.isNamed && caller.id > lastId) {
      return message != null && message.isCounted() && message.sender != null;
    }
    return message != null || (caller.owner != top && caller.runEndReason == null);
  }

  /// Waits until each job has finished its message. Kills a job at its stop timeout, so that its work
  /// stays in the store.
  void awaitJobs() {
    long begin = System.nanoTime();
    long most = Nanos.of(top.system.settings().shutdownTimeout());
    Map<ActorRuntime<?>, Integer> progress = new HashMap<>();
    jobs.forEach(job -> progress.put((ActorRuntime<?>) job, ((ActorRuntime<?>) job).progress()));
    progress.forEach(
        (job, before) -> {
          while (job.isAlive() && isJob(job) && job.progress() == before) {
            if (System.nanoTime() - begin >= Math.min(most, Nanos.of(job.stopTimeout()))
                || Thread.currentThread().isInterrupted()) {
              Log.killing(job, job.stopTimeout(), job.whereabouts());
              job.killHere();
              return;
            }
            LockSupport.parkNanos(PAUSE_NANOS);
          }
        });
  }
}
