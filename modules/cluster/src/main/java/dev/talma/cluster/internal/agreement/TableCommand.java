package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;

/// A change of a [MembershipTable]. Each command has a condition. So a command that arrives late or
/// twice does no harm, and several nodes can plan at the same time.
public sealed interface TableCommand {

  /// Writes the row of a node, unless the row has a later beat.
  ///
  /// @param beat grows with each renewal of the node
  /// @param follows the number of the view that the node follows; 0 for none
  record Renew(NodeId node, long beat, long follows, NodeReport report) implements TableCommand {}

  /// Ends the renewals of a member, if its row still has the given beat.
  ///
  /// @param since the number of the view that has added the member
  record Revoke(NodeId node, long beat, long since) implements TableCommand {}

  /// Replaces the view, if the given view has the next number.
  record Replace(View next) implements TableCommand {}

  /// Deletes the row of a node that is no member, if the row still has the given beat.
  record Forget(NodeId node, long beat) implements TableCommand {}
}
