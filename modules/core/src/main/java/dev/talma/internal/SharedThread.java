package dev.talma.internal;

/// A platform thread that all systems of this class loader share, for example for timers.
///
/// A shared thread runs no code of users and writes no log lines (see [LogQueue]). User code and
/// log writers may block, and then every system would wait. A shared thread inherits no
/// thread-locals and no class loader from the thread that creates it.
final class SharedThread extends Thread {
  SharedThread(String name, Runnable task) {
    super(null, task, name, 0, false);
    setDaemon(true);
    setPriority(NORM_PRIORITY);
    setUncaughtExceptionHandler(Log::fatal);
  }

  /// {@return whether the current thread is a shared thread}
  static boolean isCurrent() {
    return Thread.currentThread() instanceof SharedThread;
  }
}
