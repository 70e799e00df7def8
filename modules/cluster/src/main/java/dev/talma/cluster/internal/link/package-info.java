/// Connects this node with one other node. A [PeerLink] outlives sessions: its [ReliableChannel]
/// keeps the order of the messages, and delivers each of them once, until the other node is lost.
/// This package also has the wire format of these messages ([MessageFrameCodec]), and the
/// back-pressure for each receiving actor ([InboundFlowControl]). It uses none of `remoting`,
/// `sharding` and `node`.
@NullMarked
package dev.talma.cluster.internal.link;

import org.jspecify.annotations.NullMarked;
