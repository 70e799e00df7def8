package dev.talma.cluster.internal.transport;

import dev.talma.cluster.NodeId;

/// A range of versions of the protocol between nodes. A node knows all versions in its range. After
/// the hello frames, two nodes write everything in the newest version that both know.
///
/// @param oldest the oldest version
/// @param newest the newest version
public record Versions(int oldest, int newest) {
  /// The versions that this release knows.
  ///
  /// - In version 2, a message about views contains the name of each node only once, and a message
  ///   to an actor can have a trace.
  /// - In version 3, a field can be null, and the table of types says more about each record: see
  ///   [dev.talma.codec.format.Schema#VERSION_WITH_NULLS].
  public static final Versions KNOWN = new Versions(1, 3);

  private static final int GREATEST = 0xFFFF;

  /// Checks the order of the versions.
  public Versions {
    if (oldest < 1 || newest < oldest || newest > GREATEST) {
      throw new IllegalArgumentException("no range of versions: " + oldest + " to " + newest);
    }
  }

  /// {@return the newest version that two nodes know; 0 if there is none}
  ///
  /// @param other the versions of the other node
  public int common(Versions other) {
    int version = Math.min(newest, other.newest);
    return version >= Math.max(oldest, other.oldest) ? version : 0;
  }

  /// {@return whether there is a version that two nodes know}
  ///
  /// @param other the versions of the other node
  public boolean fits(Versions other) {
    return common(other) > 0;
  }

  /// {@return why two nodes have no version in common, and what to do, as a text for both nodes}
  ///
  /// @param node a node with these versions
  /// @param peer the other node
  /// @param other the versions of the other node
  public String misfit(NodeId node, NodeId peer, Versions other) {
    return "%s knows %s of the protocol between nodes, and %s knows %s, so %s is too old for %s."
            .formatted(
                node,
                this,
                peer,
                other,
                newest < other.newest ? node : peer,
                newest < other.newest ? peer : node)
        + " Give all nodes the same release of Talma. To upgrade without a stop, use each release in"
        + " between, and begin with the next one when all nodes have the last one";
  }

  @Override
  public String toString() {
    return oldest == newest ? "version " + oldest : "the versions " + oldest + " to " + newest;
  }
}
