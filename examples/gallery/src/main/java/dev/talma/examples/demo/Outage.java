package dev.talma.examples.demo;

import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// The outage after the kill of a node: how long it takes until each counter of this node answers
/// from another node. Any thread may use this object.
final class Outage {
  private final String node;
  private final Set<Integer> counters;
  private final long start = System.nanoTime();
  private final Map<Integer, Duration> recovered = new ConcurrentHashMap<>();

  /// @param node the killed node
  /// @param counters the counters that were on the killed node
  Outage(String node, Set<Integer> counters) {
    this.node = node;
    this.counters = Set.copyOf(counters);
  }

  Set<Integer> counters() {
    return counters;
  }

  /// Called when a counter has answered. An answer that still came from the killed node has no
  /// effect.
  void answered(int counter, String by) {
    if (counters.contains(counter) && !by.equals(node)) {
      var _ = recovered.putIfAbsent(counter, Duration.ofNanos(System.nanoTime() - start));
    }
  }

  /// {@return how many counters have answered again}
  int recovered() {
    return recovered.size();
  }

  boolean isOver() {
    return recovered.size() == counters.size();
  }

  /// {@return the time until the last counter has answered again}
  Duration longest() {
    return recovered.values().stream().max(Duration::compareTo).orElse(Duration.ZERO);
  }
}
