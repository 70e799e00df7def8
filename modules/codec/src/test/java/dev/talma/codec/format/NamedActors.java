package dev.talma.codec.format;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;

/// Converts references for [JsonTranslator]. A reference belongs to a named actor if its path
/// contains a type and a name, as in `/account/alice`.
record NamedActors(NamedRefs refs) implements References {

  NamedActors() {
    this(new NamedRefs());
  }

  @Override
  public ActorId identify(ActorRef<?> reference) {
    String[] parts = reference.path().split("/", 3);
    if (parts.length != 3) {
      throw new IllegalArgumentException(reference.path() + " is no named actor");
    }
    return new ActorId(parts[1], parts[2]);
  }

  @Override
  public ActorRef<?> refer(ActorId actor) {
    if (actor.type().equals("unknown")) {
      throw new IllegalArgumentException("There is no type unknown");
    }
    return refs.ref("/" + actor.type() + "/" + actor.name());
  }

  /// {@return a translator for an actor type with the given state and messages}
  JsonTranslator translator(Class<?> state, Class<?> messages) {
    return JsonTranslator.of(type(messages).withState(state), this);
  }

  private static <M> ActorType<M> type(Class<M> messages) {
    return ActorType.of("account", messages, () -> (_, _) -> {});
  }
}
