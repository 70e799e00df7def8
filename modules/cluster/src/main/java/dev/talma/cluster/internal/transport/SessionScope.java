package dev.talma.cluster.internal.transport;

import java.util.Optional;

/// The objects that all sessions of a network share.
///
/// @param settings the settings of the network
/// @param tls creates the TLS handlers of new connections; empty without TLS
/// @param self the description of this node
/// @param greeting further data of this node for every peer
/// @param peers the sessions
/// @param listener gets the events of all sessions
/// @param complaints logs errors
@SuppressWarnings("ArrayRecordComponent") // never compared, and never changed
record SessionScope(
    NetworkSettings settings,
    Optional<TlsSource> tls,
    Hello self,
    byte[] greeting,
    Peers peers,
    SessionListener listener,
    Complaints complaints) {}
