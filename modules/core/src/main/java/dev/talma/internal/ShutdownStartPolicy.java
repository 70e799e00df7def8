package dev.talma.internal;

import dev.talma.internal.work.CommitHooks;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/// Decides which named actors may still start while a system shuts down (CL-2), so that the work
/// which the system has accepted can finish.
///
/// *Threading*: any thread.
final class ShutdownStartPolicy {
  /// False after `terminate()`, which stops actors without this object.
  volatile boolean isOpen;

  private final ActorCell<?> top;

  /// Actors with a higher id have started during the shutdown.
  private final long lastId;

  /// The named actors in memory that the shutdown has stopped. Their states are gone.
  private final Set<String> stopped = ConcurrentHashMap.newKeySet();

  ShutdownStartPolicy(ActorCell<?> top) {
    this.top = top;
    this.lastId = top.system.nextId();
  }

  /// Called before the shutdown stops an actor.
  void onStopping(ActorCell<?> cell) {
    if (cell.isNamed && cell.givenName != null && cell.commitHooks() == CommitHooks.NONE) {
      stopped.add(cell.givenName);
    }
  }

  /// Whether the current thread may start an actor.
  boolean allows(ActorCell<?> actor) {
    return isOpen
        && actor.owner == top
        && actor.isNamed
        && !top.isKilled()
        && !stopped.contains(actor.givenName)
        && isCalledByAcceptedWork();
  }

  /// An actor that has started late counts only while another actor waits for its reply. Otherwise
  /// steady traffic could keep the system from ending.
  private boolean isCalledByAcceptedWork() {
    if (!(ActorThreadLookup.currentCell() instanceof ActorRuntime<?> caller)
        || caller.system != top.system) {
      return false;
    }
    Envelope message = caller.latest();
    if (caller.isNamed && caller.id > lastId) {
      return message instanceof AskEnvelope ask && ask.sender != null && ask.pending.isOpen();
    }
    return message != null || (caller.owner != top && caller.runEndReason == null);
  }
}
