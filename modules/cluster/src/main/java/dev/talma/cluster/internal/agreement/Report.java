package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.internal.transport.Versions;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// What a node says about itself. A node repeats its report with each [Message.Renew], so a lost
/// report does no harm.
///
/// @param versions the versions of the protocol that the node knows
/// @param address the address at which other nodes reach the node
/// @param weight the share of the named actors that the node gets, relative to other nodes
/// @param roles the roles of the node
/// @param types the names of the actor types that the node knows, each with its role; an empty text
///   for no role
/// @param phase whether the node stays, is about to leave, or has left
/// @param arrived the nodes from which this node has got all actors that had to move
/// @param leases the named leases that the node wants, each with a ticket; a new ticket asks for a
///   new lease
public record Report(
    Versions versions,
    Address address,
    int weight,
    Set<String> roles,
    Map<String, String> types,
    Phase phase,
    Set<Arrived> arrived,
    Map<String, Long> leases) {
  /// Refuses null, and copies the collections.
  public Report {
    Objects.requireNonNull(versions, "versions");
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(phase, "phase");
    roles = Set.copyOf(roles);
    types = Map.copyOf(types);
    arrived = Set.copyOf(arrived);
    leases = Map.copyOf(leases);
  }

  /// {@return the first report of a node that wants to be a member, and knows all versions of the
  /// protocol that this release knows}
  ///
  /// @param address the address at which other nodes reach the node
  /// @param weight the share of the named actors that the node gets, relative to other nodes
  /// @param roles the roles of the node
  /// @param types the names of the actor types that the node knows, each with its role
  public static Report of(
      Address address, int weight, Set<String> roles, Map<String, String> types) {
    return new Report(
        Versions.KNOWN, address, weight, roles, types, Phase.STAYS, Set.of(), Map.of());
  }

  /// {@return a copy of this report with other versions of the protocol}
  ///
  /// @param known the versions
  public Report with(Versions known) {
    return new Report(known, address, weight, roles, types, phase, arrived, leases);
  }

  /// Whether a node stays, is about to leave, or has left.
  public enum Phase {
    /// The node wants to be a member.
    STAYS,
    /// The node is about to leave. Its named actors have to move to other nodes.
    LEAVES,
    /// The node runs no named actors any more, and its actors send no more messages.
    HAS_LEFT
  }

  /// {@return a copy of this report with another phase}
  ///
  /// @param other whether the node stays, is about to leave, or has left
  public Report with(Phase other) {
    return new Report(versions, address, weight, roles, types, other, arrived, leases);
  }

  /// {@return a copy of this report with another value of `arrived`}
  ///
  /// @param those the nodes from which this node has got all actors that had to move
  public Report with(Set<Arrived> those) {
    return new Report(versions, address, weight, roles, types, phase, those, leases);
  }

  /// {@return a copy of this report with other named leases}
  ///
  /// @param wanted the names, each with a ticket
  public Report with(Map<String, Long> wanted) {
    return new Report(versions, address, weight, roles, types, phase, arrived, wanted);
  }
}
