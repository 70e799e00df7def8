package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.TaskResult;
import dev.talma.plumbing.BehaviourMessage;
import dev.talma.plumbing.SystemMessage;
import dev.talma.plumbing.SystemRequest;
import java.util.Objects;

/// The messages to a server that are not part of its protocol.
sealed interface ServerMessage extends SystemMessage {

  /// A message for `handleCast`.
  record Cast<M>(M message) implements ServerMessage, dev.talma.plumbing.Cast {
    public Cast {
      Objects.requireNonNull(message, "message");
    }

    @Override
    public Object carried() {
      return message;
    }
  }

  /// Asks the server to reply when its `init` has returned.
  record AwaitStart() implements ServerMessage, SystemRequest<Boolean> {
    static final AwaitStart INSTANCE = new AwaitStart();
  }

  /// A message of a server to itself. The message does not belong to the server's protocol, so
  /// [#asMessage()] casts it without a check. The cast is safe, because only the server itself sees
  /// the message.
  sealed interface ToSelf extends BehaviourMessage {

    /// {@return this message, with the message type of the server's mailbox}
    @SuppressWarnings({"unchecked", "TypeParameterUnusedInFormals"})
    default <M> M asMessage() {
      return (M) this;
    }
  }

  /// The message of the timer in [IdleTimer].
  record IdleTick() implements ToSelf {}

  /// The message of the timer in [PendingEvents].
  record PendingTick() implements ToSelf {}

  /// The timeout of a state machine has expired.
  record TimeoutTick(TimeoutKey key) implements ToSelf {}

  /// A task has ended.
  record TaskEnd(ActorRef<?> task, TaskResult<?> result) implements ToSelf {}
}
