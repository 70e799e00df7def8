package dev.talma.durable;

import dev.talma.jdbc.SqlCatalog;
import dev.talma.store.MemoryStore;

/// Stores for tests that make their types after the start of their system, or need unregistered types.
public final class MarkedStores {
  private MarkedStores() {}

  /// {@return a store in which another system seems to have registered these types}
  public static MemoryStore knowing(String... types) {
    var store = new MemoryStore();
    SqlCatalog catalog = store.feature(SqlCatalog.class).orElseThrow();
    for (String each : types) {
      boolean _ = catalog.register(each);
    }
    return store;
  }
}
