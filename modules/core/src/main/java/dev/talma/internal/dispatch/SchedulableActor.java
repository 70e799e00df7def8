package dev.talma.internal.dispatch;

/// A handler actor as the [Dispatcher] sees it.
public interface SchedulableActor extends OutOfMemoryRetryQueue.Retry {
  /// Runs the actor on the thread of a worker, for a limited number of messages.
  ///
  /// @return whether the worker has to put the actor into a queue again. If the result is false,
  ///   the worker must not touch the actor any more, because another worker may already run it
  boolean activate(Worker worker);

  /// {@return the score that [BusySenderDetector] has given the actor} It is only a hint, so a race
  /// does no harm.
  default int busySenderScore() {
    return 0;
  }

  /// Sets the score, which fits into a byte.
  default void busySenderScore(int score) {}

  @Override
  default void beginAgain() {
    Dispatcher.SHARED.submit(this);
  }
}
