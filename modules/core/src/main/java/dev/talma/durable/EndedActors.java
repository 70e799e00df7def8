package dev.talma.durable;

import java.time.Instant;

/// The actors of a [Store] that have [marked their end][Journal#markEnded]. The runtime deletes them
/// after the retention of their type, and starts none of them for that.
public interface EndedActors {
  /// Deletes the states and journals of actors that have ended. One call deletes only a limited
  /// number of them.
  ///
  /// An actor stays while it has a [wake-up time][Change#wake()] or failed work. A parked message
  /// of the actor to itself keeps no actor, and stays parked. If the label of an actor has changed
  /// since its end, the actor is kept, and no longer counts as ended.
  ///
  /// @param type the name of the type
  /// @param latest the latest time of an end
  /// @return whether there is more to delete
  /// @throws StoreException if the store cannot be reached
  boolean deleteUntil(String type, Instant latest);
}
