package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.Supervision;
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
/// Durable actors have a second budget. Otherwise, a durable mailer whose server is down would use up
/// the time in which an audit log in memory has to restart for one bad line.
///
/// *Threading*: any thread.
final class ShutdownRestartBudget {
  private static final Duration TICK = Duration.ofMillis(25);

  private final LocalSystem system;

  private final Budget inMemory;
  private final Budget durable;

  ShutdownRestartBudget(LocalSystem system) {
    this.system = system;
    long limit =
        Math.min(
            Nanos.of(system.settings().stopTimeout()) / 5,
            Nanos.of(system.settings().shutdownTimeout()) / 10);
    this.inMemory = new Budget(limit);
    this.durable = new Budget(limit);
  }

  /// On a virtual clock, a back-off would not end.
  boolean areFor(ActorCell<?> child) {
    return mayRestart(child)
        && child.mayHaveBacklog()
        && budgetOf(child).hasTime()
        && system.time() == RuntimeTimers.SHARED
        && (child.lifecycle == LifecycleState.RUNNING || ((ActorRuntime<?>) child).hasServed());
  }

  /// A durable actor restarts in order to resume, and the store lacks the plain sends and asks in its
  /// mailbox. Nothing shows beforehand whether its code calls `ctx.resume`.
  private static boolean mayRestart(ActorCell<?> child) {
    return child.commitHooks() == CommitHooks.NONE
        ? !(child.supervision() instanceof Supervision.Plain)
        : child instanceof LoopCell<?> || !(child.supervision() instanceof Restart);
  }

  void stop(ActorRuntime<?> child, ExitReason reason) {
    int restarts = child.restarts();
    child.deliver(new SignalEnvelope.StopCall(reason)); // an order would forbid the restart
    watch(child, budgetOf(child), reason, restarts, child.progress(), false);
  }

  private void watch(
      ActorRuntime<?> child,
      Budget budget,
      ExitReason reason,
      int restarts,
      int progress,
      boolean wasFailing) {
    int restartsNow = child.restarts();
    int progressNow = child.progress();
    boolean isFailing =
        child.isRestarting() || restartsNow != restarts || (wasFailing && progressNow == progress);
    if (isFailing) {
      budget.charge();
    }
    if (!budget.hasTime()) {
      child.stopAtOnce(reason);
      if (isFailing
          && child.isAlive()
          && !child.isRestarting()) { // its attempt could take any time
        RuntimeLog.logKillAll(List.of(child), "the time for restarts at a close");
        child.killHere();
      }
    } else if (child.isAlive()) {
      Cancellable _ =
          system
              .time()
              .schedule(
                  TICK, () -> watch(child, budget, reason, restartsNow, progressNow, isFailing));
    }
  }

  private Budget budgetOf(ActorCell<?> child) {
    return child.commitHooks() == CommitHooks.NONE ? inMemory : durable;
  }

  /// {@return the nanoseconds that no stop timeout counts}
  long spent() {
    return inMemory.spent() + durable.spent();
  }

  private static final class Budget {
    private final long limit;

    @GuardedBy("this")
    private long spent;

    @GuardedBy("this")
    private long chargedAt = System.nanoTime();

    Budget(long limit) {
      this.limit = limit;
    }

    synchronized boolean hasTime() {
      return spent < limit;
    }

    synchronized long spent() {
      return spent;
    }

    /// Actors that fail at the same time cost that time once.
    synchronized void charge() {
      long now = System.nanoTime();
      spent += Math.min(now - chargedAt, TICK.toNanos());
      chargedAt = now;
    }
  }
}
