package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.plumbing.SystemMessage;
import java.util.List;

/// Follows the asks of blocked actors from node to node, to find a deadlock: see
/// [AskDeadlockDetector]. The probe goes to an actor that was asked. If this actor is itself
/// blocked in an ask, the probe goes on to the next actor.
///
/// @param origin the actor that has sent the first probe
/// @param ask the number of the ask in which this actor is blocked, see [BlockingAsk#number()]
/// @param asker the last actor on the way of the probe
/// @param actors the actors on the way of the probe, as texts; the last actor is `asker`
public record WaitProbe(ActorRef<?> origin, long ask, ActorRef<?> asker, List<String> actors)
    implements SystemMessage {

  /// The envelope of a probe. The probe does not wait in the mailbox, because the actor is blocked.
  static final class Carrier extends Envelope {
    private final WaitProbe probe;

    Carrier(WaitProbe probe) {
      super(probe, null);
      this.probe = probe;
    }

    @Override
    boolean isSystem() {
      return true;
    }

    @Override
    public boolean isCounted() {
      return false;
    }

    @Override
    public Object message() {
      return probe;
    }

    @Override
    boolean deliverLocally(ActorCell<?> cell, boolean atOnce) {
      AskDeadlockDetector.arrived(probe, cell);
      return true;
    }
  }
}
