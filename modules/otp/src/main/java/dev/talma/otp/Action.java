package dev.talma.otp;

import java.util.Objects;

/// Something that a [GenStateMachine] does in a transition besides the change of its state, such as
/// sending a reply. Methods of [GenStateMachine] create the actions.
public sealed interface Action permits Action.Reply, TransitionAction {

  /// Sends a reply. The methods [GenStateMachine#reply(dev.talma.Request, Object)] and
  /// [GenStateMachine#reply(dev.talma.ReplyTo, Object)] create this action, and check the type of
  /// the reply.
  final class Reply implements Action {
    /// A `Request` or a `ReplyTo`.
    final Object to;

    final Object value;

    Reply(Object to, Object value) {
      this.to = Objects.requireNonNull(to, "the request");
      this.value = Objects.requireNonNull(value, "the reply");
    }

    @Override
    public String toString() {
      return "Reply[" + value + "]";
    }
  }
}
