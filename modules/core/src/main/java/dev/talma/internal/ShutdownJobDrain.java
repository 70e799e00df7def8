package dev.talma.internal;

import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.Nanos;
import dev.talma.observation.ActorSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/// Lets the jobs of a system finish before its shutdown stops any actor (CL-2). A *job* is a
/// reminder or a stored message that a durable actor is handling. It would be stored as done even
/// if its calls failed.
///
/// *Threading*: any thread.
final class ShutdownJobDrain {
  private static final long PAUSE_NANOS = 1_000_000;

  /// Whether further reminders stay in the store, because they would prolong the shutdown.
  volatile boolean areLast;

  private record Job(ActorRuntime<?> actor, Envelope message) {
    /// A job in a receive may be waiting for its stop.
    boolean runs() {
      return actor.state() == ActorSnapshot.State.RUNNING && actor.current == message;
    }
  }

  /// Waits for the jobs that run now. Kills a job at its stop timeout, so that it stays in the store.
  ///
  /// @param timeout the nanoseconds of the shutdown timeout that are left
  /// @return the nanoseconds for the stop of the actors. A shutdown timeout that the program has set
  ///   covers both waits, and the jobs get at most four fifths of it
  long await(ActorCell<?> top, long timeout) {
    List<Job> jobs = new ArrayList<>();
    for (ActorCell<?> cell : top.childList()) {
      if (cell instanceof ActorRuntime<?> actor) {
        Envelope message = actor.current;
        if (message != null && DurableWorkDispatcher.isJob(actor, message)) {
          jobs.add(new Job(actor, message));
          areLast = true;
        }
      }
    }
    long begin = System.nanoTime();
    long beginOnClock = top.system.time().nanoTime();
    boolean isShared = top.system.companions.isTimeoutSet();
    long budget = isShared ? timeout - timeout / 5 : timeout;
    for (Job job : jobs) {
      long most = Math.min(budget, Nanos.of(job.actor.stopTimeout()));
      while (job.runs()
          && System.nanoTime() - begin < most
          && top.system.time().nanoTime() - beginOnClock < most
          && !Thread.currentThread().isInterrupted()) {
        LockSupport.parkNanos(this, PAUSE_NANOS);
      }
    }
    List<ActorCell<?>> late =
        jobs.stream().filter(Job::runs).<ActorCell<?>>map(Job::actor).toList();
    if (!late.isEmpty()
        && !Thread.currentThread().isInterrupted()) { // an interrupt kills all actors
      RuntimeLog.logKillAll(late, "their stop timeout");
      late.forEach(ActorCell::killHere);
    }
    return isShared ? Math.max(0, timeout - (System.nanoTime() - begin)) : timeout;
  }
}
