package dev.talma.durable;

import dev.talma.ActorRef;

/// Converts references within stored values into the type and the name of their actors, and back.
/// Only references to named actors can be stored, because other actors do not survive the end of
/// their process.
public interface References {

  /// {@return the type and the name of the actor of a reference}
  ///
  /// @param reference the reference
  /// @throws IllegalArgumentException if the actor is not a named actor
  ActorId identify(ActorRef<?> reference);

  /// {@return a reference to a named actor}
  ///
  /// @param actor the identity of the actor
  ActorRef<?> refer(ActorId actor);
}
