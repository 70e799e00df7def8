package dev.talma.internal.support;

import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/// Writes the log lines of the [SharedThread]s on a separate thread. So a log that hangs does not
/// delay timers. The thread ends after 500 ms without a line.
///
/// At most 1,000 lines wait. Further lines are dropped, and a log line says how many.
final class LogQueue {
  private static final int CAPACITY = 1_000;
  private static final long KEEP_ALIVE_MILLIS = 500;
  private static final AtomicLong DROPPED = new AtomicLong();
  private static final ThreadPoolExecutor WRITER =
      new ThreadPoolExecutor(
          1,
          1,
          KEEP_ALIVE_MILLIS,
          TimeUnit.MILLISECONDS,
          new ArrayBlockingQueue<>(CAPACITY),
          task -> new SharedThread("talma-log", task),
          (line, writer) -> DROPPED.incrementAndGet());

  static {
    WRITER.allowCoreThreadTimeOut(true);
  }

  private LogQueue() {}

  /// Queues a line. Never waits and never throws.
  static void add(Runnable line) {
    try {
      WRITER.execute(() -> {
        long dropped = DROPPED.getAndSet(0);
        if (dropped > 0) {
          SafeLog.dropped(dropped);
        }
        line.run();
      });
    } catch (Throwable noMemory) {
      DROPPED.incrementAndGet();
    }
  }
}
