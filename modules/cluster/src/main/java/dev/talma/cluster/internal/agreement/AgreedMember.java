package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import java.util.Set;

/// A member in a [View].
///
/// @param id the identity of the node
/// @param versions the versions of the protocol that the node knows
/// @param address the address at which other nodes reach the node
/// @param weight the share of the named actors that the node gets, relative to other nodes; 0 for a
///   client
/// @param roles the roles of the node
/// @param since the number of the view that has added the node
/// @param leaving whether the node is about to leave, and gets no new actors
/// @param suspected the number of the view that has taken the durable actors from the node; 0 if
///   the node may run them
public record AgreedMember(
    NodeId id,
    ProtocolVersions versions,
    Address address,
    int weight,
    Set<String> roles,
    long since,
    boolean leaving,
    long suspected) {
  /// Copies the set.
  public AgreedMember {
    roles = Set.copyOf(roles);
  }

  /// Creates a member that is not suspected, and knows the versions of the protocol that this
  /// release knows.
  public AgreedMember(
      NodeId id, Address address, int weight, Set<String> roles, long since, boolean leaving) {
    this(id, ProtocolVersions.KNOWN, address, weight, roles, since, leaving, 0);
  }

  /// {@return a node that joins with the view of the given number}
  public static AgreedMember of(NodeId id, NodeCapabilities capabilities, long since) {
    return new AgreedMember(
        id,
        capabilities.versions(),
        capabilities.address(),
        capabilities.weight(),
        capabilities.roles(),
        since,
        false,
        0);
  }

  /// {@return whether this member and another node have a version of the protocol in common}
  public boolean fits(ProtocolVersions other) {
    return versions.fits(other);
  }

  /// Returns whether the node neither owns actors nor votes. A client is in the view, because moves
  /// keep the order of its messages, too. Programs do not see it among the members.
  public boolean isClient() {
    return weight == 0;
  }

  /// Returns whether the node is no client, and is not about to leave.
  public boolean serves() {
    return !isClient() && !leaving;
  }

  AgreedMember with(boolean isLeaving, long suspectedSince) {
    return new AgreedMember(id, versions, address, weight, roles, since, isLeaving, suspectedSince);
  }
}
