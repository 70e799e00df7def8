package dev.talma.cluster;

import java.util.Map;
import java.util.Objects;
import java.util.Set;

/// A member of the cluster, as this node knows it.
///
/// @param id identifies this run of the node
/// @param address the address at which other nodes reach the member
/// @param roles the roles of the member; see [ClusterSettings#withRoles(String...)]
/// @param weight the member's share of the named actors, relative to other members
/// @param status whether the member is up, unreachable or leaving
/// @param state the small values that the member has [published][Cluster#publish(String, String)]
public record Member(
    NodeId id,
    Address address,
    Set<String> roles,
    int weight,
    Status status,
    Map<String, String> state) {

  /// Whether a member is up, unreachable or leaving.
  public enum Status {
    /// The member has a connection with this node, and is not about to leave.
    UP,
    /// This node has no connection with the member now. An unreachable node is still a member,
    /// because other nodes may reach it.
    UNREACHABLE,
    /// The member has announced that it leaves. A leaving member gets no new actors.
    LEAVING
  }

  /// Rejects null, and copies the collections.
  public Member {
    Objects.requireNonNull(id, "id");
    Objects.requireNonNull(address, "address");
    Objects.requireNonNull(status, "status");
    roles = Set.copyOf(roles);
    state = Map.copyOf(state);
  }

  /// {@return the name of the node}
  public String name() {
    return id.name();
  }
}
