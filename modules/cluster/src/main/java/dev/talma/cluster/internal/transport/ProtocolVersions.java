package dev.talma.cluster.internal.transport;

import dev.talma.cluster.NodeId;

/// A range of versions of the protocol between nodes. A node knows all versions in its range. After
/// the hello frames, two nodes write everything in the newest version that both know.
///
/// @param oldest the oldest version
/// @param newest the newest version
public record ProtocolVersions(int oldest, int newest) {
  /// The versions that this release knows.
  public static final ProtocolVersions KNOWN = new ProtocolVersions(4, 6);

  /// From this version on, a planner takes the actors from a member that drains. No frame has changed.
  public static final int FIRST_WITH_DRAINS = 6;

  /// From this version on, the handshake has the frame [WireFormat#HEARD].
  static final int FIRST_WITH_HEARD = 5;

  /// Before this version, the nodes agreed on their views in another way. So no release knows both
  /// this version and an older one.
  private static final int FIRST_WITH_SUCCESSORS = 4;

  private static final int GREATEST = 0xFFFF;

  /// Checks the order of the versions.
  public ProtocolVersions {
    if (oldest < 1 || newest < oldest || newest > GREATEST) {
      throw new IllegalArgumentException("no range of versions: " + oldest + " to " + newest);
    }
  }

  /// {@return the newest version that two nodes know; 0 if there is none}
  ///
  /// @param other the versions of the other node
  public int common(ProtocolVersions other) {
    int version = Math.min(newest, other.newest);
    return version >= Math.max(oldest, other.oldest) ? version : 0;
  }

  /// {@return whether there is a version that two nodes know}
  ///
  /// @param other the versions of the other node
  public boolean fits(ProtocolVersions other) {
    return common(other) > 0;
  }

  /// {@return why two nodes have no version in common, and what to do, as a text for both nodes}
  ///
  /// @param node a node with these versions
  /// @param peer the other node
  /// @param other the versions of the other node
  public String mismatch(NodeId node, NodeId peer, ProtocolVersions other) {
    if (newest > other.newest) {
      return other.mismatch(peer, node, this);
    }
    return ("%s knows the protocol between nodes up to version %d, and %s needs at least version %d,"
                + " so %s is too old for %s. To upgrade, stop all nodes, then start the new ones")
            .formatted(node, newest, peer, other.oldest, node, peer)
        + (newest < FIRST_WITH_SUCCESSORS
            ? ""
            : ". To upgrade without a stop, give all nodes each release in between");
  }

  /// {@return the range that a node offers when it opens a connection} The range includes all older
  /// versions. So an older node does not refuse the connection with its own, outdated advice, but
  /// answers with its versions. Then this node refuses, and both nodes log its reason.
  ProtocolVersions offered() {
    return new ProtocolVersions(1, newest);
  }
}
