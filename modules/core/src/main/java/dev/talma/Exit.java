package dev.talma;

/// Tells an actor that a linked actor has ended. Only an actor that [traps
/// exits][Context#trapExits(java.util.function.Function)] gets this signal.
///
/// @param ref the actor that was linked
/// @param reason why the actor ended; [ExitReason.NoProcess] if it had ended before the link was
///   made
public record Exit(ActorRef<?> ref, ExitReason reason) implements Signal {}
