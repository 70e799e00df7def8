package dev.talma.examples.cluster;

import dev.talma.cluster.Address;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import dev.talma.store.Stores;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The command line of a node.
///
/// @param name the name of the node
/// @param bind the address at which the node listens
/// @param advertised the address at which other nodes reach this node, if this address differs from
///   `bind`
/// @param seeds the addresses of other nodes
/// @param tls the directory with certificates
/// @param store the file in which the nodes of this machine keep the counters
/// @param postgres the JDBC URL of the database that keeps the view and the counters
/// @param roles more roles, besides the role of the examples
/// @param insecure whether the node may listen at any address without certificates
/// @param attached whether the node ends when its standard input ends
record NodeOptions(
    String name,
    Address bind,
    Optional<Address> advertised,
    List<String> seeds,
    Optional<Path> tls,
    Optional<Path> store,
    Optional<String> postgres,
    List<String> roles,
    boolean insecure,
    boolean attached) {

  private static final Set<String> VALUED =
      Set.of("name", "port", "bind", "advertise", "seed", "tls", "store", "postgres", "roles");
  private static final Set<String> FLAGS = Set.of("insecure", "attached");

  static NodeOptions parse(List<String> arguments) throws UsageException {
    CommandLine line = CommandLine.parse(arguments, VALUED, FLAGS);
    line.noRest();
    List<String> seeds = seeds(line);
    if (line.find("postgres").isPresent() && (!seeds.isEmpty() || line.find("store").isPresent())) {
      throw new UsageException("--postgres replaces --seed and --store");
    }
    Optional<String> advertise = line.find("advertise");
    return new NodeOptions(
        line.get("name"),
        new Address(line.find("bind").orElse("127.0.0.1"), port(line.get("port"), "--port")),
        advertise.isPresent() ? Optional.of(advertised(advertise.get())) : Optional.empty(),
        seeds,
        line.find("tls").map(Path::of),
        line.find("store").map(Path::of),
        line.find("postgres"),
        line.all("roles").stream().flatMap(each -> Arrays.stream(each.split(",", -1))).toList(),
        line.has("insecure"),
        line.has("attached"));
  }

  /// {@return the seeds of all options `--seed`, each of which may have a list}
  ///
  /// @throws UsageException if a seed is no address
  static List<String> seeds(CommandLine line) throws UsageException {
    try {
      return Address.parseAll(String.join(",", line.all("seed"))).stream()
          .map(Address::toString)
          .toList();
    } catch (IllegalArgumentException e) {
      throw new UsageException("--seed: " + e.getMessage());
    }
  }

  /// {@return the port that a text contains}
  ///
  /// @throws UsageException if the text has no port
  static int port(String text, String option) throws UsageException {
    try {
      int port = Integer.parseInt(text);
      if (port >= 0 && port <= 65_535) {
        return port;
      }
    } catch (NumberFormatException e) {
      // the exception for this case is thrown below
    }
    throw new UsageException(option + " needs a number from 0 to 65535, and not " + text);
  }

  /// {@return the address that a text contains}
  ///
  /// @throws UsageException if the text has no address
  static Address address(String text, String option) throws UsageException {
    try {
      return Address.parse(text);
    } catch (IllegalArgumentException e) {
      throw new UsageException(option + ": " + e.getMessage());
    }
  }

  /// {@return the address at which other nodes reach this node} If the text has no port, the
  /// address gets the port at which the node listens.
  private static Address advertised(String text) throws UsageException {
    boolean hasPort = text.matches("(\\[.*]|[^:]*):[0-9]+");
    return hasPort ? address(text, "--advertise") : address(text + ":0", "--advertise");
  }

  /// {@return the settings of the node}
  ClusterSettings applyTo(ClusterSettings settings) throws ToolException {
    ClusterSettings made =
        ExampleTypes.known(settings)
            .withNode(name)
            .withBind(bind.host(), bind.port())
            .withSeeds(seeds.toArray(String[]::new))
            .withRoles(
                Stream.concat(Stream.of(ExampleTypes.ROLE), roles.stream())
                    .distinct()
                    .toArray(String[]::new))
            .withTiming(timing(bind.host()));
    if (advertised.isPresent()) {
      made = made.withAdvertised(advertised.get().host(), advertised.get().port());
    }
    if (tls.isPresent()) {
      made = made.withTls(CertificateFiles.of(tls.get(), name));
    }
    if (store.isPresent()) {
      made = ExampleTypes.durable(made, Stores.sharedSqlite(store.get()));
    }
    if (postgres.isPresent()) {
      DataSource source = dataSource(postgres.get());
      made = ExampleTypes.durable(made.withPostgres(source), Stores.postgres(source));
    }
    // The examples have only one environment, and the tools look for this name by default.
    return insecure ? made.withInsecure().withClusterName("talma") : made;
  }

  private static DataSource dataSource(String url) throws UsageException {
    var source = new PGSimpleDataSource();
    try {
      source.setPassword(System.getenv("PGPASSWORD")); // each account can read a command line
      source.setUrl(url.strip());
    } catch (IllegalArgumentException _) { // its text would show the password
      throw new UsageException(
          "--postgres needs a URL like jdbc:postgresql://HOST/DATABASE?user=NAME");
    }
    return source;
  }

  /// {@return the timing for a node that listens at an address} All nodes of a cluster get the same
  /// timing, because a node on the loopback interface can connect only to other nodes on the
  /// loopback interface.
  static Timing timing(String host) {
    try {
      return InetAddress.getByName(host).isLoopbackAddress() ? Timing.local() : Timing.lan();
    } catch (UnknownHostException e) {
      return Timing.lan();
    }
  }
}
