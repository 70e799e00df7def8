package dev.talma.admin;

/// The names that only Talma may use. No type of a program has such a name, so a stored row with such a
/// type is Talma's own, such as the request of an operator.
public final class ReservedNames {
  private ReservedNames() {}

  /// {@return whether only Talma may use this name}
  ///
  /// @param name the name of a type or of a system
  public static boolean contains(String name) {
    return name.startsWith("$");
  }
}
