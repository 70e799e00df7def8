package dev.talma.durable;

import java.time.Instant;
import java.util.Optional;

/// A request or a message that an actor has handled, and must not handle again.
///
/// @param request the id of the request or message
/// @param reply the reply, as text; empty string if there was no reply
/// @param at when the request or message was handled
/// @param message the id of the message, if a durable actor has sent it; empty for a request. The
///   store keeps this entry at least until it has deleted the message itself: see [Store#clean]
public record StoredReply(String request, String reply, Instant at, Optional<MessageId> message) {

  /// The reply to a request.
  ///
  /// @param request the id that the asker has given to the request
  /// @param reply the reply, as text; empty string if there was no reply
  /// @param at when the request was handled
  public StoredReply(String request, String reply, Instant at) {
    this(request, reply, at, Optional.empty());
  }

  /// The unique id of a [message][StoredMessage].
  ///
  /// @param sender the actor that has sent it
  /// @param number the number that the sender has given to the message
  public record MessageId(ActorId sender, long number) {

    /// {@return sender and number as one text}
    @Override
    public String toString() {
      return sender + "/" + number;
    }
  }
}
