package dev.talma.streams;

import java.util.Optional;
import java.util.function.LongFunction;

/// How many events wait for a slow subscriber, and what happens to further events.
///
/// @param capacity how many events may wait
/// @param drops whether a full buffer drops its oldest event; otherwise, the stream fails
/// @param gap makes the event that tells the subscriber how many events were dropped
/// @param <E> the type of the events
record BufferPolicy<E>(int capacity, boolean drops, Optional<LongFunction<? extends E>> gap) {
  private static final int MIN_BURST = 1_000;

  static <E> BufferPolicy<E> standard() {
    return new BufferPolicy<>(1_000, false, Optional.empty());
  }

  /// {@return how many events may wait for the [Follower] without using the room of the buffer}
  int burst() {
    return Math.max(capacity, MIN_BURST);
  }

  /// {@return how many events the mailbox of the [Follower] holds} A follower that cannot run does
  /// not fill the buffer, so its mailbox has the room of the buffer, too.
  int mailboxCapacity() {
    return (int) Math.min(Integer.MAX_VALUE, (long) burst() + capacity);
  }
}
