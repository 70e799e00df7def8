package dev.talma.examples.cluster;

import dev.talma.cluster.Address;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.function.UnaryOperator;

/// A client of a cluster, for one command. No actor moves to it, and it never votes.
final class Visitor implements AutoCloseable {
  /// The options that take a value. They say how the visitor connects to the cluster.
  static final Set<String> VALUED = Set.of("seed", "bind", "tls");

  /// The options that take no value.
  static final Set<String> FLAGS = Set.of("insecure");

  private static final Duration FIRST = Duration.ofSeconds(8);

  private final Cluster cluster;

  private Visitor(Cluster cluster) {
    this.cluster = cluster;
  }

  /// {@return a visitor that has joined the cluster}
  ///
  /// @param types adds the actor types that the visitor wants to reach
  /// @throws ToolException if the options are wrong, or if no node answers
  static Visitor join(CommandLine line, UnaryOperator<ClusterSettings> types)
      throws ToolException, InterruptedException {
    List<String> seeds = NodeOptions.seeds(line);
    if (seeds.isEmpty()) {
      throw new UsageException("--seed is missing: where is a node of the cluster?");
    }
    Address first = NodeOptions.address(seeds.getFirst(), "--seed");
    String host = line.find("bind").orElseGet(() -> towards(first));
    ClusterSettings made =
        types
            .apply(ClusterSettings.defaults())
            .withClient()
            .withNode(
                "visitor-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt()))
            .withBind(host, 0)
            .withSeeds(seeds.toArray(String[]::new))
            .withTiming(NodeOptions.timing(host));
    Optional<String> tls = line.find("tls");
    if (tls.isPresent()) {
      made = made.withTls(CertificateFiles.any(Path.of(tls.get())));
    }
    ClusterSettings settings = line.has("insecure") ? made.withInsecure() : made;
    var visitor = new Visitor(Cluster.join(_ -> settings));
    if (!visitor.cluster.awaitReady(FIRST)) {
      visitor.close();
      throw new ToolException(
          "no node has answered at "
              + String.join(" or ", seeds)
              + " within "
              + FIRST.toSeconds()
              + " s. Check that a node runs there, or name another node of the cluster with --seed."
              + " Use --tls if and only if that node does");
    }
    return visitor;
  }

  /// {@return the address of this machine at which another node can reach it}
  private static String towards(Address seed) {
    try (var socket = new DatagramSocket()) {
      socket.connect(new InetSocketAddress(seed.host(), Math.max(1, seed.port()))); // sends nothing
      return socket.getLocalAddress().getHostAddress();
    } catch (IOException | RuntimeException e) {
      return "127.0.0.1";
    }
  }

  Cluster cluster() {
    return cluster;
  }

  @Override
  public void close() {
    cluster.close();
  }
}
