package dev.talma.cluster.internal.node;

import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.link.MessageFrameCodec;
import dev.talma.cluster.internal.transport.AccountSecret;
import dev.talma.cluster.internal.transport.NetworkSettings;
import dev.talma.cluster.internal.transport.ProtocolVersions;

/// Converts the settings of a node to the settings of its network.
final class NetworkSettingsMapper {
  private NetworkSettingsMapper() {}

  /// @param isDevelopment whether the node belongs to a development cluster. Only nodes in this JVM
  ///   can reach its engine. So this method changes the name of the cluster, and nodes outside of
  ///   this JVM are refused.
  static NetworkSettings settings(
      ClusterSettings settings, boolean isDevelopment, ProtocolVersions versions) {
    String cluster = settings.clusterName() + (isDevelopment ? ", a DevelopmentCluster" : "");
    return new NetworkSettings(
        settings.bind(),
        settings.advertised(),
        cluster,
        settings.tls(),
        settings.isInsecure(),
        secret(settings, isDevelopment),
        versions,
        new NetworkSettings.Limits(
            MessageFrameCodec.MAX_FRAME, messages(settings), NetworkSettings.CONTROL),
        NetworkSettings.TIMES.forLease(settings.timing().lease()));
  }

  private static AccountSecret secret(ClusterSettings settings, boolean isDevelopment) {
    return isDevelopment
        ? AccountSecret.ofJvm()
        : AccountSecret.inHome(settings.tls().isEmpty() && !settings.isInsecure());
  }

  /// {@return how much may wait for one other node}
  static NetworkSettings.Room messages(ClusterSettings settings) {
    return new NetworkSettings.Room(settings.outbound().frames(), settings.outbound().bytes());
  }
}
