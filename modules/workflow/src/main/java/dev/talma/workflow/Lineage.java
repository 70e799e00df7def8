package dev.talma.workflow;

import java.util.Map;
import java.util.Optional;

/// What restarts and forks have done to a workflow.
///
/// @param keys the idempotency keys that replace those of [Replay#key]
/// @param origin the workflow of which this one is a fork, or is about to be one
/// @param fork the workflow that goes on in the place of this one
/// @param restart the id of the last request for a restart
record Lineage(
    Map<String, String> keys,
    Optional<String> origin,
    Optional<String> fork,
    Optional<String> restart) {
  static final Lineage NONE =
      new Lineage(Map.of(), Optional.empty(), Optional.empty(), Optional.empty());

  Lineage {
    keys = Map.copyOf(keys);
  }

  /// {@return the idempotency key of a call}
  String key(String id, Call call, int occurrence) {
    String first = Replay.key(id, call, occurrence);
    return keys.getOrDefault(first, first);
  }
}
