package dev.talma.cluster.internal.agreement;

import java.time.Duration;

/// The settings of an [Agreement]. All nodes of a cluster must have the same settings.
///
/// @param lease how long a member may run named actors after it has renewed its lease
/// @param listening how long the seeds wait for an existing cluster before they create a new one
/// @param shards into how many shards a new cluster divides the names of actors
/// @param fastFailover whether durable actors leave a suspected member before its lease has ended
public record AgreementSettings(
    Duration lease, Duration listening, int shards, boolean fastFailover) {
  /// The usual number of shards. In a cluster of 100 nodes, each node has about 40 shards.
  public static final int SHARDS = 4096;

  private static final long LONGEST_PERIOD = Duration.ofMillis(500).toNanos();

  /// {@return the time between two renewals, in nanoseconds}
  public long period() {
    return Math.min(lease.toNanos() / 6, LONGEST_PERIOD);
  }
}
