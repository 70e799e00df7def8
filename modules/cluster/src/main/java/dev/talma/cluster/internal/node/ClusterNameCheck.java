package dev.talma.cluster.internal.node;

import dev.talma.cluster.ClusterSettings;
import java.net.InetAddress;
import java.net.UnknownHostException;

/// Rejects a member that nothing keeps apart from other clusters. Clusters with seeds and the same name
/// merge when they meet, as they have to after a partition. Without a name and without TLS, a staging pod
/// that gets the former address of a production seed would merge staging with production.
final class ClusterNameCheck {
  private ClusterNameCheck() {}

  /// With PostgreSQL, the database keeps two clusters apart, and a client merges nothing.
  static void require(ClusterSettings settings) {
    if (settings.isInsecure()
        && settings.tls().isEmpty()
        && !ExplicitSettings.of(settings).hasClusterName()
        && !settings.seeds().isEmpty()
        && settings.postgres().isEmpty()
        && !settings.isClient()
        && listensBeyondLoopback(settings)) {
      throw new IllegalArgumentException(
          ("The node %s does not start, because its cluster has neither a name nor TLS. It would"
                  + " merge with any such cluster that gets the address of one of its seeds. Give each"
                  + " environment its own withClusterName, or talma.cluster.name in Spring. To join a"
                  + " cluster that already runs without a name, set the name \"talma\"")
              .formatted(settings.node()));
    }
  }

  private static boolean listensBeyondLoopback(ClusterSettings settings) {
    try {
      return !InetAddress.getByName(settings.bind().host()).isLoopbackAddress();
    } catch (UnknownHostException _) {
      return false; // the node cannot listen at all, and its start says so
    }
  }
}
