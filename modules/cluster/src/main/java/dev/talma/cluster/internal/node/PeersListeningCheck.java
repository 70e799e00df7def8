package dev.talma.cluster.internal.node;

import dev.talma.cluster.Address;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.internal.postgres.StoredMembers;
import dev.talma.cluster.internal.transport.NetworkSettings;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/// Tells a node, before it listens, whether other nodes serve the cluster while it warms up.
final class PeersListeningCheck {
  /// Includes the first connection to the database in a new JVM.
  private static final Duration TIMEOUT = Duration.ofSeconds(3);

  private static final int CONNECT_MILLIS = 300;
  private static final Executor THREADS = Thread::startVirtualThread;

  private PeersListeningCheck() {}

  /// Whether a seed or a stored member accepts a connection. After a crash of all nodes, the stored view
  /// still has its members, so the view alone says nothing.
  static boolean exist(ClusterSettings settings) {
    return CompletableFuture.supplyAsync(
            () ->
                any(
                    addresses(settings),
                    it ->
                        listens(
                            it,
                            NetworkSettingsMapper.settings(
                                settings, false, ProtocolVersions.KNOWN))),
            THREADS)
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

  /// Tests all candidates at the same time.
  private static <T> boolean any(List<T> candidates, Predicate<T> test) {
    List<CompletableFuture<Boolean>> answers =
        candidates.stream()
            .map(it -> CompletableFuture.supplyAsync(() -> test.test(it), THREADS))
            .toList();
    return answers.stream().anyMatch(CompletableFuture::join);
  }

  /// The name of a seed can stand for several nodes.
  private static boolean listens(Address address, NetworkSettings network) {
    try {
      return any(
          network.allowed(address), ip -> accepts(new InetSocketAddress(ip, address.port())));
    } catch (IOException _) {
      return false;
    }
  }

  private static boolean accepts(InetSocketAddress address) {
    try (var socket = new Socket()) {
      socket.connect(address, CONNECT_MILLIS);
      return true;
    } catch (IOException _) {
      return false;
    }
  }
}
