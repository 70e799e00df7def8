package dev.talma.observation;

import dev.talma.ActorRef;
import java.util.Optional;

/// A message that was sent and that no actor will handle.
///
/// @param message the message
/// @param target the actor to which the message was sent
/// @param sender the actor that sent the message; empty if the sender was no actor
/// @param reason why no actor will handle it
public record DeadLetter(
    Object message, ActorRef<?> target, Optional<ActorRef<?>> sender, Reason reason) {

  /// Why no actor will handle a message.
  public enum Reason {
    /// The target had ended before the send.
    NO_PROCESS,
    /// The target stopped or was killed before it took the message from its mailbox, or was killed
    /// while it handled the message.
    STOPPED,
    /// The target crashed while it handled the message, or crashed earlier and was not restarted.
    CRASHED,
    /// The mailbox of the target was full and dropped the message: see
    /// [Overflow][dev.talma.Overflow].
    OVERFLOW,
    /// The asker had stopped waiting before the target took the request from its mailbox.
    ABANDONED,
    /// The message is for a behaviour that the target is not built on, such as a cast to a plain
    /// actor, or it comes from another node and is not of the target's protocol.
    NOT_UNDERSTOOD,
    /// The message was for an actor on another node. The node of this actor was lost, or there was
    /// no connection.
    NODE_LOST
  }
}
