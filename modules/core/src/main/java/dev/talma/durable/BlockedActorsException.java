package dev.talma.durable;

import java.util.Set;

/// Thrown by a store that works, but cannot serve some actors of a call now, for example because
/// another program has locked their rows. The runtime repeats the call at once for the other
/// actors, and later for these.
public final class BlockedActorsException extends StoreException {
  private static final long serialVersionUID = 1L;

  private final transient Set<ActorId> actors;

  /// Creates the exception.
  ///
  /// @param message names the failed action and the store, and says what to do
  /// @param cause the failure
  /// @param actors the blocked actors; empty if the store does not know them. The runtime then
  ///   tries each half of the group alone
  public BlockedActorsException(String message, Throwable cause, Set<ActorId> actors) {
    super(message, cause);
    this.actors = Set.copyOf(actors);
  }

  /// {@return the blocked actors; empty if the store does not know them}
  public Set<ActorId> actors() {
    return actors == null ? Set.of() : actors;
  }
}
