package dev.talma.internal;

import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.Nanos;
import dev.talma.observation.ActorSnapshot;
import java.util.ArrayList;
import java.util.List;

/// Lets the jobs of a system finish before its shutdown stops any actor (CL-2). A *job* is a
/// reminder or a stored message that a durable actor is handling. It would be stored as done even
/// if its calls failed.
///
/// *Threading*: any thread.
final class ShutdownJobDrain {
  /// Whether further reminders stay in the store, because they would prolong the shutdown.
  volatile boolean areLast;

  private record Job(ActorCell<?> actor, Envelope message) {
    /// A job in a receive may be waiting for its stop.
    boolean runs() {
      return actor.state() == ActorSnapshot.State.RUNNING
          && ((ActorRuntime<?>) actor).current == message;
    }
  }

  /// Waits for the jobs that run now. Kills a job at its stop timeout, so that it stays in the store.
  void await(LocalSystem system, long nanos) {
    List<Job> jobs = new ArrayList<>();
    for (ActorCell<?> cell :
        system.isClosing() ? List.<ActorCell<?>>of() : system.top().childList()) {
      Envelope message = ((ActorRuntime<?>) cell).current;
      if (message != null && DurableWorkDispatcher.isJob(cell, message)) {
        jobs.add(new Job(cell, message));
        areLast = true;
      }
    }
    long begin = System.nanoTime();
    long beginOnClock = system.time().nanoTime();
    for (Job job : jobs) {
      long most = Math.min(nanos, Nanos.of(job.actor.stopTimeout()));
      boolean _ =
          ShutdownWaiter.poll(
              this,
              () -> !job.runs(),
              () ->
                  Math.max(System.nanoTime() - begin, system.time().nanoTime() - beginOnClock)
                      >= most);
    }
    List<ActorCell<?>> late =
        jobs.stream().filter(Job::runs).<ActorCell<?>>map(Job::actor).toList();
    if (!late.isEmpty() && !Thread.currentThread().isInterrupted()) { // that kills all actors
      RuntimeLog.logKillAll(late, "their stop timeout");
      late.forEach(ActorCell::killHere);
    }
  }
}
