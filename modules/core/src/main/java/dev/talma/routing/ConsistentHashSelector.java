package dev.talma.routing;

import dev.talma.ActorRef;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;

/// Chooses the routee to which the message's key belongs.
final class ConsistentHashSelector<M> implements RouteeSelector<M> {
  private final Function<? super M, ?> key;
  private HashRing ring = HashRing.of(List.of());

  ConsistentHashSelector(Function<? super M, ?> key) {
    this.key = key;
  }

  @Override
  public void over(List<ActorRef<M>> routees) {
    // hash the path, not the reference, so that each key keeps its routee when the router restarts
    ring = HashRing.of(routees.stream().map(ActorRef::path).toList());
  }

  @Override
  public int choose(M message, List<ActorRef<M>> routees) {
    Object found =
        Objects.requireNonNull(
            key.apply(message), "The key function gave null; a message needs a key to be routed");
    return ring.find(found);
  }

  @Override
  public boolean anyWillDo() {
    return false;
  }
}
