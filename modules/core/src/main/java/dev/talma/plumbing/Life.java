package dev.talma.plumbing;

import dev.talma.durable.ActorId;
import java.nio.charset.StandardCharsets;
import java.util.UUID;

/// One *life* of a durable actor's name. An erasure, an expiry and `deleteState` each end a life, and
/// the next state begins another one. Workflows store this record, so its names must stay.
///
/// @param actor the [hash][#hashOf] of the actor's type and name
/// @param id is random; the empty string for an actor without a stored state
/// @param erasures how often the name was erased before this life
public record Life(String actor, String id, long erasures) {
  /// {@return what stands for an actor in data that outlast its erasure}
  public static String hashOf(ActorId actor) {
    return UUID.nameUUIDFromBytes(actor.toString().getBytes(StandardCharsets.UTF_8)).toString();
  }

  /// Whether another life of the same actor is certainly not this one.
  public boolean differsFrom(Life other) {
    return erasures != other.erasures
        || (!id.isEmpty() && !other.id.isEmpty() && !id.equals(other.id));
  }
}
