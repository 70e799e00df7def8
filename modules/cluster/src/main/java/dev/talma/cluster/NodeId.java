package dev.talma.cluster;

import java.util.Objects;

/// Identifies one run of a node. A run lasts from the start of the node to its end. A restarted
/// node has the same name and another incarnation, so messages to the former run never reach the
/// next run.
///
/// @param name the name from the settings, unique among the living nodes of a cluster
/// @param incarnation a random text that the node makes up at each start
public record NodeId(String name, String incarnation) {

  /// Rejects null.
  public NodeId {
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(incarnation, "incarnation");
  }

  @Override
  public String toString() {
    return name + "#" + incarnation;
  }
}
