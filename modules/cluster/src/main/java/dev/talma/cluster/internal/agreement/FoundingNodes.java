package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Set;

/// The nodes that can create a cluster together: the nodes at the addresses of the seeds. They
/// create the cluster when a majority of them is connected. With fewer nodes, the two halves of the
/// nodes could each create a cluster of their own. A node that is not among its own seeds can
/// create a cluster, too, but does not count for the majority.
///
/// @param count the number of the founders
/// @param hasSelf whether this node is one of the founders
/// @param reached the other founders with which this node has a connection
public record FoundingNodes(int count, boolean hasSelf, Set<NodeId> reached) {
  /// Copies the set.
  public FoundingNodes {
    reached = Set.copyOf(reached);
  }

  /// {@return the founders for a node without seeds: only the node itself}
  public static FoundingNodes alone() {
    return new FoundingNodes(1, true, Set.of());
  }
}
