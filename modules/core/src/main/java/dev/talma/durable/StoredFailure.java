package dev.talma.durable;

import java.time.Instant;
import java.util.Optional;

/// What a store keeps about a message or a reminder that has failed, or is only partly done.
///
/// @param id unique in the store; a second entry with the same id replaces the first one
/// @param owner the actor whose changes write this entry: the sender of the message, or the actor
///   of the reminder
/// @param receiver the actor that has to handle the work
/// @param reminder the key of the reminder; empty for a message
/// @param number the [number][StoredMessage#number()] of the message; without meaning for a reminder
/// @param origin when the message was sent, or when the reminder was due
/// @param message the message, as text
/// @param status what happens to the work next
/// @param attempts how many attempts have ended with an exception of the program
/// @param retries how often [ParkedWork#retry] has taken the work out of the parked work
/// @param time when the work was parked; for other work, when it comes again
/// @param error the last failure, as text: its [#summary()], and then its [#trace()]
public record StoredFailure(
    String id,
    ActorId owner,
    ActorId receiver,
    Optional<String> reminder,
    long number,
    Instant origin,
    String message,
    Status status,
    int attempts,
    int retries,
    Instant time,
    String error) {
  private static final String TRACE = "\nStack trace: ";

  /// What happens to the work next.
  public enum Status {
    /// The work comes again. Its [StoredMessage] or [StoredTimer] is still in the store.
    FAILING,
    /// The reminder was parked, and comes again. It has no [StoredTimer] any more.
    RELEASED,
    /// The actor is handling the reminder, and has stored a first part of its effects. Or it has
    /// deferred or forwarded the message, and waits for its answer.
    BEGUN,
    /// The work has used up its attempts, and has had no effect.
    PARKED,
    /// The work is parked, because it was interrupted after a part of its effects was stored.
    PARTLY_DONE;

    /// {@return whether the work waits for [ParkedWork#retry] or [ParkedWork#discard]}
    public boolean isParked() {
      return this == PARKED || this == PARTLY_DONE;
    }
  }

  /// {@return the error without its stack trace}
  public String summary() {
    int end = error.lastIndexOf(TRACE);
    return end < 0 ? error : error.substring(0, end);
  }

  /// {@return the stack trace at the end of the error; empty if it has none}
  public Optional<String> trace() {
    int begin = error.lastIndexOf(TRACE);
    return begin < 0 ? Optional.empty() : Optional.of(error.substring(begin + TRACE.length()));
  }
}
