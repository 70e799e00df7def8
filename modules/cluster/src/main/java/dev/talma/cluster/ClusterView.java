package dev.talma.cluster;

import java.util.List;
import java.util.Map;

/// What the nodes of the cluster have agreed on: see [Cluster#view()].
///
/// @param number the number of the view; each change of the cluster makes a view with a higher
///   number
/// @param voters the nodes that decide the next view, by majority; empty if a database keeps the
///   view
/// @param leases the nodes that have a [lease][Cluster#lock], by the name of the lease
/// @param moves the named actors that move between nodes now
public record ClusterView(
    long number, List<NodeId> voters, Map<String, Holder> leases, List<Move> moves) {

  /// Copies the collections.
  public ClusterView {
    voters = List.copyOf(voters);
    leases = Map.copyOf(leases);
    moves = List.copyOf(moves);
  }

  /// The node that has a lease.
  ///
  /// @param node the node
  /// @param token the fencing token, see [Lease#token()]
  public record Holder(NodeId node, long token) {}

  /// Named actors that move from one node to another.
  ///
  /// @param from the old owner
  /// @param to the new owner
  /// @param share the share of all names that moves, from 0 to 1
  public record Move(NodeId from, NodeId to, double share) {}
}
