package dev.talma.internal.work;

import dev.talma.durable.ActorId;

/// Where an actor has forwarded a request with an id. If the forwarder has stored effects, its
/// handler must not run again. So a repeated request without an outcome takes this way at once.
///
/// @param message the forwarded request
public record ForwardedRequest(ActorId to, Object message) {}
