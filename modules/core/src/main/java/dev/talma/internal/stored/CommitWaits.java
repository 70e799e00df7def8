package dev.talma.internal.stored;

import dev.talma.internal.ActorCell;
import dev.talma.internal.PendingAsk;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.support.DeadlineParking;
import dev.talma.internal.work.CommitHooks;
import dev.talma.internal.work.DurableActorWaitCondition;
import dev.talma.spi.TimeSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Blocks the thread of an actor until its [CommitHooks] have reached a condition.
public final class CommitWaits {
  private CommitWaits() {}

  /// Waits until the outputs of all ended units of work are sent.
  ///
  /// @param ask its timeout ends the wait; null if there is no timeout
  /// @return false if the timeout is over or the thread is interrupted
  public static boolean awaitSettled(ActorCell<?> cell, @Nullable PendingAsk ask) {
    CommitHooks commitHooks = cell.commitHooks();
    if (commitHooks.has(DurableActorWaitCondition.SETTLED)) {
      return true;
    }
    AtomicBoolean isOver = unparkWhen(commitHooks, DurableActorWaitCondition.SETTLED);
    TimeSource time = cell.system().time();
    DeadlineParking wait =
        DeadlineParking.until(
            time, ask == null ? time.nanoTime() + PendingAsk.LONGEST_NANOS : ask.deadline);
    try {
      while (!isOver.get()) {
        if (Thread.currentThread().isInterrupted() || !wait.park(commitHooks)) {
          return false;
        }
      }
      return true;
    } finally {
      wait.end();
    }
  }

  /// An interrupt does not end this wait.
  public static void await(CommitHooks commitHooks, DurableActorWaitCondition condition) {
    if (commitHooks.has(condition)) {
      return;
    }
    AtomicBoolean isOver = unparkWhen(commitHooks, condition);
    boolean interrupted = false;
    while (!isOver.get()) {
      LockSupport.park(commitHooks);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// {@return whether the condition has been true} The waiting thread must not check the condition
  /// again: a confirmation can make it false at any time, and no second call would follow.
  public static AtomicBoolean unparkWhen(
      CommitHooks commitHooks, DurableActorWaitCondition condition) {
    Dispatcher.prepareToBlock();
    Thread waiter = Thread.currentThread();
    AtomicBoolean isOver = new AtomicBoolean();
    commitHooks.await(
        condition,
        () -> {
          isOver.set(true);
          LockSupport.unpark(waiter);
        });
    return isOver;
  }
}
