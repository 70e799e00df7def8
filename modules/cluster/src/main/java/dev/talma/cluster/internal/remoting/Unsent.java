package dev.talma.cluster.internal.remoting;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.Target;
import dev.talma.remote.Parcel;

/// A message or a signal for a named actor that was taken back from the queue of a link.
///
/// @param target the actor
/// @param parcel the message or signal
/// @param source the node of the sender
public record Unsent(Target.Named target, Parcel parcel, NodeId source) {}
