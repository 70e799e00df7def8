package dev.talma.cluster.internal.placement;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.HandoffReceipt;
import java.util.Set;

/// What the caller of [Placement] must do.
public sealed interface PlacementAction {

  /// Send a message to another node, after everything that was sent to that node before.
  ///
  /// @param peer the other node
  /// @param message the message
  record Tell(NodeId peer, PlacementMessage message) implements PlacementAction {}

  /// Let the actors that move with this transfer finish their current message, and keep their
  /// states and waiting messages. Then call [Placement#onActorsReady]. Call it again when another
  /// actor has finished its message.
  ///
  /// @param transfer the transfer
  record Depart(ShardTransfer transfer) implements PlacementAction {}

  /// Send the states and waiting messages of the actors that are ready, and then
  /// [PlacementMessage.Sent]. Keep a copy.
  ///
  /// @param transfer the transfer
  /// @param part the number for [PlacementMessage.Sent]
  record Send(ShardTransfer transfer, int part) implements PlacementAction {}

  /// Drop the copies of the actors that were sent with a part, and then tell the other node
  /// [PlacementMessage.Released].
  ///
  /// @param transfer the transfer
  /// @param part the number of the part
  record Drop(ShardTransfer transfer, int part) implements PlacementAction {}

  /// The other node of a transfer is lost, or the transfer is over. If this node still has actors
  /// of the transfer, these actors belong to another transfer now, or stay here.
  ///
  /// @param transfer the transfer
  record Cancel(ShardTransfer transfer) implements PlacementAction {}

  /// Decide again about all actors and waiting messages on this node, because the view or the lease
  /// of this node has changed, or because actors have arrived.
  record Review() implements PlacementAction {}

  /// Report to the planner which actors have arrived.
  ///
  /// @param all the transfers of which a part has arrived, and that still belong to the view
  record Report(Set<HandoffReceipt> all) implements PlacementAction {}
}
