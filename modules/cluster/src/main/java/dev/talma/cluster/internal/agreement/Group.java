package dev.talma.cluster.internal.agreement;

import java.util.Objects;

/// Actor types whose actors live on the same nodes. All types with the same role form a group. If
/// the role of a type changes, the type forms a group of its own until its actors have moved.
///
/// @param role the role of the nodes on which the actors may live; an empty text for all nodes
/// @param type the name of the type, if the type forms a group of its own; otherwise an empty text
public record Group(String role, String type) {
  /// Refuses null.
  public Group {
    Objects.requireNonNull(role, "role");
    Objects.requireNonNull(type, "type");
  }

  /// {@return the group of all types with a role}
  ///
  /// @param role the role; an empty text for none
  public static Group of(String role) {
    return new Group(role, "");
  }

  boolean isOwn() {
    return !type.isEmpty();
  }
}
