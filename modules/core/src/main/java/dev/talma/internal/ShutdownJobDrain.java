package dev.talma.internal;

import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.Nanos;
import dev.talma.observation.ActorSnapshot;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/// Lets the jobs of a system finish before its shutdown stops any actor (CL-2). A *job* is a
/// reminder or a stored message that a durable actor is handling. It would be stored as done even
/// if its calls failed.
///
/// *Threading*: any thread.
final class ShutdownJobDrain {
  /// Whether further reminders stay in the store, because they would prolong the shutdown.
  volatile boolean areLast;

  private record Job(ActorRuntime<?> actor, Envelope message) {
    /// A job in a receive may be waiting for its stop.
    boolean runs() {
      return actor.state() == ActorSnapshot.State.RUNNING && actor.current == message;
    }
  }

  /// Waits for the jobs that run now. Kills a job at its stop timeout, so that it stays in the store.
  void await(LocalSystem system, long nanos) {
    List<Job> jobs = new ArrayList<>();
    for (ActorRuntime<?> actor :
        system.top().descendants(it -> it.isNamed && !system.isClosing())) {
      Envelope message = actor.current;
      if (message != null && DurableWorkDispatcher.isJob(actor, message)) {
        jobs.add(new Job(actor, message));
        areLast = true;
      }
    }
    long begin = System.nanoTime();
    long onClock = system.time().nanoTime();
    LongSupplier waited =
        () -> Math.max(System.nanoTime() - begin, system.time().nanoTime() - onClock);
    for (Job job : jobs) {
      long most = Math.min(nanos, Nanos.of(job.actor.stopTimeout()));
      boolean _ = ShutdownWaiter.poll(this, () -> !job.runs(), () -> waited.getAsLong() >= most);
    }
    var late = jobs.stream().filter(Job::runs).map(Job::actor).toList();
    if (!late.isEmpty() && !Thread.currentThread().isInterrupted()) { // that kills all actors
      RuntimeLog.logKillAll(late, "their stop timeout");
      late.forEach(ActorCell::killHere);
    }
  }
}
