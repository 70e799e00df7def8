package dev.talma.internal;

import dev.talma.Done;
import dev.talma.plumbing.SystemRequest;

/// A stored [dev.talma.plumbing.Cast] as it goes to another node. A node of an older release does not
/// know this class, and so cannot mistake the cast for a plain message.
///
/// @param delivery the message that the cast carries
/// @param <M> the type of the receiver's messages
public record CastDelivery<M>(Delivery<M> delivery) implements SystemRequest<Done> {

  @Override
  public Object carried() {
    return delivery.message();
  }

  @Override
  public Class<?> answeredAs() {
    return delivery.answeredAs();
  }
}
