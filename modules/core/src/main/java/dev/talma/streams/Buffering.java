package dev.talma.streams;

import java.util.Optional;
import java.util.function.LongFunction;

/// How many events wait for a slow subscriber, and what happens to further events.
///
/// @param capacity how many events may wait
/// @param drops whether a full buffer drops its oldest event; otherwise, the stream fails
/// @param gap makes the event that tells the subscriber how many events were dropped
/// @param <E> the type of the events
record Buffering<E>(int capacity, boolean drops, Optional<LongFunction<? extends E>> gap) {
  static <E> Buffering<E> standard() {
    return new Buffering<>(1_000, false, Optional.empty());
  }
}
