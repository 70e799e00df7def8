package dev.talma.cluster.internal.node;

import dev.talma.remote.RoutableEnvelope;
import dev.talma.remote.Route;
import java.util.function.Consumer;

/// A route that gives all messages and signals to the test. The route ignores watches.
record Carrier(Consumer<RoutableEnvelope> taker) implements Route {
  @Override
  public void carry(RoutableEnvelope envelope) {
    taker.accept(envelope);
  }

  @Override
  public void watch(boolean starts) {}

  @Override
  public void unwatch() {}
}
