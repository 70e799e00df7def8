package dev.talma.workflow;

import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// What restarts and forks have done to a workflow.
///
/// @param keys the idempotency keys that replace those of [Replay#key]
/// @param past what earlier runs have seen; empty for a first run
/// @param origin the workflow of which this one is a fork, or is about to be one
/// @param fork the workflow that goes on in the place of this one
/// @param restart the id of the last request for a restart
record Lineage(
    Map<String, String> keys,
    Optional<Past> past,
    Optional<String> origin,
    Optional<String> fork,
    Optional<String> restart) {
  static final Lineage NONE =
      new Lineage(Map.of(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  Lineage {
    keys = Map.copyOf(keys);
  }

  /// What a new run must see as the earlier runs did, or it could pay in a second way.
  ///
  /// @param name the name of the first workflow
  /// @param calls how many calls an earlier run has begun
  /// @param changes the changes that were true among these calls
  /// @param effects the steps whose undos no run has considered, in words, by their keys
  record Past(String name, long calls, Set<String> changes, Map<String, String> effects) {
    Past {
      effects = Map.copyOf(effects);
      changes = Set.copyOf(changes);
    }
  }

  /// See [Past#effects()].
  Map<String, String> effects() {
    return past.map(Past::effects).orElse(Map.of());
  }

  Lineage withOrigin(String value) {
    return new Lineage(keys, past, Optional.of(value), fork, restart);
  }

  Lineage withFork(String value) {
    return new Lineage(keys, past, origin, Optional.of(value), restart);
  }

  Lineage withRestart(String value) {
    return new Lineage(keys, past, origin, fork, Optional.of(value));
  }

  /// {@return the idempotency key of a call}
  String key(String id, Call call, int occurrence) {
    String first = Replay.key(id, call, occurrence);
    return keys.getOrDefault(first, first);
  }
}
