package dev.talma.store.internal.memory;

import java.util.function.Supplier;

/// Runs a call of a [MemoryStore] under its lock, with the delays and failures that a test has set.
public interface MemoryCallRunner {
  <T> T call(Supplier<T> work);
}
