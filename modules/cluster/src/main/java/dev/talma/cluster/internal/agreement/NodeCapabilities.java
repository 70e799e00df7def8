package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/// What a node can do for its cluster, and how other nodes reach it.
///
/// @param versions the versions of the protocol that the node knows
/// @param address the address at which other nodes reach the node
/// @param weight the share of the named actors that the node gets, relative to other nodes; 0 for a
///   client
/// @param roles the roles of the node
/// @param types the actor types that the node can run, by their names
/// @param lease the length of the node's lease; it can differ while a deploy changes the timing
public record NodeCapabilities(
    ProtocolVersions versions,
    Address address,
    int weight,
    Set<String> roles,
    Map<String, Type> types,
    Duration lease) {
  /// Copies the collections.
  public NodeCapabilities {
    roles = Set.copyOf(roles);
    types = Map.copyOf(types);
  }

  /// An actor type, as one node knows it.
  ///
  /// @param role the role of the nodes on which the actors may live; an empty text for all nodes
  /// @param isFenced whether the actors are durable, in a store that refuses a former owner
  public record Type(String role, boolean isFenced) {}

  /// Returns whether the node neither owns actors nor votes.
  public boolean isClient() {
    return weight == 0;
  }
}
