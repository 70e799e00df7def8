package dev.talma.codec.format.json;

import dev.talma.ActorRef;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;

/// Rejects each reference to an actor, for values that are converted without an actor system.
final class NoReferences implements References {
  private static final String REASON = "This value cannot contain a reference to an actor";

  @Override
  public ActorId identify(ActorRef<?> reference) {
    throw new IllegalArgumentException(REASON);
  }

  @Override
  public ActorRef<?> refer(ActorId actor) {
    throw new IllegalArgumentException(REASON);
  }
}
