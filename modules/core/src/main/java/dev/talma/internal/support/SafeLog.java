package dev.talma.internal.support;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Writes log lines so that a broken or slow log harms no thread of the runtime.
public final class SafeLog {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  private SafeLog() {}

  /// Writes a log line. The thread of an actor or a sender writes the line at once, with its own
  /// logging context. A [SharedThread] must not wait for the log, so it passes the line to the
  /// [LogQueue].
  public static void say(Runnable line) {
    if (SharedThread.isCurrent()) {
      LogQueue.add(() -> sayNow(line));
    } else {
      sayNow(line);
    }
  }

  /// Writes a log line and catches every exception. The logging library and the `toString` of a
  /// user's object may throw any exception, and an actor has to end even if the log fails.
  private static void sayNow(Runnable line) {
    try {
      line.run();
    } catch (Throwable failure) {
      lost(failure);
    }
  }

  private static void lost(Throwable failure) {
    try {
      LOG.error("A line of the log was lost: {}", failure.getClass().getName());
    } catch (Throwable again) { // the log does not work at all
      Thread.onSpinWait();
    }
  }

  static void dropped(long lines) {
    sayNow(() -> LOG.warn("{} lines of the log were dropped, because the log was too slow", lines));
  }

  /// Logs an error after which a thread of the runtime continues.
  public static void survived(Thread thread, Throwable failure) {
    say(() -> LOG.error("Thread {} goes on after an error", thread, failure));
  }

  static void fatal(Thread thread, Throwable failure) {
    say(() -> LOG.error("An error was not caught on thread {}", thread, failure));
  }
}
