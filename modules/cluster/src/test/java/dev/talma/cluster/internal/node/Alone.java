package dev.talma.cluster.internal.node;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.remote.Extension;
import dev.talma.remote.Gateway;
import dev.talma.remote.RoutableEnvelope;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;

/// An [Extension] for a system without other nodes: all named actors run here.
///
/// @param lease whether the lease of the node is valid
/// @param onLeft gets the calls of [#onUnhandledMessages]
record Alone(
    Gateway gateway, BooleanSupplier lease, BiConsumer<ActorRef<?>, List<RoutableEnvelope>> onLeft)
    implements Extension {
  Alone(Gateway gateway) {
    this(gateway, () -> true, (_, _) -> {});
  }

  @Override
  public void onUnhandledMessages(ActorRef<?> ref, List<RoutableEnvelope> messages) {
    onLeft.accept(ref, messages);
  }

  @Override
  public ActorSystem system() {
    return gateway.local();
  }

  @Override
  public ActorRef<?> named(ActorId name) {
    return gateway
        .local()
        .via(
            name.toString(),
            () -> gateway.local().find(Gateway.path(name.type(), name.name())).map(Alone::untyped));
  }

  @SuppressWarnings("unchecked") // the tests send only messages of the protocol
  private static ActorRef<Object> untyped(ActorRef<?> ref) {
    return (ActorRef<Object>) ref;
  }

  @Override
  public void onIdle(ActorRef<?> ref) {}

  @Override
  public boolean hasLease() {
    return lease.getAsBoolean();
  }

  @Override
  public <M> ActorRef<M> actor(ActorType<M> type, String name) {
    return gateway.start(type, name, Optional.empty());
  }
}
