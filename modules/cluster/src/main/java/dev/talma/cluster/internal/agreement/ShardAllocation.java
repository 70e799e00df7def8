package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/// Where the actors of one type live. Types with the same hosts usually have equal allocations.
///
/// @param role the role of the nodes on which the actors may live; an empty text for all nodes
/// @param hosts the members that can run the actors; their [ConsistentHashRing] assigns the shards
/// @param moves the shards that do not belong to the node that the ring names, or that still move
public record ShardAllocation(String role, List<NodeId> hosts, Map<Integer, ShardMove> moves) {
  /// Copies the collections.
  public ShardAllocation {
    hosts = List.copyOf(hosts);
    moves = Map.copyOf(moves);
  }

  /// Leaves the moves out. They can be thousands, and the thread that renews the lease hashes each
  /// allocation for each plan and for each view that it sends.
  @Override
  public int hashCode() {
    return Objects.hash(role, hosts, moves.size());
  }

  @Override
  public boolean equals(@Nullable Object other) {
    return this == other
        || (other instanceof ShardAllocation that
            && role.equals(that.role)
            && hosts.equals(that.hosts)
            && moves.equals(that.moves));
  }
}
