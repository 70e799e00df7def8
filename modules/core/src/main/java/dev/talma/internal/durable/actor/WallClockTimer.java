package dev.talma.internal.durable.actor;

import dev.talma.Cancellable;
import dev.talma.internal.support.GuardedBy;
import dev.talma.internal.support.Nanos;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/// Delivers the message of a reminder once, when the time of day has reached it. That time can
/// jump, while a timer only counts its delay.
///
/// *Threading*: any thread.
final class WallClockTimer {
  final DueReminder work;
  private final DurableActorDependencies actor;
  private final ReminderProblems problems;
  private final TimeSource time;

  @GuardedBy("this")
  private @Nullable Cancellable timer;

  @GuardedBy("this")
  private @Nullable Cancellable afterJump;

  @GuardedBy("this")
  private boolean isOver;

  WallClockTimer(DueReminder work, DurableActorDependencies actor, ReminderProblems problems) {
    this.work = work;
    this.actor = actor;
    this.problems = problems;
    this.time = actor.time();
  }

  /// Delivers the message if it is due. Otherwise, sets the timer anew.
  void check() {
    boolean isDue;
    synchronized (this) {
      if (isOver) {
        return;
      }
      isDue = !setTimer();
    }
    if (isDue) {
      actor.host().deliver(work);
    } else {
      problems.look(actor.id(), this);
    }
  }

  /// {@return false if the message is due} The timer then is over.
  @GuardedBy("this")
  private boolean setTimer() {
    cancel();
    long begin = time.nanoTime(); // first, so that a move of the clock makes the timer early
    Duration delay = Duration.between(time.now(), work.entry.time());
    if (delay.isPositive()) {
      isOver = false;
      timer = time.scheduleAt(begin + Nanos.of(delay), this::check);
      // A virtual clock that has passed this time meanwhile would run the timer only at its next
      // move.
      if (time.now().isBefore(work.entry.time())) {
        return true;
      }
      cancel();
    }
    return false;
  }

  /// As [#check()], but the first timer stays: if a test moves its clock during this call, the new
  /// timer is too late.
  void followClock() {
    synchronized (this) {
      Duration delay = Duration.between(time.now(), work.entry.time());
      if (!isOver && delay.isPositive()) {
        cancel(afterJump);
        afterJump = time.schedule(delay, this::check);
        return;
      }
    }
    check();
  }

  /// Delivers the message before its time, unless it was delivered.
  void ring() {
    synchronized (this) {
      if (isOver) {
        return;
      }
      cancel();
    }
    actor.host().deliver(work);
  }

  synchronized boolean isOver() {
    return isOver;
  }

  synchronized void cancel() {
    isOver = true;
    cancel(timer);
    cancel(afterJump);
  }

  private static void cancel(@Nullable Cancellable timer) {
    if (timer != null) {
      timer.cancel();
    }
  }
}
