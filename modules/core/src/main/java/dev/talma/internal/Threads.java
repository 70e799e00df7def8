package dev.talma.internal;

import org.jspecify.annotations.Nullable;

/// Virtual threads that inherit nothing from the thread that creates them.
final class Threads {
  private Threads() {}

  /// {@return a new thread for code of users, not started}
  ///
  /// @param loader the context class loader of the thread
  static Thread virtual(String name, @Nullable ClassLoader loader, Runnable task) {
    Thread thread =
        Thread.ofVirtual().name(name).inheritInheritableThreadLocals(false).unstarted(task);
    useLoader(thread, loader);
    return thread;
  }

  /// Sets the context class loader of a thread if the thread has a different one. The check is
  /// cheaper than setting the loader.
  static void useLoader(Thread thread, @Nullable ClassLoader loader) {
    if (thread.getContextClassLoader() != loader) {
      thread.setContextClassLoader(loader);
    }
  }
}
