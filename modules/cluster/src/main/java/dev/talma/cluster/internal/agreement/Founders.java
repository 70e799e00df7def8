package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Set;

/// The nodes that can create a cluster together: the nodes at the addresses of the seeds. They
/// create the cluster when a majority of them is connected. With fewer nodes, the two halves of the
/// nodes could each create a cluster of their own. A node that is not among its own seeds can
/// create a cluster, too, but does not count for the majority.
///
/// @param count the number of the founders
/// @param hasSelf whether this node is one of the founders
/// @param reached the other founders with which this node has a connection
public record Founders(int count, boolean hasSelf, Set<NodeId> reached) {
  /// Copies the set.
  public Founders {
    reached = Set.copyOf(reached);
  }

  /// {@return whether a majority of the founders can create a cluster now}
  ///
  /// @param others how many other founders belong to no cluster yet
  boolean areEnough(int others) {
    return 2 * (others + (hasSelf ? 1 : 0)) > count;
  }

  /// {@return how many nodes have to vote for the first view, if there are that many voters} With
  /// fewer votes, other founders could create a second cluster.
  ///
  /// @param self this node
  /// @param voters the voters of the first view
  int votes(NodeId self, List<NodeId> voters) {
    long others =
        voters.stream().filter(id -> id.equals(self) ? !hasSelf : !reached.contains(id)).count();
    return count / 2 + 1 + (int) others;
  }

  /// {@return the founders for a node without seeds: only the node itself}
  public static Founders alone() {
    return new Founders(1, true, Set.of());
  }
}
