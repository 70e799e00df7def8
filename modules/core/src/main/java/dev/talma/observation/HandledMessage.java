package dev.talma.observation;

/// A message that an actor has handled, as an entry of a [history][SystemEvent.Crashed#history()].
///
/// @param actor the actor, as a text with the name of its system
/// @param messageType the class of the message
public record HandledMessage(String actor, String messageType) {}
