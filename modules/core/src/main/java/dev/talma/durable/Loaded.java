package dev.talma.durable;

import java.util.List;
import java.util.Optional;

/// The stored data of an actor, as [Store#load] returns them.
///
/// @param epoch the new epoch of the actor, see [Store]
/// @param revision the number of the last change; 0 if there was no change
/// @param state the state; empty if no state is stored, or if the state has expired
/// @param timers the stored timers; the actor still has to handle their messages
/// @param outbox the messages that are not confirmed yet, in the order of their numbers
public record Loaded(
    long epoch,
    long revision,
    Optional<String> state,
    List<StoredTimer> timers,
    List<StoredMessage> outbox) {}
