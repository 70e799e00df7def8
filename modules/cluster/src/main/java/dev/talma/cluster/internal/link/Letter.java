package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.remote.Parcel;
import java.util.Map;
import java.util.Optional;

/// A message or a signal for an actor of another node.
///
/// @param kind the kind of message or signal
/// @param target the receiver
/// @param from the sender, if there is one
/// @param message the message; an empty text for a signal
/// @param ticket the ask that waits for a reply, if there is one
/// @param reason the exit reason, for a stop or for the exit of a linked actor
/// @param trace the trace of the message, see [Parcel#traceFields(ActorRef)]
/// @param taken a task that must be run when the letter does not wait on this node any more; the
///   task may run more than once
public record Letter(
    Parcel.Kind kind,
    Target target,
    Optional<ActorRef<?>> from,
    Object message,
    Optional<Ticket> ticket,
    Optional<ExitReason> reason,
    Map<String, String> trace,
    Runnable taken) {

  /// Creates a letter that does not come from another node.
  public Letter(
      Parcel.Kind kind,
      Target target,
      Optional<ActorRef<?>> from,
      Object message,
      Optional<Ticket> ticket,
      Optional<ExitReason> reason,
      Map<String, String> trace) {
    this(kind, target, from, message, ticket, reason, trace, () -> {});
  }

  public Letter withMessage(Object other) {
    return new Letter(kind, target, from, other, ticket, reason, trace, taken);
  }
}
