package dev.talma.internal.support;

import dev.talma.Cancellable;
import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/// The machine's clock and timers, for the runtime. One [SharedThread] runs the tasks of all
/// systems, so each task must be quick: it puts an envelope into a mailbox, or wakes a thread.
///
/// A task that throws an `OutOfMemoryError` runs again after 10 ms. So a task must allocate all its
/// objects before it changes anything.
public final class RuntimeTimers implements TimeSource {
  /// The only instance.
  public static final RuntimeTimers SHARED = new RuntimeTimers();

  private static final long AGAIN_NANOS = 10_000_000;
  private static final long KEEP_ALIVE_MILLIS = 100;

  private final ScheduledThreadPoolExecutor timers =
      new ScheduledThreadPoolExecutor(1, task -> new SharedThread("talma-timers", task));

  private RuntimeTimers() {
    timers.setRemoveOnCancelPolicy(true);
    timers.setKeepAliveTime(KEEP_ALIVE_MILLIS, TimeUnit.MILLISECONDS);
    timers.allowCoreThreadTimeOut(true);
  }

  /// Called before the first system begins. After this call, the thread does not end, even while no
  /// task is scheduled.
  public void open() {
    // The JDK repeats the wake-up of a virtual thread in a full heap, but first checks the error
    // against this class. If there is no memory to load it then, that thread never runs again.
    Class<?> _ = RejectedExecutionException.class;
    timers.allowCoreThreadTimeOut(false);
    revive();
  }

  /// Called after the last system has ended. After this call, the thread ends when no task is
  /// scheduled any more.
  public void close() {
    timers.allowCoreThreadTimeOut(true);
  }

  /// Starts the thread again if an error has ended it.
  void revive() {
    boolean _ = timers.prestartCoreThread();
  }

  @Override
  public long nanoTime() {
    return System.nanoTime();
  }

  @Override
  public Cancellable schedule(Duration delay, Runnable task) {
    StackReserve.require(); // a stack overflow could leave the queue locked
    Alarm alarm = new Alarm(task);
    ScheduledFuture<?> future =
        timers.scheduleWithFixedDelay(alarm, Nanos.of(delay), AGAIN_NANOS, TimeUnit.NANOSECONDS);
    alarm.future = future;
    if (alarm.over) {
      future.cancel(false);
    }
    return alarm;
  }

  /// Runs a task, and repeats it until it ends without an `OutOfMemoryError`. The repetition
  /// allocates nothing.
  private static final class Alarm implements Runnable, Cancellable {
    private final Runnable task;
    private volatile boolean over;
    private volatile @Nullable ScheduledFuture<?> future;

    Alarm(Runnable task) {
      this.task = task;
    }

    @Override
    public void run() {
      if (!over) {
        try {
          task.run();
        } catch (OutOfMemoryError noMemory) {
          return;
        } catch (Throwable failure) {
          SafeLog.survived(Thread.currentThread(), failure);
        }
      }
      cancel();
    }

    @Override
    public void cancel() {
      StackReserve.require();
      over = true;
      ScheduledFuture<?> set = future;
      if (set != null) {
        set.cancel(false);
      }
    }
  }
}
