package dev.talma.cluster.internal.node;

import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.coordination.Witness;
import dev.talma.cluster.internal.link.Wire;
import dev.talma.cluster.internal.transport.NetworkSettings;
import dev.talma.cluster.internal.transport.Versions;
import org.jspecify.annotations.Nullable;

/// Converts the settings of a node to the settings of its network.
final class NodeNetwork {
  private NodeNetwork() {}

  /// @param witness the voter that is no member, if there is one. Only nodes in this JVM can reach
  ///   the witness. So this method changes the name of the cluster, and nodes outside of this JVM
  ///   are refused.
  static NetworkSettings settings(
      ClusterSettings settings, @Nullable Witness witness, Versions versions) {
    String cluster = settings.clusterName() + (witness == null ? "" : ", a DevelopmentCluster");
    return new NetworkSettings(
        settings.bind(),
        settings.advertised(),
        cluster,
        settings.tls(),
        settings.isInsecure(),
        versions,
        new NetworkSettings.Limits(Wire.MAX_FRAME, messages(settings), NetworkSettings.CONTROL),
        NetworkSettings.TIMES);
  }

  /// {@return how much may wait for one other node}
  static NetworkSettings.Room messages(ClusterSettings settings) {
    return new NetworkSettings.Room(settings.outbound().frames(), settings.outbound().bytes());
  }
}
