package dev.talma.remote;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.observation.DeadLetter;
import java.util.Map;
import java.util.Optional;

/// A message or signal to or from an actor on another node. The code that has the envelope must
/// send it, deliver it, or [report it][#reportUndeliverable] as undeliverable.
public interface RoutableEnvelope {
  /// The key of the [trace field][#traceFields] that has the history of the message.
  String HISTORY = "talma-history";

  /// The kinds of envelopes.
  enum Kind {
    /// A message of the actor's protocol.
    MESSAGE,
    /// A [dev.talma.plumbing.SystemMessage].
    SYSTEM_MESSAGE,
    /// A call of [ActorRef#stop(ExitReason)].
    STOP,
    /// A call of [ActorRef#kill()].
    KILL,
    /// The actor [#from()] has linked itself to the target.
    LINK,
    /// The actor [#from()] has ended its link with the target.
    UNLINK,
    /// The actor [#from()] has ended and was linked to the target.
    EXIT;

    /// {@return whether this kind is a message, and not a signal}
    public boolean isMessage() {
      return this == MESSAGE || this == SYSTEM_MESSAGE;
    }
  }

  /// {@return the kind of this envelope}
  Kind kind();

  /// {@return the message}
  ///
  /// @throws IllegalStateException if the envelope is a signal
  Object message();

  /// {@return the sender of the message, if it is an actor; for a link, unlink or exit, the linked
  /// actor}
  Optional<ActorRef<?>> from();

  /// {@return the ask that waits for the reply to this message, if there is one}
  Optional<PendingReply> ask();

  /// {@return the [trace][dev.talma.spi.Tracing] of the message as text; empty if there is none}
  ///
  /// @param target the actor that gets the message
  Map<String, String> traceFields(ActorRef<?> target);

  /// {@return the reason of a stop or exit}
  ///
  /// @throws IllegalStateException if the envelope has another kind
  ExitReason reason();

  /// Delivers the envelope to another actor, with its sender and its ask.
  ///
  /// @param target an actor on this or another node
  /// @return false if the target is on this node and has ended; then the caller still has the
  ///   envelope
  boolean passOn(ActorRef<?> target);

  /// Call this when an envelope from another node was sent to the next node, and does not wait on
  /// this node any more. Further calls have no effect.
  void onTaken();

  /// Reports that no actor will handle the envelope: its message becomes a dead letter, and its ask
  /// fails.
  ///
  /// @param target the actor to which the envelope was sent
  /// @param reason the reason for the dead letter
  /// @param failure the failure for the asker
  void reportUndeliverable(ActorRef<?> target, DeadLetter.Reason reason, AskFailure failure);

  /// As [#reportUndeliverable], if the ask already has an outcome.
  ///
  /// @param target the actor to which the envelope was sent
  /// @param reason the reason for the dead letter
  void reportDeadLetter(ActorRef<?> target, DeadLetter.Reason reason);

  /// {@return whether this message for a spawned actor is queued even if the connection is full, as a
  /// reply is} Its sender waits only if very many of them are queued.
  default boolean ignoresLimits() {
    return false;
  }

  /// Called on the sender's thread when this message for a spawned actor has been encoded.
  ///
  /// @param bytes the length of the frame
  default void onEncoded(int bytes) {}
}
