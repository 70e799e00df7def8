package dev.talma.internal;

import dev.talma.Done;
import dev.talma.plumbing.SystemRequest;

/// A stored [dev.talma.plumbing.Cast] as it goes to another node. This class is part of the
/// protocol between nodes, and tells the cast from a plain message.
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
