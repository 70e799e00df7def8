package dev.talma.cluster.internal.transport;

import java.util.Optional;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.IntFunction;

/// The objects that all sessions of a network share.
///
/// @param settings the settings of the network
/// @param tls creates the TLS handlers of new connections; empty without TLS
/// @param self the description of this node
/// @param handshakeData returns further data of this node, in the given version of the protocol
/// @param sessionRegistry the sessions
/// @param listener gets the events of all sessions
/// @param errorLog logs errors
/// @param controlFrames counts the control frames that all sessions have sent
record SessionContext(
    NetworkSettings settings,
    Optional<TlsHandlerFactory> tls,
    Hello self,
    IntFunction<byte[]> handshakeData,
    SessionRegistry sessionRegistry,
    SessionListener listener,
    ThrottledErrorLog errorLog,
    LongAdder controlFrames) {}
