package dev.talma.internal.work;

/// The conditions for which a durable actor may have to wait.
public enum DurableActorWaitCondition {
  /// The stored state is known.
  LOADED,
  /// Few enough units of work and outputs wait for the store.
  ROOM,
  /// All units of work are stored, and their outputs are sent.
  SETTLED,
  /// The store has answered the question of the actor.
  ANSWERED
}
