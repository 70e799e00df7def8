package dev.talma.routing;

import dev.talma.ActorRef;
import java.util.List;

/// Chooses the routee with the shortest queue. The message that an actor is handling is not in its
/// queue, so an actor with an empty queue may be busy. Therefore, routees with equally short queues
/// take turns.
final class LeastLoaded<M> implements Choice<M> {
  private int next;

  @Override
  public int choose(M message, List<ActorRef<M>> routees) {
    int size = routees.size();
    int chosen = next % size;
    int shortest = Integer.MAX_VALUE;
    for (int i = 0; i < size && shortest > 0; i++) {
      int index = (next + i) % size;
      int waiting = routees.get(index).waiting();
      if (waiting < shortest) {
        shortest = waiting;
        chosen = index;
      }
    }
    next = chosen + 1;
    return chosen;
  }
}
