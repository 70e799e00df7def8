package dev.talma.cluster.internal.link;

import dev.talma.cluster.NodeId;

/// Identifies an ask of another node. The id is forwarded together with the request. The node that
/// replies sends the reply directly to the asker's node.
///
/// @param asker the node of the asker
/// @param correlation the number of the ask on that node
/// @param deadline when the ask times out, by the clock of this node
public record RemoteAskId(NodeId asker, long correlation, long deadline) {
  public static RemoteAskId of(NodeId asker, long correlation, long nanosLeft) {
    return new RemoteAskId(asker, correlation, System.nanoTime() + nanosLeft);
  }

  public long nanosLeft() {
    return Math.max(0, deadline - System.nanoTime());
  }
}
