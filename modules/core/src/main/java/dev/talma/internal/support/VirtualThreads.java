package dev.talma.internal.support;

import org.jspecify.annotations.Nullable;

/// Virtual threads that inherit nothing from the thread that creates them.
public final class VirtualThreads {
  private VirtualThreads() {}

  /// {@return a new thread for code of users, not started}
  ///
  /// @param loader the context class loader of the thread
  public static Thread virtual(String name, @Nullable ClassLoader loader, Runnable task) {
    Thread thread =
        Thread.ofVirtual().name(name).inheritInheritableThreadLocals(false).unstarted(task);
    useLoader(thread, loader);
    return thread;
  }

  /// Sets the context class loader of a thread if the thread has a different one. The check is
  /// cheaper than setting the loader.
  public static void useLoader(Thread thread, @Nullable ClassLoader loader) {
    if (thread.getContextClassLoader() != loader) {
      thread.setContextClassLoader(loader);
    }
  }

  /// Passes an error that a thread of the runtime has not caught to the program's default handler.
  /// Logs the error if there is no such handler.
  public static void uncaught(Thread thread, Throwable failure) {
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    if (handler != null) {
      handler.uncaughtException(thread, failure);
    } else {
      SafeLog.fatal(thread, failure);
    }
  }
}
