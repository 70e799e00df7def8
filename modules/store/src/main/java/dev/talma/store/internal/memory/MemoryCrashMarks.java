package dev.talma.store.internal.memory;

import dev.talma.durable.CrashMarks;
import java.util.HashMap;
import java.util.Map;

/// The crash marks of a store in memory.
public final class MemoryCrashMarks implements CrashMarks {
  private final MemoryCallRunner calls;

  // The lock of the store guards this field.
  private final Map<String, Map<String, Long>> byType = new HashMap<>();

  public MemoryCrashMarks(MemoryCallRunner calls) {
    this.calls = calls;
  }

  @Override
  public Map<String, Long> read(String type) {
    return calls.call(() -> Map.copyOf(byType.getOrDefault(type, Map.of())));
  }

  @Override
  public void write(String type, Map<String, Long> marks) {
    boolean _ =
        calls.call(() -> {
          Map<String, Long> all = byType.computeIfAbsent(type, _ -> new HashMap<>());
          all.putAll(marks);
          return all.values().removeIf(value -> value == 0);
        });
  }
}
