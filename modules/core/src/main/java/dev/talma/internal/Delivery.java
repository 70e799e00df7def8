package dev.talma.internal;

import dev.talma.Done;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.spi.SystemRequest;

/// A message from a durable actor to another actor. The store keeps the message until the receiver
/// has handled it.
///
/// @param id the id of the message
/// @param repeated whether the receiver may have handled the message already
/// @param message the message
/// @param <M> the type of the receiver's messages
public record Delivery<M>(MessageId id, boolean repeated, M message)
    implements SystemRequest<Done> {

  @Override
  public Object carried() {
    return message;
  }
}
