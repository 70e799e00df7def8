package dev.talma.workflow.internal.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/// What a run takes over from the workflows whose place it has taken, by a fork or by starting over. The
/// default methods give the answers for a first run.
public interface Origin {
  Origin NONE = new Origin() {};

  /// {@return the names of these workflows}
  default List<String> names() {
    return List.of();
  }

  /// {@return the name that the function sees} A fork keeps the name of its origin, so the names that the
  /// function derives from it stay, too.
  default Optional<String> firstName() {
    return Optional.empty();
  }

  /// {@return the idempotency key that a call has now}
  default String key(String firstKey) {
    return firstKey;
  }

  default Optional<Instant> firstUse(String key) {
    return Optional.empty();
  }

  default boolean hasSucceeded(String key) {
    return false;
  }

  /// {@return the result that replaces an attempt whose key the external service may have forgotten}
  default Optional<Encoded> keptResult(String key) {
    return Optional.empty();
  }

  /// Whether the origin has begun a further call after so many calls.
  default boolean hasPassed(int calls) {
    return false;
  }

  /// {@return the origin's answer of `flow.changed` after so many calls} With another answer, the function
  /// could pay in a second way.
  default Optional<Boolean> keptAnswer(Call change, int calls) {
    return Optional.empty();
  }
}
