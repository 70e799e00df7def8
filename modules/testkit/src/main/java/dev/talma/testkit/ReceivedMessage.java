package dev.talma.testkit;

import dev.talma.ActorRef;
import dev.talma.ReplyTo;
import java.util.Optional;

/// A message that a probe has received.
///
/// @param replyTo the right to reply, if the message is a request
record ReceivedMessage(
    Object message, Optional<ActorRef<?>> sender, Optional<ReplyTo<Object>> replyTo) {

  @Override
  public String toString() {
    return ValueFormatter.of(message) + sender.map(from -> " from " + from.path()).orElse("");
  }
}
