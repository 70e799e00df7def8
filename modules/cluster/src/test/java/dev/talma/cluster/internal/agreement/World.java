package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/// The time and the network of a [Simulation]. All depends only on the seed.
final class World {
  static final long MILLI = 1_000_000;

  /// The place of the database, for links that break.
  static final int DATABASE = -1;

  /// Whether the trace of a failed run contains all messages.
  private static final boolean TRACED = Boolean.getBoolean("talma.trace");

  final Random random;

  /// The last run of a node at each place. A place has a fixed address.
  final Map<Integer, SimulatedNode> nodes = new TreeMap<>();

  final Set<List<Integer>> broken = new HashSet<>();

  /// The percentage of lost messages.
  int loss;

  /// The greatest delay of a message, in milliseconds.
  int delay = 2;

  /// What each message takes besides its random delay, in milliseconds.
  int latency;

  long now;
  private final StringBuilder trace = new StringBuilder();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          (a, b) -> a.at == b.at ? Long.compare(a.order, b.order) : Long.compare(a.at, b.at));
  private final Map<List<Integer>, Long> lastArrivals = new HashMap<>();
  private long orders;

  private record Event(long at, long order, Runnable action) {}

  World(long seed) {
    random = new Random(seed);
  }

  void log(String what) {
    trace.append('\n').append(now / MILLI).append(" ms: ").append(what);
  }

  void logDetail(Supplier<String> what) {
    if (TRACED) {
      log(what.get());
    }
  }

  String trace() {
    return trace.toString();
  }

  void at(long millis, Runnable action) {
    events.add(new Event(now + millis * MILLI, orders++, action));
  }

  int someDelay() {
    return latency + 1 + random.nextInt(delay);
  }

  /// {@return the delay of a message} With a latency, messages keep their order, as on a slow TCP
  /// connection.
  int delayBetween(int from, int to) {
    int millis = someDelay();
    return latency == 0
        ? millis
        : (int)
            (lastArrivals.merge(List.of(from, to), now / MILLI + millis, Math::max) - now / MILLI);
  }

  boolean isOpen(int from, int to) {
    return broken.isEmpty() || !broken.contains(List.of(from, to));
  }

  /// {@return a node, if it runs}
  Optional<SimulatedNode> find(NodeId id) {
    for (SimulatedNode node : nodes.values()) {
      if (node.id.equals(id) && !node.hasEnded) {
        return Optional.of(node);
      }
    }
    return Optional.empty();
  }

  List<SimulatedNode> running() {
    return nodes.values().stream().filter(node -> !node.hasEnded).toList();
  }

  void advance(long millis) {
    long end = now + millis * MILLI;
    while (!events.isEmpty() && events.element().at <= end) {
      Event next = events.remove();
      now = next.at;
      next.action.run();
    }
    now = end;
  }
}
