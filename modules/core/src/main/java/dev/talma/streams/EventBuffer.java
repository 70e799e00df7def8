package dev.talma.streams;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.Supplier;

/// The events that wait for one subscriber, with each gap at its place between them.
///
/// *Threading*: the lock of the [Delivery] guards this object.
///
/// @param <E> the type of the events
final class EventBuffer<E> {
  private final BufferPolicy<E> policy;

  /// Events and gaps. No two gaps are neighbours, so the capacity limits the gaps, too.
  private final Deque<Object> entries = new ArrayDeque<>();

  private int events;

  /// How many events may wait now, see [#expect].
  private int limit;

  private record Gap(long lost) {}

  EventBuffer(BufferPolicy<E> policy) {
    this.policy = policy;
    this.limit = policy.capacity();
  }

  /// Makes room for events that have piled up while the follower could not run. The follower passes
  /// them on faster than even a quick subscriber reads, which would fail the stream.
  ///
  /// For example, 1,800 events are more than a [burst][BufferPolicy#burst()]. So a buffer of 1,000
  /// also gets the room of the mailbox, and holds 2,000 events until the subscriber has caught up.
  ///
  /// @param backlog how many events the follower has, including the one that it adds next
  void expect(int backlog) {
    if (backlog == 1 && events == 0) {
      limit = policy.capacity();
    } else if (backlog > policy.burst() && !policy.drops()) {
      limit = policy.mailboxCapacity();
    }
  }

  /// Adds an event. {@return false if the stream has to fail instead}
  boolean add(E event) {
    if (events >= limit) {
      if (!policy.drops()) {
        return false;
      }
      dropOldest();
    }
    entries.addLast(event);
    events++;
    return true;
  }

  /// Notes that events are missing after those that wait. {@return false if the stream has to fail
  /// instead}
  boolean addGap(long lost) {
    if (policy.gap().isPresent()) {
      long earlier = entries.peekLast() instanceof Gap ? ((Gap) entries.removeLast()).lost : 0;
      entries.addLast(new Gap(earlier + lost));
    }
    return policy.drops();
  }

  private void dropOldest() {
    long before = removeLeadingGap();
    entries.removeFirst();
    events--;
    long after = removeLeadingGap();
    if (policy.gap().isPresent()) {
      entries.addFirst(new Gap(before + 1 + after));
    }
  }

  private long removeLeadingGap() {
    return entries.peekFirst() instanceof Gap ? ((Gap) entries.removeFirst()).lost : 0;
  }

  /// Removes the first event or gap. {@return what makes the event for the subscriber} For a gap,
  /// that is code of the program, which must run without the lock.
  @SuppressWarnings("unchecked") // all other entries are events
  Supplier<E> take() {
    Object first = entries.removeFirst();
    if (first instanceof Gap(long lost)) {
      return () -> policy.gap().orElseThrow().apply(lost);
    }
    events--;
    return () -> (E) first;
  }

  boolean isEmpty() {
    return entries.isEmpty();
  }

  void clear() {
    entries.clear();
    events = 0;
  }
}
