package dev.talma.internal.durable.commit;

import dev.talma.durable.RowStore;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import org.jspecify.annotations.Nullable;

/// The changes that one or more units of work make to the stored maps of an actor.
///
/// *Threading*: one thread at a time.
public final class RowChanges {
  /// A row costs about as much memory and work as so many characters of its value.
  private static final int ROW = 400;

  /// So 20,000 small rows, or 8 million characters, reach [CommitStateMachine#MOST_WAITING].
  private static final int WEIGHT = 8_000;

  /// Reading so many removed rows is cheaper than a further call of the store.
  private static final int FEW = 8;

  /// One put, removal or clearing. It has an identity, so that [#forget] tells it from a later one
  /// with the same content.
  private static final class Write {
    final Optional<String> json;

    Write(Optional<String> json) {
      this.json = json;
    }
  }

  private static final class OfMap {
    final NavigableMap<String, Write> writes = new TreeMap<>(RowStore.ORDER);
    @Nullable Write clearing;
  }

  /// A copy of the changes that decide on one page.
  ///
  /// @param writes empty for a removed key
  public record Slice(boolean clears, Map<String, Optional<String>> writes, int limit) {
    /// {@return the page, as JSON by key}
    ///
    /// @param earlier returns so many rows of the same range, with or without these changes
    public NavigableMap<String, String> over(IntFunction<Map<String, String>> earlier) {
      NavigableMap<String, String> page = new TreeMap<>(RowStore.ORDER);
      if (!clears) {
        page.putAll(enough(earlier));
      }
      writes.forEach(
          (key, json) -> json.ifPresentOrElse(it -> page.put(key, it), () -> page.remove(key)));
      while (page.size() > limit) {
        page.pollLastEntry();
      }
      return page;
    }

    /// The removed keys may lie far behind the page, so the first read does not make up for all.
    private Map<String, String> enough(IntFunction<Map<String, String>> earlier) {
      long removed = writes.values().stream().filter(Optional::isEmpty).count();
      for (long more = Math.max(limit, FEW); ; more *= FEW) {
        int count = Math.clamp(limit + Math.min(more, removed), 1, Integer.MAX_VALUE);
        Map<String, String> rows = earlier.apply(count);
        if (more >= removed
            || rows.size() < count
            || rows.keySet().stream().filter(it -> !Optional.empty().equals(writes.get(it))).count()
                >= limit) {
          return rows;
        }
      }
    }
  }

  private final Map<String, OfMap> maps = new HashMap<>();

  private OfMap of(String map) {
    return maps.computeIfAbsent(map, _ -> new OfMap());
  }

  public boolean isEmpty() {
    return maps.isEmpty();
  }

  /// Puts or removes a row.
  ///
  /// @param json empty for a removal
  public void write(String map, String key, Optional<String> json) {
    of(map).writes.put(key, new Write(json));
  }

  public void clear(String map) {
    of(map).writes.clear();
    of(map).clearing = new Write(Optional.empty());
  }

  /// Whether these changes have any for a map.
  public boolean changes(String map) {
    return maps.containsKey(map);
  }

  /// {@return the last changed key of a range; empty unless the range has many}
  public Optional<String> lastOfMany(String map, String from, Optional<String> end) {
    OfMap changes = maps.get(map);
    if (changes == null || (end.isPresent() && RowStore.ORDER.compare(from, end.get()) >= 0)) {
      return Optional.empty();
    }
    var range =
        end.map(it -> changes.writes.subMap(from, it))
            .orElseGet(() -> changes.writes.tailMap(from));
    Iterator<String> keys = range.keySet().iterator();
    for (int i = 0; i < FEW && keys.hasNext(); i++) {
      String _ = keys.next();
    }
    return keys.hasNext() ? Optional.of(range.lastKey()) : Optional.empty();
  }

  /// Adds later changes, which stay as they are.
  public void append(RowChanges later) {
    later.maps.forEach((map, changes) -> {
      OfMap own = of(map);
      if (changes.clearing != null) {
        own.writes.clear();
        own.clearing = changes.clearing;
      }
      own.writes.putAll(changes.writes);
    });
  }

  /// Removes changes that were [appended][#append] and are stored now, unless later ones have
  /// replaced them.
  public void forget(RowChanges stored) {
    stored.maps.forEach((map, changes) -> {
      OfMap own = of(map);
      changes.writes.forEach(own.writes::remove);
      if (own.clearing == changes.clearing) {
        own.clearing = null;
      }
      if (own.clearing == null && own.writes.isEmpty()) {
        maps.remove(map);
      }
    });
  }

  /// Whether these changes decide on a key, so that [#get] has its value.
  public boolean decides(String map, String key) {
    OfMap changes = maps.get(map);
    return changes != null && (changes.clearing != null || changes.writes.containsKey(key));
  }

  /// {@return the JSON that these changes put at a key}
  public Optional<String> get(String map, String key) {
    return Optional.ofNullable(maps.get(map)).map(it -> it.writes.get(key)).flatMap(it -> it.json);
  }

  /// {@return the changes for a page} The parameters are those of [RowStore#page].
  public Slice slice(RowStore.Key first, Optional<String> end, int limit) {
    OfMap changes = maps.getOrDefault(first.map(), new OfMap());
    Map<String, Optional<String>> writes = new HashMap<>();
    int put = 0;
    for (var each : changes.writes.tailMap(first.key(), true).entrySet()) {
      if (put == limit
          || (end.isPresent() && RowStore.ORDER.compare(each.getKey(), end.get()) >= 0)) {
        break;
      }
      writes.put(each.getKey(), each.getValue().json);
      put += each.getValue().json.isPresent() ? 1 : 0;
    }
    return new Slice(changes.clearing != null, writes, limit);
  }

  /// {@return what these changes count for the limit of waiting units of work}
  public int weight() {
    long size = 0;
    for (OfMap changes : maps.values()) {
      for (Write write : changes.writes.values()) {
        size += ROW + write.json.orElse("").length();
      }
    }
    return (int) Math.min(size / WEIGHT, CommitStateMachine.MOST_WAITING);
  }

  /// {@return the changes as a store gets them}
  public List<RowStore.Update> updates() {
    List<RowStore.Update> updates = new ArrayList<>(maps.size());
    maps.forEach((map, changes) -> {
      Map<String, String> put = LinkedHashMap.newLinkedHashMap(changes.writes.size());
      Set<String> removed = new HashSet<>();
      changes.writes.forEach((key, write) ->
          write.json.ifPresentOrElse(json -> put.put(key, json), () -> removed.add(key)));
      updates.add(new RowStore.Update(map, changes.clearing != null, put, removed));
    });
    return updates;
  }
}
