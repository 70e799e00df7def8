package dev.talma.internal;

import dev.talma.Done;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.plumbing.SystemRequest;

/// A stored message as it goes to another node. [StoredMessageTransport.Header] explains the
/// fields.
///
/// @param <M> the type of the receiver's messages
public record Delivery<M>(MessageId id, boolean repeated, M message, long after, int retries)
    implements SystemRequest<Done> {

  @Override
  public Object carried() {
    return message;
  }

  /// Nodes find the type of a reply only by a [dev.talma.Request] without type parameters.
  @Override
  public Class<?> answeredAs() {
    return DeliveryProbe.class;
  }
}
