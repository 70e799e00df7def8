package dev.talma.schedules.control;

import java.time.Instant;
import java.util.PriorityQueue;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;

/// The time of the controlled threads, in nanoseconds, and their timers.
final class VirtualClock {
  static final long MILLISECOND = 1_000_000;
  static final long SECOND = 1_000 * MILLISECOND;

  /// Later than each timer, and small enough for sums.
  static final long NEVER = Long.MAX_VALUE / 2;

  private static final long EPOCH = Instant.parse("2030-01-01T00:00:00Z").getEpochSecond() * SECOND;

  private final PriorityQueue<Timer> timers = new PriorityQueue<>();
  private long now;
  private long timersSet;

  private final class Timer extends FutureTask<Boolean> implements Comparable<Timer> {
    final long due;
    final long number = timersSet++;

    Timer(long due, Runnable task) {
      super(task, true);
      this.due = due;
    }

    @Override
    public int compareTo(Timer other) {
      return due != other.due ? Long.compare(due, other.due) : Long.compare(number, other.number);
    }

    @Override
    protected void done() {
      timers.remove(this);
    }
  }

  long now() {
    return now;
  }

  long epochNanos() {
    return EPOCH + now;
  }

  void advance(long nanos) {
    now += nanos;
  }

  /// Lets each schedule begin at a full second. The clock never goes back, because static fields of
  /// the library keep times.
  void advanceToNextSecond() {
    now += SECOND - now % SECOND;
  }

  /// {@return the time after a delay, which may be too long for a sum}
  long after(long delay) {
    return now + Math.min(delay, NEVER / 2);
  }

  /// Sets a timer, whose task runs on the carrier itself.
  Future<?> schedule(Runnable task, long delay) {
    var timer = new Timer(after(delay), task);
    timers.add(timer);
    return timer;
  }

  long nextDue() {
    Timer next = timers.peek();
    return next == null ? NEVER : next.due;
  }

  void runDueTimers() {
    while (nextDue() <= now) {
      timers.remove().run();
    }
  }
}
