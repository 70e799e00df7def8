package dev.talma.internal.durable.delivery;

import dev.talma.durable.Retries;
import dev.talma.durable.StoredFailure;
import dev.talma.plumbing.Pauses;
import java.time.Duration;
import java.util.random.RandomGenerator;

/// Decides what becomes of a stored message, a reminder or a request that has not taken effect. No
/// decision deletes the work.
public sealed interface RetryDecision {

  /// The work comes again.
  ///
  /// @param pause the time before the next attempt
  /// @param attempts how many attempts the program has failed so far
  record Again(Duration pause, int attempts) implements RetryDecision {}

  /// The work does not come again by itself. A message or a reminder is parked; a request counts as
  /// handled, without a reply.
  ///
  /// @param status [StoredFailure.Status#PARKED] or [StoredFailure.Status#PARTLY_DONE]
  /// @param attempts how many attempts the program has failed
  record Parked(StoredFailure.Status status, int attempts) implements RetryDecision {}

  /// Why an attempt has failed.
  enum Cause {
    /// An exception of the program, or a change that can never be stored.
    PROGRAM,
    /// A shutdown, a move, a lost node, an outage of the store, or a failed start.
    RUNTIME,
    /// Either of these, after the work had stored changes of its own.
    PARTLY_DONE
  }

  /// {@return what becomes of work after a failed attempt}
  ///
  /// @param attempts how many earlier attempts the program has failed
  /// @param interruptions how many attempts in a row the runtime has failed before this one
  static RetryDecision of(
      Cause cause, int attempts, int interruptions, Retries retries, RandomGenerator random) {
    return switch (cause) {
      case PARTLY_DONE -> new Parked(StoredFailure.Status.PARTLY_DONE, attempts);
      case RUNTIME -> new Again(pauseAfter(interruptions), attempts);
      case PROGRAM ->
          attempts + 1 < retries.attempts()
              ? new Again(retries.backoff().delay(attempts, random), attempts + 1)
              : new Parked(StoredFailure.Status.PARKED, attempts + 1);
    };
  }

  /// {@return no pause at first, because most moves are over at once; then 0.1 s, doubled up to 5
  /// s}
  static Duration pauseAfter(int interruptions) {
    return interruptions == 0
        ? Duration.ZERO
        : Duration.ofMillis(Pauses.doubled(100, interruptions - 1, 5_000));
  }
}
