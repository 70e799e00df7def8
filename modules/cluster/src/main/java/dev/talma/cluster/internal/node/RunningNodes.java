package dev.talma.cluster.internal.node;

import dev.talma.cluster.Address;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.postgres.StoredMembers;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;

/// Tells a node, before it listens, whether other nodes serve the cluster while it warms up.
final class RunningNodes {
  /// Includes the first connection to the database in a new JVM.
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final int CONNECT_MILLIS = 300;
  private static final Executor THREADS = Thread::startVirtualThread;

  private RunningNodes() {}

  /// Whether a seed or a stored member accepts a connection. After a crash of all nodes, the stored view
  /// still has its members, so the view alone says nothing.
  static boolean exist(ClusterSettings settings) {
    return CompletableFuture.supplyAsync(() -> anyListens(addresses(settings)), THREADS)
        .exceptionally(_ -> false) // a new cluster, or an outage that the node will report
        .completeOnTimeout(false, TIMEOUT.toNanos(), TimeUnit.NANOSECONDS)
        .join();
  }

  private static List<Address> addresses(ClusterSettings settings) {
    return settings
        .postgres()
        .map(source -> StoredMembers.addresses(source, settings.clusterName()))
        .orElseGet(() -> settings.seeds().stream().map(Address::parse).toList());
  }

  private static boolean anyListens(List<Address> addresses) {
    List<CompletableFuture<Boolean>> answers =
        addresses.stream()
            .map(it -> CompletableFuture.supplyAsync(() -> listens(it), THREADS))
            .toList();
    return answers.stream().anyMatch(CompletableFuture::join);
  }

  private static boolean listens(Address address) {
    try (var socket = new Socket()) {
      socket.connect(new InetSocketAddress(address.host(), address.port()), CONNECT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
