package dev.talma.cluster;

import java.time.Duration;
import java.util.Objects;

/// How long the nodes of a cluster wait for each other. Immutable. All nodes of a cluster should
/// have the same timing. Start from a preset, usually [#lan()], and change a value with its `with…`
/// method only if a measurement shows that the value is wrong.
///
/// *Leases* decide which nodes are members. Each member renews its lease, in the database or with
/// the voters, several times within [#lease()]. A member that does not renew its lease in time is
/// removed, whether it has crashed, pauses or is cut off. Then its named actors start on other
/// nodes.
///
/// A member to which a node has no connection is [unreachable][Member.Status#UNREACHABLE] for that
/// node, until the two nodes are connected again.
public final class Timing {
  private static final Timing LAN = new Timing(Duration.ofSeconds(3), Duration.ofMillis(250));
  private static final Timing WAN = new Timing(Duration.ofSeconds(15), Duration.ofSeconds(1));
  private static final Timing LOCAL = new Timing(Duration.ofSeconds(5), Duration.ofMillis(200));

  private final Duration lease;
  private final Duration rejoinInterval;

  private Timing(Duration lease, Duration rejoinInterval) {
    this.lease = checked("lease", lease);
    this.rejoinInterval = checked("rejoinInterval", rejoinInterval);
  }

  private static Duration checked(String name, Duration value) {
    Objects.requireNonNull(value, name);
    if (value.compareTo(Duration.ofMillis(1)) < 0 || value.compareTo(Duration.ofHours(1)) > 0) {
      throw new IllegalArgumentException(
          "The " + name + " of a cluster is from 1 ms to 1 h, but this is " + value);
    }
    return value;
  }

  /// {@return the timing for nodes in one data centre; the default} The lease is 3 s. So the named
  /// actors of a lost node start on other nodes after 3 to 4 s.
  public static Timing lan() {
    return LAN;
  }

  /// {@return the timing for nodes that are far apart, or whose hosts sometimes pause for seconds}
  /// The lease is 15 s.
  public static Timing wan() {
    return WAN;
  }

  /// {@return the timing for nodes on one machine, as in tests} The lease is 5 s, so that a node on
  /// a busy machine does not look like a crashed node.
  public static Timing local() {
    return LOCAL;
  }

  /// {@return the lease: how long a member may run named actors after it has renewed its lease} A
  /// node that is cut off stops its named actors shortly before the end of its lease. After the end
  /// of the lease, the other nodes remove the node that is cut off, and start its named actors. The
  /// lease must be longer than the longest pause of a healthy node, and the same on all nodes.
  public Duration lease() {
    return lease;
  }

  /// {@return the pause between two attempts of a node to connect to a seed} When a network that
  /// was cut in two works again, the two parts of the cluster join after about this time.
  public Duration rejoinInterval() {
    return rejoinInterval;
  }

  /// {@return this timing with the [lease][#lease()], after which a member that does not renew it
  /// is removed} A shorter lease speeds up a failover, but it must be longer than the longest pause
  /// of a healthy node. The default, in [#lan()], is 3 s. A second call replaces the first.
  ///
  /// @param value from 1 ms to 1 h
  public Timing withLease(Duration value) {
    return new Timing(value, rejoinInterval);
  }

  /// {@return this timing with the pause between two attempts of a node to connect to a seed} The
  /// default, in [#lan()], is 250 ms. A second call replaces the first.
  ///
  /// @param value from 1 ms to 1 h
  public Timing withRejoinInterval(Duration value) {
    return new Timing(lease, value);
  }
}
