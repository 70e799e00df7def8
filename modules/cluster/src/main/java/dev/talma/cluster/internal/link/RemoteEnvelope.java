package dev.talma.cluster.internal.link;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.remote.RoutableEnvelope;
import java.util.Map;
import java.util.Optional;

/// A message or a signal for an actor of another node.
///
/// @param kind the kind of message or signal
/// @param target the receiver
/// @param from the sender, if there is one
/// @param message the message; an empty text for a signal
/// @param askId the ask that waits for a reply, if there is one
/// @param reason the exit reason, for a stop or for the exit of a linked actor
/// @param trace the trace of the message, see [RoutableEnvelope#traceFields(ActorRef)]
/// @param taken a task that must be run when the envelope does not wait on this node any more; the
///   task may run more than once
public record RemoteEnvelope(
    RoutableEnvelope.Kind kind,
    RemoteTarget target,
    Optional<ActorRef<?>> from,
    Object message,
    Optional<RemoteAskId> askId,
    Optional<ExitReason> reason,
    Map<String, String> trace,
    Runnable taken) {

  /// Creates an envelope that does not come from another node.
  public RemoteEnvelope(
      RoutableEnvelope.Kind kind,
      RemoteTarget target,
      Optional<ActorRef<?>> from,
      Object message,
      Optional<RemoteAskId> askId,
      Optional<ExitReason> reason,
      Map<String, String> trace) {
    this(kind, target, from, message, askId, reason, trace, () -> {});
  }

  public RemoteEnvelope withMessage(Object other) {
    return new RemoteEnvelope(kind, target, from, other, askId, reason, trace, taken);
  }
}
