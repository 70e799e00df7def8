package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.remote.RoutableEnvelope;

/// A message or a signal for a named actor that was taken back from the queue of a link.
///
/// @param target the actor
/// @param envelope the message or signal
/// @param source the node of the sender
public record UnsentEnvelope(RemoteTarget.Named target, RoutableEnvelope envelope, NodeId source) {}
