package dev.talma.cluster.internal.node;

import dev.talma.remote.Parcel;
import dev.talma.remote.Route;
import java.util.function.Consumer;

/// A route that gives all messages and signals to the test. The route ignores watches.
record Carrier(Consumer<Parcel> taker) implements Route {
  @Override
  public void carry(Parcel parcel) {
    taker.accept(parcel);
  }

  @Override
  public void watch(boolean starts) {}

  @Override
  public void unwatch() {}
}
