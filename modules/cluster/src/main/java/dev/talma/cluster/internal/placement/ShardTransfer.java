package dev.talma.cluster.internal.placement;

import dev.talma.cluster.NodeId;
import java.util.Objects;

/// The shards that have begun to move between this node and another node with the same view.
///
/// @param peer the other node
/// @param since the number of the view
public record ShardTransfer(NodeId peer, long since) {
  /// Refuses null.
  public ShardTransfer {
    Objects.requireNonNull(peer, "peer");
  }
}
