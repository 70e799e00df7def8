package dev.talma.observer.stored;

import dev.talma.durable.ActorId;
import dev.talma.durable.RowStore;
import dev.talma.durable.StoreAdmin;
import java.util.ArrayList;
import java.util.List;

/// Reads the stored maps of an actor, for the page and for the command line.
public final class StoredMaps {
  private StoredMaps() {}

  /// {@return the names of the maps that have rows, sorted} Reads one row of each.
  public static List<String> names(StoreAdmin store, ActorId actor) {
    List<String> names = new ArrayList<>();
    boolean hasMore = true;
    while (hasMore) {
      String next = names.isEmpty() ? "" : names.getLast() + " "; // no name has a space
      List<RowStore.Row> first = store.rows(new RowStore.Key(actor, next, ""), 1);
      hasMore = names.addAll(first.stream().map(RowStore.Row::map).toList());
    }
    return names;
  }

  /// {@return a page of one map}
  public static List<RowStore.Row> page(StoreAdmin store, RowStore.Key after, int limit) {
    return store.rows(after, limit).stream().filter(row -> row.map().equals(after.map())).toList();
  }
}
