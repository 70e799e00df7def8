package dev.talma.support;

/// Chooses the size of a test that repeats one kind of case. Such a test has `@Tag("rounds")`, so
/// that `.ci/run all` runs it at its full size.
public final class Rounds {
  private Rounds() {}

  /// {@return the number of seeds or repetitions}
  ///
  /// @param usual the number in a default run
  /// @param full the number if the property `talma.rounds` is above 1, as in a soak
  public static int size(int usual, int full) {
    return Integer.getInteger("talma.rounds", 1) > 1 ? full : usual;
  }
}
