package dev.talma.cluster.internal.membership;

import java.util.Map;

/// The values that a node has published.
///
/// @param version grows with each change, so that a node can ignore old values that arrive late
/// @param values the values by their keys
record VersionedNodeValues(long version, Map<String, String> values) {
  static final VersionedNodeValues NOTHING = new VersionedNodeValues(0, Map.of());

  VersionedNodeValues {
    values = Map.copyOf(values);
  }
}
