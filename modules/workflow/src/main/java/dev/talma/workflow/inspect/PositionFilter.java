package dev.talma.workflow.inspect;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// The part of a [WorkflowFilter] that selects open workflows by their [Position]. One position of a
/// workflow has to meet all conditions. An empty component selects all.
///
/// @param at see [Position#call()]
/// @param notAt the call is none of these
/// @param exception the name of the class, with or without its package; or [#NO_EXCEPTION]
/// @param since the earliest beginning of the call
/// @param before the call has begun before this time
public record PositionFilter(
    Optional<String> at,
    List<String> notAt,
    Optional<String> exception,
    Optional<Instant> since,
    Optional<Instant> before) {
  /// Selects the calls that have not failed.
  public static final String NO_EXCEPTION = "none";

  /// Rejects times that select nothing.
  public PositionFilter {
    if (since.isPresent() && before.isPresent() && !since.get().isBefore(before.get())) {
      throw new IllegalArgumentException(
          "The time range is empty: %s is not before %s".formatted(since.get(), before.get()));
    }
  }

  /// Whether a position meets all conditions. A position without a time meets no condition on the time.
  public boolean matches(Position position) {
    return at.map(position.call()::equals).orElse(true)
        && !notAt.contains(position.call())
        && exception.map(it -> isClass(position.exception(), it)).orElse(true)
        && since
            .map(it -> position.since().filter(time -> !time.isBefore(it)).isPresent())
            .orElse(true)
        && before.map(it -> position.since().filter(it::isAfter).isPresent()).orElse(true);
  }

  private static boolean isClass(String stored, String wanted) {
    return stored.isEmpty()
        ? wanted.equals(NO_EXCEPTION)
        : wanted.equals(stored)
            || wanted.equals(stored.substring(stored.lastIndexOf('.') + 1))
            || wanted.equals(Summary.simpleName(stored));
  }
}
