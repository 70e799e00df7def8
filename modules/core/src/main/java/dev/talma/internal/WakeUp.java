package dev.talma.internal;

import dev.talma.spi.SystemMessage;

/// Starts a named actor that has work to do, such as a due reminder, although no other actor has
/// sent it a message. This message has no effect if the actor already runs.
public record WakeUp() implements SystemMessage {}
