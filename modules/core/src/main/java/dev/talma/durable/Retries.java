package dev.talma.durable;

import dev.talma.Backoff;
import java.time.Duration;
import java.util.Objects;

/// How often a stored message or a reminder is tried if the program throws an exception. After the
/// last attempt, the work is [parked][ParkedWork].
///
/// @param attempts the number of attempts, with the first one; at least 1
/// @param backoff the pauses between the attempts
/// @see dev.talma.ActorType#withRetries(Retries)
public record Retries(int attempts, Backoff backoff) {

  /// Throws an exception if there is no attempt.
  public Retries {
    Objects.requireNonNull(backoff, "backoff");
    if (attempts < 1) {
      throw new IllegalArgumentException(
          "Stored work needs at least 1 attempt, but was given " + attempts);
    }
  }

  /// {@return the default: 5 attempts, with pauses of 1, 2, 4 and 8 s}
  public static Retries standard() {
    return new Retries(5, new Backoff(Duration.ofSeconds(1), Duration.ofSeconds(8), 2, 0));
  }
}
