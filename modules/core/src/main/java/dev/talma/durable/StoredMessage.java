package dev.talma.durable;

import java.time.Instant;

/// A message from a durable actor to a named actor. The store keeps the message until the receiver
/// has handled it.
///
/// @param number unique among the messages of the sender; a later message has a higher number
/// @param target the actor that has to get the message
/// @param sent when the message was sent
/// @param message the message, as text
public record StoredMessage(long number, ActorId target, Instant sent, String message) {}
