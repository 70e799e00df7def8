package dev.talma.internal.support;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/// The clock of background work: it follows real time or the system's clock, whichever is faster.
///
/// For example, the inbox is polled every 50 ms. A test that never moves its clock gets the next poll
/// after 50 ms of real time. A test that moves its clock by a second gets the poll at once.
///
/// *Threading*: any thread.
public final class BackgroundWorkClock {
  private final TimeSource time;
  private final @Nullable ClassLoader loader = Thread.currentThread().getContextClassLoader();

  // The lock of this object guards these fields.
  private boolean hasReading;
  private long lastReal;
  private long lastOfSystem;
  private long nanos;

  /// @param time the clock of the system
  public BackgroundWorkClock(TimeSource time) {
    this.time = time;
  }

  /// {@return the nanoseconds since a fixed moment} Compare only values of the same object.
  public long nanoTime() {
    long real = System.nanoTime();
    return time == RuntimeTimers.SHARED ? real : advance(real, time.nanoTime());
  }

  /// The readings of two threads can arrive out of order, so a negative difference counts as zero.
  private synchronized long advance(long real, long ofSystem) {
    if (!hasReading) {
      hasReading = true;
      lastReal = real;
      lastOfSystem = ofSystem;
      nanos = real;
    }
    long realIncrement = Math.max(0, real - lastReal);
    long systemIncrement = Math.max(0, ofSystem - lastOfSystem);
    lastReal += realIncrement;
    lastOfSystem += systemIncrement;
    nanos += Math.max(realIncrement, systemIncrement);
    return nanos;
  }

  /// Runs a task once after a delay, in a virtual thread of its own.
  public void schedule(Duration delay, Runnable task) {
    var alarm = new Alarm(task);
    Runnable start = () -> VirtualThreads.virtual("talma-ticker", loader, alarm).start();
    alarm.ofSystem = time.whenAdvanced(delay, start);
    alarm.real = RuntimeTimers.SHARED.schedule(delay, start);
  }

  /// A task with two timers, of which the first one wins.
  private static final class Alarm implements Runnable {
    private final Runnable task;
    private final AtomicBoolean hasRun = new AtomicBoolean();
    volatile Cancellable ofSystem = () -> {};
    volatile Cancellable real = () -> {};

    Alarm(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (!hasRun.getAndSet(true)) {
        task.run();
        ofSystem.cancel();
        real.cancel();
      }
    }
  }

  /// As [LockSupport#parkNanos(long)], so the method may return early.
  public void park(long delayNanos) {
    Thread waiter = Thread.currentThread();
    Cancellable early =
        time.whenAdvanced(Duration.ofNanos(delayNanos), () -> LockSupport.unpark(waiter));
    LockSupport.parkNanos(delayNanos);
    early.cancel();
  }
}
