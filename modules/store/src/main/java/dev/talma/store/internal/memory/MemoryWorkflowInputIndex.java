package dev.talma.store.internal.memory;

import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.IndexStore;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/// Fills and checks the [indexes over the inputs of workflows][InputIndexes] in memory.
/// [MemoryActorData] deletes these keys with their input, so all stored keys are current.
record MemoryWorkflowInputIndex(MemoryIndexes ofStates) implements IndexStore {
  /// {@return the keys of a workflow, by the names of their indexes}
  static Map<String, Set<String>> of(MemoryActorData rows) {
    Map<String, Set<String>> keys = new HashMap<>();
    rows.keys.forEach(
        (index, its) -> keys.put(index.replace(InputIndexes.SEPARATOR, ""), its.all()));
    return keys;
  }

  private static Optional<Stale> input(ActorId workflow, MemoryActorData rows) {
    return rows.journal.stream()
        .findFirst()
        .map(it -> new Stale(workflow, 0, 0, InputIndexes.textOf(it)));
  }

  @Override
  public Scan scan(String type, String index, String after) {
    return new Scan(
        indexed(type, after).stream()
            .filter(it -> !it.keys().containsKey(index))
            .map(Indexed::state)
            .toList(),
        Optional.empty());
  }

  @Override
  public List<Indexed> indexed(String type, String after) {
    return ofStates
        .calls()
        .call(() ->
            ofStates
                .following(type, after)
                .sorted(Map.Entry.comparingByKey())
                .flatMap(each ->
                    input(each.getKey(), each.getValue())
                        .map(it -> new Indexed(it, of(each.getValue())))
                        .stream())
                .toList());
  }

  @Override
  public boolean repair(String index, Map<Stale, Set<String>> keys) {
    return ofStates
        .calls()
        .call(() -> {
          keys.forEach((input, its) -> replace(index, input, its));
          return true;
        });
  }

  private void replace(String index, Stale read, Set<String> keys) {
    MemoryActorData rows = ofStates.entries().get(read.actor());
    if (rows != null && input(read.actor(), rows).equals(Optional.of(read))) {
      rows.keys.put(
          index + InputIndexes.SEPARATOR, new MemoryIndexes.Keys(keys, 0, OptionalLong.empty()));
    }
  }

  @Override
  public boolean isFilled(String type, String index) {
    return ofStates.isFilled(type, index);
  }

  @Override
  public void markFilled(String type, String index) {
    ofStates.markFilled(type, index);
  }

  @Override
  public List<String> names(String type, String after, int limit, Instant now) {
    return ofStates.names(type, after, limit, now);
  }

  @Override
  public List<String> find(
      String type, String index, String key, String after, int limit, Instant now) {
    return ofStates.find(type, index + InputIndexes.SEPARATOR, key, after, limit, now);
  }
}
