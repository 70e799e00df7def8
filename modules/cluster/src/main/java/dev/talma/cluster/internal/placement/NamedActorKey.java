package dev.talma.cluster.internal.placement;

import dev.talma.cluster.internal.agreement.Hashes;
import java.util.Objects;
import java.util.Optional;

/// Identifies a named actor.
///
/// @param type the name of the actor type
/// @param name the name of the actor
/// @param role the role that this node knows for the type; used only if the view does not contain
///   the type
/// @param hash a hash of the type and the name, which is the same on all nodes; two actors may have
///   the same hash
public record NamedActorKey(String type, String name, String role, long hash) {

  /// Refuses null.
  public NamedActorKey {
    Objects.requireNonNull(type, "type");
    Objects.requireNonNull(name, "name");
    Objects.requireNonNull(role, "role");
  }

  /// {@return the key of an actor}
  ///
  /// @param type the name of the actor type
  /// @param name the name of the actor
  /// @param role the role that this node knows for the type
  public static NamedActorKey of(String type, String name, Optional<String> role) {
    return new NamedActorKey(type, name, role.orElse(""), Hashes.of(type, name));
  }

  @Override
  public String toString() {
    return type + "/" + name;
  }
}
