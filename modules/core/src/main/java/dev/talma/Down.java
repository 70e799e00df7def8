package dev.talma;

/// Tells an actor that a monitored actor has ended. A new actor can already use the name of the
/// monitored actor.
///
/// @param ref the actor that was monitored
/// @param reason why the actor ended; [ExitReason.NoProcess] if it had ended before the monitor was
///   made
public record Down(ActorRef<?> ref, ExitReason reason) implements Signal {}
