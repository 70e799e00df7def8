package dev.talma.plumbing;

import java.util.OptionalLong;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;

/// Counts the tasks of background threads, so that a test can wait for their end.
///
/// *Threading*: any thread.
public final class WorkCounter {
  private final AtomicLong begun = new AtomicLong();
  private final AtomicLong ended = new AtomicLong();

  /// Creates a counter without tasks.
  public WorkCounter() {}

  /// Hands a task to an executor, and counts it as open until it has run.
  ///
  /// @param executor runs the task, or throws
  /// @param task the task
  public void execute(Executor executor, Runnable task) {
    begun.incrementAndGet();
    try {
      executor.execute(() -> {
        try {
          task.run();
        } finally {
          ended.incrementAndGet();
        }
      });
    } catch (RuntimeException | Error notStarted) {
      ended.incrementAndGet();
      throw notStarted;
    }
  }

  /// {@return the number of tasks so far; empty while a task is open} Two equal values show that no
  /// task has run in between.
  public OptionalLong idleStamp() {
    long count = ended.get();
    return count == begun.get() ? OptionalLong.of(count) : OptionalLong.empty();
  }
}
