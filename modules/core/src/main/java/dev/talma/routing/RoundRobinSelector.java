package dev.talma.routing;

import dev.talma.ActorRef;
import java.util.List;

/// Chooses the routees in turn. A routee that waits for its restart misses its turn, unless all
/// routees wait.
final class RoundRobinSelector<M> implements RouteeSelector<M> {
  private int next;

  @Override
  public int choose(M message, List<ActorRef<M>> routees) {
    int chosen = next < routees.size() ? next : 0;
    for (int i = 0; i < routees.size() && routees.get(chosen).isRestarting(); i++) {
      chosen = (chosen + 1) % routees.size();
    }
    next = chosen + 1;
    return chosen;
  }
}
