package dev.talma.streams;

import dev.talma.TalmaException;

/// A subscriber of an [ActorStream] was too slow: too many events waited for it. The stream has
/// ended. To lose events instead, use
/// [ActorStream#droppingOldest(java.util.function.LongFunction)].
public final class SlowSubscriberException extends TalmaException {
  private static final long serialVersionUID = 1L;

  /// Called by the stream.
  ///
  /// @param message what happened
  public SlowSubscriberException(String message) {
    super(message);
  }
}
