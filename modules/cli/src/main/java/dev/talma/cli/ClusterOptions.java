package dev.talma.cli;

import dev.talma.cluster.Address;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/// The options that lead to a cluster. The tool joins as a client: no actor moves to it, and it
/// never votes.
final class ClusterOptions {
  private static final Duration PATIENCE = Duration.ofSeconds(8);
  private static final Duration LINKS = Duration.ofSeconds(2);

  @Option(names = "--seed", paramLabel = "HOST:PORT", description = "Any member of the cluster.")
  private List<String> seeds = new ArrayList<>();

  @Option(
      names = "--postgres",
      paramLabel = "URL",
      description =
          "The database of the cluster, instead of --seed. By default, the variable "
              + StoreOptions.URL_VARIABLE
              + ".")
  private @Nullable String postgres;

  @Option(
      names = "--cluster",
      paramLabel = "NAME",
      description = "The name of the cluster; talma by default.")
  private String name = ClusterSettings.defaults().clusterName();

  @Option(
      names = "--bind",
      paramLabel = "HOST",
      description = "The address of this tool; by default the one that leads to the first member.")
  private @Nullable String bind;

  @Mixin private TlsOptions tls = new TlsOptions();

  Cluster join() throws InterruptedException {
    List<Address> members = members();
    String host = bind == null ? towards(members.getFirst()) : bind;
    String node = "cli-" + HexFormat.of().toHexDigits(ThreadLocalRandom.current().nextInt());
    Cluster cluster =
        Cluster.join(settings ->
            tls.applyTo(settings)
                .withClient()
                .withClusterName(name)
                .withNode(node)
                .withBind(host, 0)
                .withSeeds(members.stream().map(Address::toString).toArray(String[]::new))
                .withTiming(isLoopback(host) ? Timing.local() : Timing.lan()));
    if (!cluster.awaitReady(PATIENCE)) {
      cluster.close();
      throw CommandFailure.failed(
          "no node has answered at %s within %d s, or each has refused this tool for the reason in the warnings above. Check that a node runs there and has a quorum, and that its cluster has the name \"%s\" (--cluster). Use TLS if and only if that node does"
              .formatted(members, PATIENCE.toSeconds(), name));
    }
    boolean _ = cluster.awaitMembers(1, LINKS); // until then, members seem to be unreachable
    return cluster;
  }

  private List<Address> members() {
    List<Address> given;
    try {
      given = Address.parseAll(String.join(",", seeds));
    } catch (IllegalArgumentException e) {
      throw CommandFailure.wrongUse("--seed: " + e.getMessage());
    }
    if (!given.isEmpty()) {
      if (postgres != null) {
        throw CommandFailure.wrongUse("Use either --seed or --postgres");
      }
      return given;
    }
    DataSource database =
        StoreOptions.postgres(postgres)
            .orElseThrow(() ->
                CommandFailure.wrongUse("Name the cluster: --seed HOST:PORT or --postgres URL"));
    List<Address> stored = Cluster.addressesIn(database, name);
    if (stored.isEmpty()) {
      throw CommandFailure.failed("The cluster \"" + name + "\" has no members");
    }
    return stored;
  }

  /// {@return the address of this machine at which a member can reach it}
  private static String towards(Address member) {
    try (var socket = new DatagramSocket()) {
      // sends nothing
      socket.connect(InetAddress.getByName(member.host()), Math.max(1, member.port()));
      return socket.getLocalAddress().getHostAddress();
    } catch (IOException | UncheckedIOException _) {
      return "127.0.0.1"; // the attempt to join then says what is wrong
    }
  }

  private static boolean isLoopback(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress();
    } catch (UnknownHostException _) {
      return false;
    }
  }
}
