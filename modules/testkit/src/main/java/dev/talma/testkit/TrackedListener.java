package dev.talma.testkit;

import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.observation.Counters;
import dev.talma.observation.SystemEvent;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// An event listener that knows whether it has handled all events so far.
///
/// The system calls each listener on a separate thread. So all actors may be idle before a listener
/// has handled the last event. This class compares the number of handled events with the system's
/// counters.
///
/// The number of handled events may never reach the counter, because a listener does not get some
/// of the events that it causes itself. So a listener also counts as up to date after one second
/// without an event.
final class TrackedListener<E extends SystemEvent> {
  /// The length of the event queue that the system keeps for each listener. If the queue is full,
  /// the system drops further events for this listener.
  static final long MAX_EVENTS = 100_000;

  private static final long IDLE_NANOS = 1_000_000_000;

  private final ActorSystem system;
  private final Class<E> type;
  private final AtomicLong delivered = new AtomicLong();

  /// Whether the listener's function runs now.
  private volatile boolean busy;

  /// The time when the listener's function last returned, in nanoseconds.
  private volatile long idleSince = System.nanoTime();

  /// The number of published events at the last call of [#isUpToDate()]; guarded by `this`.
  private long known;

  /// The time since which `known` has not changed, in nanoseconds; guarded by `this`.
  private long knownSince;

  private final Cancellable subscription;
  private final long before;

  TrackedListener(ActorSystem system, Class<E> type, Consumer<? super E> listener) {
    Objects.requireNonNull(listener, "listener");
    this.system = system;
    this.type = type;
    this.subscription = system.onEvent(type, event -> tell(event, listener));
    this.before = published();
  }

  private void tell(E event, Consumer<? super E> listener) {
    busy = true;
    try {
      listener.accept(event);
    } finally {
      idleSince = System.nanoTime();
      busy = false;
      delivered.incrementAndGet();
    }
  }

  /// {@return the number of events that the listener has handled}
  long delivered() {
    return delivered.get();
  }

  void end() {
    subscription.cancel();
  }

  /// {@return whether the listener has handled all events since its start} If an event is published
  /// while this listener starts, the result can be true although one event is not yet handled.
  synchronized boolean isUpToDate() {
    long published = published();
    if (delivered.get() >= Math.min(published - before, MAX_EVENTS)) {
      return true;
    }
    long now = System.nanoTime();
    if (published != known) {
      known = published;
      knownSince = now;
    }
    return !busy && now - knownSince > IDLE_NANOS && now - idleSince > IDLE_NANOS;
  }

  /// {@return the number of events of this type, from the system's counters}
  private long published() {
    Counters counters = system.counters();
    return Stream.of(
            Map.entry(SystemEvent.Started.class, counters.started()),
            Map.entry(SystemEvent.Stopped.class, counters.started() - counters.live()),
            Map.entry(SystemEvent.Crashed.class, counters.crashes()),
            Map.entry(SystemEvent.Restarting.class, counters.restarts()),
            Map.entry(SystemEvent.DeadLettered.class, counters.deadLettersTotal()))
        .filter(counted -> type.isAssignableFrom(counted.getKey()))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }
}
