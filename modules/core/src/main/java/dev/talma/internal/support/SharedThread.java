package dev.talma.internal.support;

/// A platform thread that all systems of this class loader share, for example for timers.
///
/// A shared thread runs no code of users and writes no log lines (see [SafeLog]). User code and log
/// writers may block, and then every system would wait. A shared thread inherits no thread-locals
/// and no class loader from the thread that creates it.
public final class SharedThread extends Thread {
  /// Creates a daemon thread, which is not started yet.
  public SharedThread(String name, Runnable task) {
    super(null, task, name, 0, false);
    setDaemon(true);
    setPriority(NORM_PRIORITY);
    setUncaughtExceptionHandler(SafeLog::fatal);
  }

  /// {@return whether the current thread is a shared thread}
  public static boolean isCurrent() {
    return Thread.currentThread() instanceof SharedThread;
  }
}
