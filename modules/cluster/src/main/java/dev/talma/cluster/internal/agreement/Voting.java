package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;

/// The settings of an [Agreement]. All nodes of a cluster must have the same settings.
///
/// @param lease how long a member may run named actors after a majority of the voters have renewed
///   its lease
/// @param listening how long a node waits for an existing cluster before it creates a new cluster
/// @param shards into how many shards a new cluster divides the names of actors
/// @param witness a voter that is no member; empty if only members vote
/// @param witnessDecides whether the witness is the only voter
public record Voting(
    Duration lease,
    Duration listening,
    int shards,
    Optional<NodeId> witness,
    boolean witnessDecides) {
  /// The usual number of shards. In a cluster of 100 nodes, each node has about 40 shards.
  public static final int SHARDS = 4096;

  /// Refuses null.
  public Voting {
    Objects.requireNonNull(lease, "lease");
    Objects.requireNonNull(listening, "listening");
    if (witnessDecides && witness.isEmpty()) {
      throw new IllegalArgumentException("There is no witness that could decide");
    }
  }

  /// {@return settings without a witness}
  ///
  /// @param lease the length of a lease
  /// @param listening how long a node waits for an existing cluster
  public static Voting byMembers(Duration lease, Duration listening) {
    return new Voting(lease, listening, SHARDS, Optional.empty(), false);
  }
}
