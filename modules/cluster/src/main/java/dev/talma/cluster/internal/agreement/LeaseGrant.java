package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Objects;

/// A named lease that a node has.
///
/// @param holder the node
/// @param ticket the number with which the node has asked for the lease
/// @param token the fencing token, which is higher than the tokens of all earlier leases
public record LeaseGrant(NodeId holder, long ticket, long token) {
  /// Refuses null.
  public LeaseGrant {
    Objects.requireNonNull(holder, "holder");
  }
}
