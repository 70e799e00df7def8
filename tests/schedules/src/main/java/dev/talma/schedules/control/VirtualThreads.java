package dev.talma.schedules.control;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/// Makes virtual threads that the JDK submits to an executor of our own. The threads that they start
/// inherit this executor. The JDK has no public API for that.
final class VirtualThreads {
  private final Executor executor;
  private final Constructor<?> builder;
  private @Nullable Field capturedThread;

  VirtualThreads(Executor executor) {
    this.executor = executor;
    try {
      builder =
          Class.forName("java.lang.ThreadBuilders$VirtualThreadBuilder")
              .getDeclaredConstructor(Executor.class);
      builder.setAccessible(true);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("This JDK has no virtual threads with their own scheduler", e);
    }
  }

  Thread unstarted(String name, Runnable task) {
    try {
      return ((Thread.Builder) builder.newInstance(executor))
          .name(name)
          .inheritInheritableThreadLocals(false)
          .unstarted(task);
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("Cannot make a virtual thread", e);
    }
  }

  /// {@return the thread of a submitted task} The task is a lambda that captures only its thread.
  Thread threadOf(Runnable continuation) {
    if (capturedThread == null) {
      capturedThread = continuation.getClass().getDeclaredFields()[0];
      capturedThread.setAccessible(true);
    }
    try {
      return (Thread) capturedThread.get(continuation);
    } catch (IllegalAccessException e) {
      throw new LinkageError("Cannot find the thread of a task", e);
    }
  }
}
