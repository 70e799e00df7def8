package dev.talma.admin;

/// The names that only Talma may use. No type of a program has such a name, so a stored row with such a
/// type is Talma's own, such as the request of an operator.
public final class ReservedNames {
  /// The key in an index for a state that cannot be read, or for which the function fails. `find`
  /// throws while an index has this key. It is longer than any key that a function may return.
  public static final String FAILED_INDEX_KEY = "failed" + "!".repeat(250);

  private ReservedNames() {}

  /// {@return whether only Talma may use this name}
  ///
  /// @param name the name of a type or of a system
  public static boolean contains(String name) {
    return name.startsWith("$");
  }
}
