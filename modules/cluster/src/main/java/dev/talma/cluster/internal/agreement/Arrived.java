package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Objects;

/// Says that a node has got all actors that another node had to hand over to it.
///
/// @param from the other node
/// @param since the number of the view with which these moves have begun
public record Arrived(NodeId from, long since) {
  /// Refuses null.
  public Arrived {
    Objects.requireNonNull(from, "from");
  }
}
