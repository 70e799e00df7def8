package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Comparator;
import java.util.Objects;

/// Identifies a cluster. Two clusters can have the same name: if two nodes do not reach each other,
/// each of them may create a cluster. When the two clusters meet, the nodes of the younger cluster
/// join the older one.
///
/// @param founded when the cluster was created, in milliseconds since 1970
/// @param founder the node that has created the cluster
public record ClusterIdentity(long founded, NodeId founder) {
  private static final Comparator<ClusterIdentity> AGE =
      Comparator.comparingLong(ClusterIdentity::founded)
          .thenComparing(identity -> identity.founder.toString());

  /// Refuses null.
  public ClusterIdentity {
    Objects.requireNonNull(founder, "founder");
  }

  /// {@return whether the nodes of another cluster have to join this cluster}
  ///
  /// @param other the other cluster
  public boolean outranks(ClusterIdentity other) {
    return AGE.compare(this, other) < 0;
  }
}
