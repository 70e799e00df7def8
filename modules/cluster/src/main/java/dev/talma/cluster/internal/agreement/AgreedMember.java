package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Versions;
import java.util.Objects;
import java.util.Set;

/// A member in a [View].
///
/// @param id the identity of the node
/// @param versions the versions of the protocol that the node knows
/// @param address the address at which other nodes reach the node
/// @param weight the share of the named actors that the node gets, relative to other nodes
/// @param roles the roles of the node
/// @param since the number of the view that has added the node
/// @param leaving whether the node is about to leave, and gets no new actors
public record AgreedMember(
    NodeId id,
    Versions versions,
    Address address,
    int weight,
    Set<String> roles,
    long since,
    boolean leaving) {
  /// Refuses null, and copies the set.
  public AgreedMember {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(versions, "versions");
    Objects.requireNonNull(address, "address");
    roles = Set.copyOf(roles);
  }

  /// Creates a member that knows all versions of the protocol that this release knows.
  ///
  /// @param id the identity of the node
  /// @param address the address at which other nodes reach the node
  /// @param weight the share of the named actors that the node gets, relative to other nodes
  /// @param roles the roles of the node
  /// @param since the number of the view that has added the node
  /// @param leaving whether the node is about to leave, and gets no new actors
  public AgreedMember(
      NodeId id, Address address, int weight, Set<String> roles, long since, boolean leaving) {
    this(id, Versions.KNOWN, address, weight, roles, since, leaving);
  }

  /// {@return whether this member and another node have a version of the protocol in common}
  ///
  /// @param other the versions that the other node knows
  public boolean fits(Versions other) {
    return versions.fits(other);
  }

  AgreedMember asLeaving() {
    return new AgreedMember(id, versions, address, weight, roles, since, true);
  }
}
