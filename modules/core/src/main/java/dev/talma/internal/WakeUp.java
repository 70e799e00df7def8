package dev.talma.internal;

import dev.talma.plumbing.SystemMessage;

/// Starts a named actor that has to run, although no other actor has sent it a message.
///
/// @param isDue whether the store's wake-up time for the actor has come
public record WakeUp(boolean isDue) implements SystemMessage {}
