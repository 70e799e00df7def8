package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Map;

/// Where the actors of one type live. Types with the same hosts usually have equal allocations.
///
/// @param role the role of the nodes on which the actors may live; an empty text for all nodes
/// @param hosts the members that can run the actors; their [Ring] assigns the shards
/// @param moves the shards that do not belong to the node that the ring names, or that still move
public record Allocation(String role, List<NodeId> hosts, Map<Integer, Move> moves) {
  /// Copies the collections.
  public Allocation {
    hosts = List.copyOf(hosts);
    moves = Map.copyOf(moves);
  }
}
