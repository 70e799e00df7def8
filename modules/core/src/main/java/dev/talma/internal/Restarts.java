package dev.talma.internal;

import dev.talma.ActorRef;

/// Tells routers which routees cannot take a message now.
public final class Restarts {
  private Restarts() {}

  /// {@return whether an actor has crashed, and waits in its back-off} False for an actor on
  /// another node.
  ///
  /// @param ref the actor
  public static boolean isDelayed(ActorRef<?> ref) {
    ActorRef<?> actor = ref instanceof NamedRef<?> named ? named.latest() : ref;
    return actor instanceof ActorRuntime<?> cell
        && cell.crashes != null
        && cell.crashes.isDelayed();
  }
}
