package dev.talma.internal;

import dev.talma.internal.dispatch.Worker;
import org.jspecify.annotations.Nullable;

/// Tells which actor the current thread runs. A thread of the runtime has its [Worker] or its
/// [LoopCell] as its uncaught-exception handler, so the look-up is one field access. Unlike a
/// thread-local, the handler needs no map for each thread, and threads that an actor starts do not
/// inherit it.
public final class ActorThreadLookup {
  private ActorThreadLookup() {}

  /// {@return the actor that runs on the current thread; null if there is none}
  public static @Nullable ActorCell<?> currentCell() {
    Thread.UncaughtExceptionHandler handler = Thread.currentThread().getUncaughtExceptionHandler();
    if (handler instanceof Worker worker) {
      return (HandlerCell<?>) worker.current();
    }
    return handler instanceof LoopCell<?> loop ? loop : null;
  }
}
