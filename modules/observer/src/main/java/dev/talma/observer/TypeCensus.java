package dev.talma.observer;

import dev.talma.observer.tables.ActorTables;
import dev.talma.plumbing.LiveActor;
import dev.talma.plumbing.MessageCounts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Counts the actors of each type during a look, and computes the rates of their messages.
final class TypeCensus {
  static final long WINDOW = Duration.ofSeconds(10).toNanos();

  private static final int MAX_HANDLERS = 10;

  private final Map<String, Count> counts = new HashMap<>();
  private final Deque<Sample> samples = new ArrayDeque<>();
  private boolean hasMore;

  private static final class Count {
    final Map<String, int[]> handlers = new HashMap<>();
    int actors;
    long unreported;
  }

  private record Sample(long nanos, Map<String, Long> messages) {}

  void beginLook() {
    counts.clear();
    hasMore = false;
  }

  void add(LiveActor actor) {
    Count count = countOf(actor.type());
    if (count == null) {
      return;
    }
    count.actors++;
    count.unreported += actor.unreported();
    String handler = actor.handlerClass();
    if (count.handlers.size() < MAX_HANDLERS || count.handlers.containsKey(handler)) {
      count.handlers.computeIfAbsent(handler, _ -> new int[1])[0]++;
    }
  }

  private @Nullable Count countOf(String type) {
    Count count =
        counts.size() < MessageCounts.MAX_TYPES
            ? counts.computeIfAbsent(type, _ -> new Count())
            : counts.get(type);
    hasMore |= count == null;
    return count;
  }

  boolean hasMore() {
    return hasMore;
  }

  /// {@return the types, the most actors first} A type whose actors live only for a moment has a row
  /// while it has messages.
  ///
  /// @param reported see [MessageCounts#byType()]
  List<ActorTables.OfType> endLook(long nanos, Map<String, Long> reported) {
    Map<String, Long> messages = new HashMap<>(reported);
    counts.forEach((type, count) -> messages.merge(type, count.unreported, Long::sum));
    while (samples.size() > 1 && nanos - samples.getFirst().nanos > WINDOW) {
      samples.removeFirst();
    }
    Optional<Sample> first = Optional.ofNullable(samples.peekFirst());
    samples.add(new Sample(nanos, messages));
    List<ActorTables.OfType> rows = new ArrayList<>();
    messages.forEach((type, total) -> {
      boolean isCounted = reported.size() < MessageCounts.MAX_TYPES || reported.containsKey(type);
      Optional<Double> rate =
          first
              .filter(it -> isCounted && nanos > it.nanos)
              .map(it ->
                  (double) Math.max(0, total - it.messages.getOrDefault(type, 0L))
                      * 1e9
                      / (double) (nanos - it.nanos));
      Count count = counts.get(type);
      if (count != null) {
        Map<String, Integer> handlers = new HashMap<>();
        count.handlers.forEach((name, actors) -> handlers.put(name, actors[0]));
        rows.add(new ActorTables.OfType(type, count.actors, handlers, rate));
      } else if (!hasMore && rate.orElse(0.0) > 0 && Rates.isShown(type)) {
        rows.add(new ActorTables.OfType(type, 0, Map.of(), rate));
      }
    });
    rows.sort(
        Comparator.comparingInt(ActorTables.OfType::actors)
            .reversed()
            .thenComparing(ActorTables.OfType::actorType));
    return rows;
  }
}
