package dev.talma.spring;

import dev.talma.cluster.Address;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/// The properties of the cluster node.
///
/// @param enabled Whether the actor system is a cluster node, if talma-cluster is on the class
///   path.
/// @param node Name of this node, unique among the living nodes of the cluster.
/// @param name Name of the cluster. Nodes of another cluster are refused. If not set, the name is
///   talma, and an insecure member with seeds listens only on loopback.
/// @param bind Address at which this node listens, as host:port. Port 0 is a free port.
/// @param advertised Address at which other nodes reach this node, as host:port.
/// @param engine What keeps the members and locks: the seeds, or the application's PostgreSQL.
/// @param dataSource Name of the DataSource bean for the engine. Defaults to that of the store.
/// @param fastFailover Whether durable actors leave a node that seems to be dead before its lease
///   ends. On by default with PostgreSQL.
/// @param client Whether this node only reaches the actors of other nodes.
/// @param seeds Addresses at which this node looks for other nodes. The same on all nodes.
/// @param roles Roles of this node.
/// @param weight Share of the named actors that this node gets, relative to other nodes.
/// @param minMembers With fewer members, named actors stop.
/// @param lease How long a silent node stays a member. The same on all nodes.
/// @param rejoinInterval Pause between two attempts to connect to a seed.
/// @param leaveTimeout How long a closing node waits for its actors to move. If not set, the node
///   waits for 10 seconds, and up to five minutes for states in memory.
/// @param readyTimeout How long the start of the application waits for the cluster.
/// @param insecure Whether other machines and other accounts may connect without TLS.
/// @param ssl Certificates for the connections between nodes.
@ConfigurationProperties("talma.cluster")
record ClusterProperties(
    @DefaultValue("true") boolean enabled,
    @DefaultValue("node") String node,
    @Nullable String name,
    @DefaultValue("127.0.0.1:0") Address bind,
    @Nullable Address advertised,
    @DefaultValue("seeds") Engine engine,
    @Nullable String dataSource,
    @Nullable Boolean fastFailover,
    @DefaultValue("false") boolean client,
    @DefaultValue List<Address> seeds,
    @DefaultValue List<String> roles,
    @DefaultValue("1") int weight,
    @DefaultValue("1") int minMembers,
    @DefaultValue("3s") Duration lease,
    @DefaultValue("250ms") Duration rejoinInterval,
    @Nullable Duration leaveTimeout,
    @DefaultValue("10s") Duration readyTimeout,
    @DefaultValue("false") boolean insecure,
    @DefaultValue SslProperties ssl) {

  private static final String PREFIX = "talma.cluster.";

  /// What keeps the view of the cluster.
  enum Engine {
    SEEDS,
    POSTGRES
  }

  /// The properties of the certificates.
  ///
  /// @param bundle Name of the SSL bundle with the certificates. It has to name PEM files.
  /// @param verifyHostNames Whether the certificate of another node must contain its host.
  record SslProperties(@Nullable String bundle, @DefaultValue("false") boolean verifyHostNames) {}

  /// {@return the settings with these properties, except the certificates and the database}
  ClusterSettings applyTo(ClusterSettings settings, PropertyChecks checks) {
    for (String duration : List.of("lease", "leave-timeout", "ready-timeout")) {
      checks.requireUnit(PREFIX + duration, PropertyChecks.LEAST_TIMEOUT);
    }
    Timing leased = checks.apply(Timing.lan(), PREFIX + "lease", t -> t.withLease(lease));
    Timing timing =
        checks.apply(leased, PREFIX + "rejoin-interval", t -> t.withRejoinInterval(rejoinInterval));
    String[] addresses = seeds.stream().map(Address::toString).toArray(String[]::new);
    ClusterSettings changed = settings.withNode(node.strip()).withTiming(timing);
    changed = name == null ? changed : changed.withClusterName(name);
    changed = checks.apply(changed, PREFIX + "bind", s -> s.withBind(bind.host(), bind.port()));
    changed = checks.apply(changed, PREFIX + "seeds", s -> s.withSeeds(addresses));
    changed =
        checks.apply(changed, PREFIX + "roles", s -> s.withRoles(roles.toArray(String[]::new)));
    changed = checks.apply(changed, PREFIX + "weight", s -> s.withWeight(weight));
    changed = checks.apply(changed, PREFIX + "min-members", s -> s.withMinMembers(minMembers));
    Duration leave = leaveTimeout;
    if (leave != null) {
      changed = checks.apply(changed, PREFIX + "leave-timeout", s -> s.withLeaveTimeout(leave));
    }
    Address outer = advertised;
    if (outer != null) {
      changed =
          checks.apply(
              changed, PREFIX + "advertised", s -> s.withAdvertised(outer.host(), outer.port()));
    }
    changed = fastFailover == null ? changed : changed.withFastFailover(fastFailover);
    changed = client ? changed.withClient() : changed;
    return insecure ? changed.withInsecure() : changed;
  }
}
