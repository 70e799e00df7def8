/// Sends messages, replies and signals to actors of other nodes, over links. [OutboundEncoder]
/// encodes and sends them, [PendingRemoteAsks] matches replies with their asks, and
/// [ExportedActors] knows the unnamed actors whose references were sent between nodes. This package
/// knows nothing about where named actors live.
@NullMarked
package dev.talma.cluster.internal.remoting;

import org.jspecify.annotations.NullMarked;
