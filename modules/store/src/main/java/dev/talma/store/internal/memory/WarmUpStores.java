package dev.talma.store.internal.memory;

import dev.talma.durable.Store;
import dev.talma.jdbc.WarmUp;
import dev.talma.store.MemoryStore;

/// Supplies the temporary stores of a [WarmUp].
public final class WarmUpStores implements WarmUp.StoreSource {
  @Override
  public Store create() {
    return new MemoryStore();
  }
}
