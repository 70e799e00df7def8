package dev.talma.internal.dispatch;

/// An event-driven actor as the [Dispatcher] sees it.
public interface Task extends RetryQueue.Retry {
  /// Runs the actor on the thread of a worker, for a limited number of messages.
  ///
  /// @return whether the worker has to put the actor into a queue again. If the result is false,
  ///   the worker must not touch the actor any more, because another worker may already run it
  boolean activate(Worker worker);

  @Override
  default void beginAgain() {
    Dispatcher.SHARED.submit(this);
  }
}
