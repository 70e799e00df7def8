package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.Index;
import dev.talma.durable.JournalEntry;
import dev.talma.internal.durable.io.DurabilityLogging;
import dev.talma.internal.durable.io.SystemHost;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// Computes the keys of a workflow's input, for the commit that stores the input.
///
/// *Threading*: the actor.
public record WorkflowInputSearchKeys(
    ActorType<?> type, List<Index<?>> indexes, SystemHost host, DurabilityLogging log) {
  /// {@return the keys as in [dev.talma.durable.Remarks#keys()]}
  ///
  /// @param input empty if the journal was cleared
  Map<String, Set<String>> of(ActorId workflow, Optional<JournalEntry> input) {
    if (indexes.isEmpty()) {
      return Map.of();
    }
    Map<String, Set<String>> keys = new HashMap<>();
    for (Index<?> index : indexes) {
      keys.put(
          index.name() + InputIndexes.SEPARATOR,
          input.map(it -> keysIn(index, workflow, it)).orElse(Set.of()));
    }
    return keys;
  }

  /// The caller of a stored start has committed already, so a faulty index must not stop the workflow.
  private Set<String> keysIn(Index<?> index, ActorId workflow, JournalEntry input) {
    try {
      return index.keysOf(host.input(type, input));
    } catch (RuntimeException failure) {
      log.notIndexed(workflow, index, failure);
      return Set.of();
    }
  }
}
