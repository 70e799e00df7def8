package dev.talma.internal;

import org.jspecify.annotations.Nullable;

/// Tells which actor the current thread runs. A thread of the runtime has its runner as its
/// uncaught-exception handler, so the look-up is one field access. Unlike a thread-local, the
/// handler needs no map for each thread, and threads that an actor starts do not inherit it.
interface Runner extends Thread.UncaughtExceptionHandler {

  /// {@return the actor that runs on this thread now; null if there is none}
  @Nullable ActorCell<?> current();

  /// Called before the runtime blocks the current thread.
  default void aboutToBlock() {}

  @Override
  default void uncaughtException(Thread thread, Throwable failure) {
    Thread.UncaughtExceptionHandler handler = Thread.getDefaultUncaughtExceptionHandler();
    if (handler != null) {
      handler.uncaughtException(thread, failure);
    } else {
      Log.fatal(thread, failure);
    }
  }

  /// {@return the actor that runs on the current thread; null if there is none}
  static @Nullable ActorCell<?> currentCell() {
    return Thread.currentThread().getUncaughtExceptionHandler() instanceof Runner runner
        ? runner.current()
        : null;
  }
}
