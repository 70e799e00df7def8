package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.Supervision;
import dev.talma.SystemSettings;
import dev.talma.internal.observe.RuntimeLog;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.Nanos;
import dev.talma.internal.support.RuntimeTimers;
import dev.talma.internal.work.CommitHooks;
import java.time.Duration;
import java.util.List;

/// Lets supervised actors restart during a shutdown, so that one bad message does not lose the
/// others. Actors that keep crashing must leave the timeouts to the others. So they share a budget
/// of time, which runs from each crash until the actor has handled a message again.
///
/// *Threading*: any thread.
final class ShutdownRestartBudget {
  private static final Duration TICK = Duration.ofMillis(25);

  private final long limit;

  /// The nanoseconds that no stop timeout counts.
  volatile long spent;

  @GuardedBy("this")
  private long chargedAt;

  ShutdownRestartBudget(SystemSettings times) {
    this.limit =
        Math.min(Nanos.of(times.stopTimeout()) / 5, Nanos.of(times.shutdownTimeout()) / 10);
  }

  void stop(ActorCell<?> child) {
    if (child instanceof ActorRuntime<?> actor && spent < limit && mayRestart(actor)) {
      int restarts = actor.restarts();
      // An order would forbid the restart.
      actor.deliver(new SignalEnvelope.StopCall(ExitReason.shutdown()));
      watch(actor, restarts, actor.progress(), false);
    } else {
      child.stopAtOnce(ExitReason.shutdown());
    }
  }

  /// A durable actor restarts in order to resume, and the store lacks the plain sends and asks in its
  /// mailbox. Nothing shows beforehand whether its code calls `ctx.resume`.
  private static boolean mayRestart(ActorRuntime<?> actor) {
    return (actor.commitHooks() == CommitHooks.NONE
            ? !(actor.supervision() instanceof Supervision.Plain)
            : actor instanceof LoopCell<?> || !(actor.supervision() instanceof Restart))
        && actor.mayHaveBacklog()
        && actor.system.time() == RuntimeTimers.SHARED // on a virtual clock, no back-off ends
        && (actor.lifecycle == LifecycleState.RUNNING || actor.hasServed());
  }

  private void watch(ActorRuntime<?> actor, int restarts, int progress, boolean wasFailing) {
    int restartsNow = actor.restarts();
    int progressNow = actor.progress();
    boolean isFailing =
        actor.isRestarting() || restartsNow != restarts || (wasFailing && progressNow == progress);
    if (isFailing) {
      charge();
    }
    if (spent >= limit) {
      actor.stopAtOnce(ExitReason.shutdown());
      if (isFailing && actor.isAlive() && !actor.isRestarting()) { // an attempt can take any time
        RuntimeLog.logKillAll(List.of(actor), "the time for restarts at a close");
        actor.killHere();
      }
    } else if (actor.isAlive()) {
      Runnable again = () -> watch(actor, restartsNow, progressNow, isFailing);
      Cancellable _ = RuntimeTimers.SHARED.schedule(TICK, again);
    }
  }

  /// Actors that fail at the same time cost that time once. The first call starts the clock.
  private synchronized void charge() {
    long now = System.nanoTime();
    spent += spent == 0 ? 1 : Math.min(now - chargedAt, TICK.toNanos());
    chargedAt = now;
  }
}
