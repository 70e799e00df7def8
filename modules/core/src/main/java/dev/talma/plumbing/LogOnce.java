package dev.talma.plumbing;

import java.util.ArrayDeque;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Lets only the first event of each topic be logged. The owner of this object decides what "once"
/// means: once in a JVM, in a system, or for a type. For a line that comes again after a time, use
/// [LogThrottle].
///
/// The newest 1,000 topics are remembered. An older topic is logged again.
///
/// *Threading*: any thread. A known topic needs no lock.
public final class LogOnce {
  private static final int MAX_TOPICS = 1_000;

  private final Set<Object> known = ConcurrentHashMap.newKeySet();

  /// The lock of this object guards the queue, and the changes of [#known].
  private final Queue<Object> oldestFirst = new ArrayDeque<>(1);

  /// Makes an object that knows no topic.
  public LogOnce() {}

  /// As [#isFirst(Object)], for an owner with only one topic.
  public boolean isFirst() {
    return isFirst(this);
  }

  /// Records an event, and returns whether the caller must log it.
  ///
  /// @param topic equal for events of the same kind
  public boolean isFirst(Object topic) {
    return !has(topic) && add(topic);
  }

  /// {@return whether a topic was logged} Records nothing, so that a caller can skip a costly check.
  public boolean has(Object topic) {
    return known.contains(topic);
  }

  private synchronized boolean add(Object topic) {
    if (!known.add(topic)) {
      return false;
    }
    oldestFirst.add(topic);
    if (oldestFirst.size() > MAX_TOPICS) {
      known.remove(oldestFirst.remove());
    }
    return true;
  }
}
