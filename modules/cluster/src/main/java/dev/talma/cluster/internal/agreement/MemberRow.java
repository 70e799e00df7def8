package dev.talma.cluster.internal.agreement;

/// What an engine keeps about one node.
///
/// @param beat the heartbeat counter: the number of the node's last renewal
/// @param follows the number of the view that the node followed at this renewal; 0 for none
/// @param revoked the node gets no lease if it has joined with this view, or with an earlier one
/// @param report what the node has said about itself
public record MemberRow(long beat, long follows, long revoked, NodeReport report) {}
