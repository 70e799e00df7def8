package dev.talma.examples.cluster;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.NodeId;
import dev.talma.examples.distributed.DistributedCounter;
import java.util.HashMap;
import java.util.Map;

/// Estimates how the names of actors are spread over the nodes. The estimate comes from the owner
/// nodes of many sample names.
public final class Shares {
  private static final int NAMES = 5_000;
  private static final int TRIES = 5;

  private Shares() {}

  /// {@return the share of the names that each node owns; the sum of the shares is 1. The map is
  /// empty if no node has the role of the examples}
  ///
  /// @param cluster the node that this method asks for the owner of each name
  public static Map<NodeId, Double> of(Cluster cluster) {
    Map<NodeId, Double> shares = sample(cluster);
    for (int i = 0; i < TRIES; i++) {
      Map<NodeId, Double> before = shares;
      shares = sample(cluster);
      if (shares.equals(before)) {
        break; // the members have not changed in the meantime
      }
    }
    return shares;
  }

  private static Map<NodeId, Double> sample(Cluster cluster) {
    Map<NodeId, Integer> names = new HashMap<>();
    for (int i = 0; i < NAMES; i++) {
      cluster
          .owner(DistributedCounter.COUNTER, "name-" + i)
          .ifPresent(owner -> names.merge(owner.id(), 1, Integer::sum));
    }
    Map<NodeId, Double> shares = new HashMap<>();
    names.forEach((node, count) -> shares.put(node, (double) count / NAMES));
    return shares;
  }

  /// {@return a share as a percentage}
  ///
  /// @param share the share, from 0 to 1
  public static String percent(double share) {
    return Math.round(share * 100) + " %";
  }
}
