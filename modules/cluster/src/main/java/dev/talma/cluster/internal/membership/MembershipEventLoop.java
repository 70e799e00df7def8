package dev.talma.cluster.internal.membership;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Runs the tasks of the membership one after the other, on one thread. The classes of this package
/// need no locks, because only this thread changes their state. After [#end()], new tasks are
/// ignored.
final class MembershipEventLoop {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");
  private final ScheduledThreadPoolExecutor executor;

  MembershipEventLoop(String node) {
    executor =
        new ScheduledThreadPoolExecutor(
            1, Thread.ofPlatform().daemon().name("talma-members-" + node).factory());
    executor.setRemoveOnCancelPolicy(true);
    executor.setExecuteExistingDelayedTasksAfterShutdownPolicy(false);
  }

  void execute(Runnable task) {
    try {
      executor.execute(guarded(task));
    } catch (RejectedExecutionException e) {
      LOG.trace("After the end", e);
    }
  }

  /// {@return a task that runs later, unless it is cancelled}
  Future<?> after(Duration delay, Runnable task) {
    try {
      return executor.schedule(guarded(task), delay.toNanos(), TimeUnit.NANOSECONDS);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.completedFuture(null);
    }
  }

  /// {@return a random time between 75 % and 125 % of a delay} With equal delays, many nodes could
  /// send at the same moment.
  static Duration about(Duration delay) {
    long nanos = delay.toNanos();
    return Duration.ofNanos(
        nanos + ThreadLocalRandom.current().nextLong(-nanos / 4, nanos / 4 + 1));
  }

  void end() {
    executor.shutdown();
  }

  private static Runnable guarded(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) { // the executor would hide it in a future
        LOG.error("A task of the membership has failed. Later tasks run nevertheless", e);
      }
    };
  }
}
