package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Objects;
import java.util.Set;

/// Acknowledges that a node has received the actors that another node had to hand over to it.
///
/// @param from the other node
/// @param since the number of the view with which these moves have begun
/// @param missing the shards with an actor that is still busy on the other node. All other shards may
///   move again
public record HandoffReceipt(NodeId from, long since, Set<Integer> missing) {
  /// Copies the set.
  public HandoffReceipt {
    Objects.requireNonNull(from, "from");
    missing = Set.copyOf(missing);
  }

  /// Says that all actors have arrived.
  public HandoffReceipt(NodeId from, long since) {
    this(from, since, Set.of());
  }

  boolean isComplete() {
    return missing.isEmpty();
  }
}
