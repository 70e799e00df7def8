package dev.talma.cluster.internal.link;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

/// Runs tasks one after the other, on a thread that exists only while there is something to do.
///
/// *Threading*: every thread may call every method.
public class SerialExecutor {
  private final Thread.Builder threads;
  private final Queue<Runnable> tasks = new ConcurrentLinkedQueue<>();
  private final AtomicInteger count = new AtomicInteger();

  /// @param threads creates the threads
  public SerialExecutor(Thread.Builder threads) {
    this.threads = threads;
  }

  /// Adds a task, which runs after all earlier tasks.
  public final void add(Runnable task) {
    tasks.add(task);
    if (count.getAndIncrement() == 0) {
      var _ = threads.start(this::run);
    }
  }

  /// Runs all tasks.
  void run() {
    do {
      guarded(tasks.remove()).run();
    } while (count.decrementAndGet() > 0);
  }

  /// {@return a task that logs its exception, so that later tasks run nevertheless}
  public static Runnable guarded(Runnable task) {
    return () -> {
      try {
        task.run();
      } catch (RuntimeException | Error e) {
        NodeLog.notDone("a task of " + Thread.currentThread().getName(), e);
      }
    };
  }
}
