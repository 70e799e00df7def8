package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Translator;
import dev.talma.internal.durable.io.ActorHost;
import dev.talma.spi.TimeSource;

/// The facts about an actor that stay the same from one load of its data to the next.
///
/// @param translator reads and writes the state, the messages and the replies of its type
public record DurableActorDependencies(
    ActorId id, ActorType<?> type, ActorHost host, Translator translator, TimeSource time) {}
