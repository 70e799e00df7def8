package dev.talma.cluster.internal.placement;

import dev.talma.cluster.NodeId;
import org.jspecify.annotations.Nullable;

/// Where a named actor lives, as this node sees it.
public sealed interface ActorLocation {

  /// The actor may run on this node.
  record Here() implements ActorLocation {}

  /// The actor belongs to this node, but must not run yet. Its messages have to wait.
  record Later() implements ActorLocation {}

  /// The actor belongs to another node.
  ///
  /// @param owner the other node
  /// @param transfer the transfer in which this node hands over the actor; null if this node does
  ///   not hand it over
  record There(NodeId owner, @Nullable ShardTransfer transfer) implements ActorLocation {}

  /// This node follows no view yet, so it does not know the owner.
  record Unknown() implements ActorLocation {}

  /// No node can run the actor now.
  ///
  /// @param why the reason in words
  record Nowhere(String why) implements ActorLocation {}

  /// The actor may run on this node.
  ActorLocation HERE = new Here();

  /// The actor belongs to this node, but must not run yet.
  ActorLocation LATER = new Later();

  /// This node does not know the owner yet.
  ActorLocation UNKNOWN = new Unknown();
}
