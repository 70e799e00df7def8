package dev.talma.store.internal.memory;

import dev.talma.durable.RowStore;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The stored maps of one actor in a [dev.talma.store.MemoryStore], whose lock guards them.
public final class MemoryActorMaps {
  /// No map in here is empty.
  private final NavigableMap<String, NavigableMap<String, String>> maps =
      new TreeMap<>(RowStore.ORDER);

  /// Whether the actor had a state when it last put a row.
  private boolean belongToState;

  public boolean isEmpty() {
    return maps.isEmpty();
  }

  /// {@return the names of the maps that have rows}
  Set<String> names() {
    return maps.keySet();
  }

  /// Applies the updates of a stored change.
  ///
  /// @param hasState whether that change has left a state
  public void apply(List<RowStore.Update> updates, boolean hasState) {
    for (RowStore.Update update : updates) {
      var rows = maps.computeIfAbsent(update.map(), _ -> new TreeMap<>(RowStore.ORDER));
      if (update.clears()) {
        rows.clear();
      }
      update.removed().forEach(rows::remove);
      rows.putAll(update.put());
      belongToState = update.put().isEmpty() ? belongToState : hasState;
    }
    maps.values().removeIf(Map::isEmpty);
  }

  /// Whether there are rows that stay without a state.
  boolean areLasting() {
    return !isEmpty() && !belongToState;
  }

  /// Called when an actor without a state has lost its owner. {@return whether rows were deleted}
  public boolean expire() {
    boolean deletes = !isEmpty() && belongToState;
    if (deletes) {
      maps.clear();
    }
    return deletes;
  }

  Optional<String> get(RowStore.Key key) {
    return Optional.ofNullable(maps.get(key.map())).map(rows -> rows.get(key.key()));
  }

  /// {@return the rows of a map, from a key on}
  Stream<RowStore.Row> from(String map, String key, boolean isIncluded) {
    return maps
        .getOrDefault(map, new TreeMap<>(RowStore.ORDER))
        .tailMap(key, isIncluded)
        .entrySet()
        .stream()
        .map(row -> new RowStore.Row(map, row.getKey(), row.getValue()));
  }

  /// {@return the rows of all maps, after a place}
  Stream<RowStore.Row> after(RowStore.Key place) {
    return maps.tailMap(place.map(), true).keySet().stream()
        .flatMap(map -> from(map, map.equals(place.map()) ? place.key() : "", false));
  }
}
