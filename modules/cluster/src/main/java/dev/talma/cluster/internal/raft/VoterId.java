package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.View;
import io.microraft.RaftEndpoint;

/// Identifies one appointment of a node as a voter. Raft needs voters that never forget their
/// votes. So a node gets a new id at each appointment, and never reuses an id that it has given up.
///
/// @param node the node
/// @param view the number of the view at the appointment; 1 for the first voters
/// @param serial grows with each appointment; 0 for the first voters
record VoterId(NodeId node, long view, long serial) implements RaftEndpoint {

  static VoterId first(NodeId node) {
    return new VoterId(node, 1, 0);
  }

  /// Returns whether the node has been a member without a break since its appointment.
  boolean isHeldIn(View present) {
    return present.find(node).filter(member -> member.since() <= view).isPresent();
  }

  @Override
  public Object getId() {
    return node + "#" + serial;
  }
}
