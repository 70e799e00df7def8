package dev.talma.store;

import java.util.function.Supplier;

/// Runs a call of a [MemoryStore] under its lock, with the delays and failures that a test has set.
interface MemoryCalls {
  <T> T call(Supplier<T> work);
}
