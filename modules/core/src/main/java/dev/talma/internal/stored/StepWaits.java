package dev.talma.internal.stored;

import dev.talma.internal.ActorCell;
import dev.talma.internal.PendingAsk;
import dev.talma.internal.dispatch.Dispatcher;
import dev.talma.internal.support.Deadline;
import dev.talma.internal.work.Need;
import dev.talma.internal.work.Steps;
import dev.talma.spi.TimeSource;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// Blocks the thread of an actor until its [Steps] have reached a condition.
public final class StepWaits {
  private StepWaits() {}

  /// Waits until the outputs of all ended steps are sent.
  ///
  /// @param ask its timeout ends the wait; null if there is no timeout
  /// @return false if the timeout is over or the thread is interrupted
  public static boolean awaitSettled(ActorCell<?> cell, @Nullable PendingAsk ask) {
    Steps steps = cell.steps();
    if (steps.has(Need.SETTLED)) {
      return true;
    }
    AtomicBoolean isOver = unparkWhen(steps, Need.SETTLED);
    TimeSource time = cell.system().time();
    Deadline wait =
        Deadline.until(
            time, ask == null ? time.nanoTime() + PendingAsk.LONGEST_NANOS : ask.deadline);
    try {
      while (!isOver.get()) {
        if (Thread.currentThread().isInterrupted() || !wait.park(steps)) {
          return false;
        }
      }
      return true;
    } finally {
      wait.end();
    }
  }

  /// An interrupt does not end this wait.
  public static void await(Steps steps, Need need) {
    if (steps.has(need)) {
      return;
    }
    AtomicBoolean isOver = unparkWhen(steps, need);
    boolean interrupted = false;
    while (!isOver.get()) {
      LockSupport.park(steps);
      interrupted |= Thread.interrupted();
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /// {@return whether the condition has been true} The waiting thread must not check the condition
  /// again: a confirmation can make it false at any time, and no second call would follow.
  public static AtomicBoolean unparkWhen(Steps steps, Need need) {
    Dispatcher.aboutToBlock();
    Thread waiter = Thread.currentThread();
    AtomicBoolean isOver = new AtomicBoolean();
    steps.await(
        need,
        () -> {
          isOver.set(true);
          LockSupport.unpark(waiter);
        });
    return isOver;
  }
}
