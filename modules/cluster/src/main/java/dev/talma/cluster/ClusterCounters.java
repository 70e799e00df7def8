package dev.talma.cluster;

/// Counts the messages and the named actors that went between a node and other nodes since the
/// start of the node.
///
/// @param sent messages and replies that this node has sent
/// @param received messages and replies that have arrived
/// @param lost messages and replies that the other node had not confirmed before that node was
///   lost; also states that were lost while their named actors moved
/// @param refused frames from other nodes that were malformed or not allowed
/// @param movedOut named actors that have moved from this node to another node
/// @param movedIn named actors that have moved to this node with a state
/// @param conflicts named actors that moved to this node while an actor of the same name ran here
///   already, for example after a network partition; the state that arrived was dropped
public record ClusterCounters(
    long sent,
    long received,
    long lost,
    long refused,
    long movedOut,
    long movedIn,
    long conflicts) {}
