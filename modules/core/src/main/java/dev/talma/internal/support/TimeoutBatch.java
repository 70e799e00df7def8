package dev.talma.internal.support;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/// The timeouts of the asks that have begun within 100 ms. Most asks end long before their timeout. So
/// a long timeout costs one compare-and-set at first, and gets a timer only if its ask outlasts its batch.
///
/// Two such timeouts that are microseconds apart can fire in either order. So the timers of actors do
/// not use this class. If the heap is full when a batch closes, its timeouts wait for free memory.
///
/// *Threading*: any thread.
public final class TimeoutBatch implements Runnable {
  private static final Duration LIFE = Duration.ofMillis(100);
  private static final long SHORTEST_NANOS = 5 * LIFE.toNanos();
  private static final Timeout CLOSED = new Timeout(0, () -> {});

  private static volatile @Nullable TimeoutBatch current;

  private final AtomicReference<@Nullable Timeout> newest = new AtomicReference<>();

  /// The timeouts that [#run()] has not looked at yet. It continues here after an `OutOfMemoryError`.
  private @Nullable Timeout rest;

  private TimeoutBatch() {}

  /// Runs a task at a deadline of a time source, unless it is cancelled before.
  ///
  /// @param nanos about how far away the deadline is
  public static Cancellable schedule(TimeSource time, long deadline, long nanos, Runnable task) {
    Cancellable joined = tryJoin(time, deadline, nanos, task);
    return joined != null ? joined : time.schedule(Duration.ofNanos(nanos), task);
  }

  /// As [#schedule], but returns null if the timeout is too short for a batch, or has another clock.
  static @Nullable Cancellable tryJoin(TimeSource time, long deadline, long nanos, Runnable task) {
    if (time != RuntimeTimers.SHARED || nanos < SHORTEST_NANOS) {
      return null;
    }
    var timeout = new Timeout(deadline, task);
    for (TimeoutBatch batch = current; batch == null || !batch.add(timeout); ) {
      batch = new TimeoutBatch();
      Cancellable _ = time.schedule(LIFE, batch); // first, so that no batch is without its timer
      current = batch;
    }
    return timeout;
  }

  private boolean add(Timeout timeout) {
    for (Timeout seen = newest.get(); seen != CLOSED; seen = newest.get()) {
      timeout.older = seen;
      if (newest.compareAndSet(seen, timeout)) {
        return true;
      }
    }
    return false;
  }

  /// Closes this batch, and gives each open timeout a timer.
  @Override
  public void run() {
    if (newest.get() != CLOSED) {
      rest = newest.getAndSet(CLOSED);
    }
    for (Timeout each = rest; each != null; each = rest) {
      each.setTimerIfOpen();
      rest = each.older;
      each.older = null;
    }
  }

  private static final class Timeout implements Cancellable {
    private final long deadline;
    private volatile @Nullable Runnable task;
    private volatile @Nullable Cancellable timer;
    private @Nullable Timeout older;

    Timeout(long deadline, Runnable task) {
      this.deadline = deadline;
      this.task = task;
    }

    void setTimerIfOpen() {
      Runnable open = task;
      if (open != null) {
        long left = Math.max(0, deadline - System.nanoTime());
        timer = RuntimeTimers.SHARED.schedule(Duration.ofNanos(left), open);
        if (task == null) {
          cancel();
        }
      }
    }

    @Override
    public void cancel() {
      task = null;
      Cancellable set = timer;
      if (set != null) {
        set.cancel();
      }
    }
  }
}
