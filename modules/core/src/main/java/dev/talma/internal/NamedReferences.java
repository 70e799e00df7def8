package dev.talma.internal;

import dev.talma.ActorRef;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;

/// Finds named actors for the references in stored values.
///
/// @param system the system that uses the store
record NamedReferences(LocalSystem system) implements References {

  @Override
  public ActorId identify(ActorRef<?> reference) {
    return system.typedActors().identify(reference);
  }

  @Override
  public ActorRef<?> refer(ActorId actor) {
    return system.typedActors().refer(actor);
  }
}
