package dev.talma.internal.durable.actor;

import dev.talma.durable.RowStore;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The ranges of one stored map that removals have emptied. A page passes over them, so a queue does
/// not read its removed rows again. Forgetting a range costs only time.
///
/// *Threading*: only the actor.
final class EmptyKeyRanges {
  private static final int MOST_IN_MESSAGE = 1_024;
  private static final int MOST_BETWEEN_MESSAGES = 16;

  /// Reads the rows of a range, as [dev.talma.durable.RowStore#page] does.
  interface Source {
    Map<String, String> page(String from, Optional<String> end, int limit);
  }

  /// The first key after each range, by its lowest key. No two ranges touch.
  private final NavigableMap<String, String> ranges = new TreeMap<>(RowStore.ORDER);

  private static boolean isBefore(String key, String other) {
    return RowStore.ORDER.compare(key, other) < 0;
  }

  /// {@return the lowest key from a key on that may have a row}
  private String skip(String key) {
    Map.Entry<String, String> range = ranges.floorEntry(key);
    return range != null && isBefore(key, range.getValue()) ? range.getValue() : key;
  }

  void add(String from, String end) {
    if (!isBefore(from, end)) {
      return;
    }
    Map.Entry<String, String> lower = ranges.floorEntry(from);
    String first = lower == null || isBefore(lower.getValue(), from) ? from : lower.getKey();
    String last = skip(end);
    ranges.subMap(first, last).clear();
    limit(MOST_IN_MESSAGE);
    ranges.put(first, last);
  }

  /// Called when a key gets a row.
  void fill(String key) {
    Map.Entry<String, String> range = ranges.floorEntry(key);
    if (range != null && isBefore(key, range.getValue())) {
      ranges.remove(range.getKey());
      add(range.getKey(), key);
      add(RowKeyRules.next(key), range.getValue());
    }
  }

  void endMessage() {
    limit(MOST_BETWEEN_MESSAGES);
  }

  private void limit(int most) {
    if (ranges.size() > most) {
      ranges.clear();
    }
  }

  /// {@return a page, from the parts of its range that may have rows}
  Map<String, String> page(String from, Optional<String> end, int limit, Source source) {
    Map<String, String> page = new LinkedHashMap<>();
    String first = skip(from);
    while (page.size() < limit && (end.isEmpty() || isBefore(first, end.get()))) {
      Optional<String> stop =
          Optional.ofNullable(ranges.higherKey(first))
              .filter(it -> end.isEmpty() || isBefore(it, end.get()));
      page.putAll(source.page(first, stop.or(() -> end), limit - page.size()));
      if (stop.isEmpty()) {
        break;
      }
      first = skip(stop.get());
    }
    return page;
  }
}
