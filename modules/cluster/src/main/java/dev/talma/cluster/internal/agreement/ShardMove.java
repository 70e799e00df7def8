package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Objects;
import java.util.Optional;

/// The owner of a shard, if the shard does not simply belong to the node that the
/// [ConsistentHashRing] names.
///
/// @param owner the node that owns the shard
/// @param from the node that still hands over the actors of the shard to the owner; empty if the
///   owner has all of them
/// @param since the number of the view with which this move has begun
public record ShardMove(NodeId owner, Optional<NodeId> from, long since) {
  /// Refuses null.
  public ShardMove {
    Objects.requireNonNull(owner, "owner");
    Objects.requireNonNull(from, "from");
  }
}
