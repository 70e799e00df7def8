package dev.talma.internal;

import dev.talma.plumbing.SystemMessage;

/// A [dev.talma.plumbing.RunningTimeout] on its way to the next actor of a name: see [HandoffTimeouts].
/// The codec sends it only to a node that has this class.
///
/// @param kind the kind, as the behaviour has named it
/// @param name the text of the name
/// @param content the text of the content; empty if the content is a message, or a deferred reply
/// @param leftNanos the time that was left at the move
public record MovedTimeout(String kind, String name, String content, long leftNanos)
    implements SystemMessage {

  /// A timeout whose content is a message of the actor's protocol.
  ///
  /// @param timeout the other parts of the timeout
  /// @param message the content
  /// @param <M> the type of the actor's messages
  public record WithMessage<M>(MovedTimeout timeout, M message) implements SystemMessage {
    @Override
    public Object carried() {
      return message;
    }
  }
}
