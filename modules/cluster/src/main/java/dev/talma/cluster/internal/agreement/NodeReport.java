package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.Map;
import java.util.Set;

/// What a node says about itself. A node repeats its report with each renewal, so a lost report
/// does no harm.
///
/// @param capabilities what the node can do; it never changes
/// @param phase whether the node stays, is about to leave, or has left
/// @param receipts the nodes from which this node has got all actors that had to move
/// @param leases the named leases that the node wants, each with a ticket; a new ticket asks for a
///   new lease
/// @param suspects the members that the node regards as failed
/// @param isMember whether the node regards itself as a member. A removed node joins again only
///   when it knows of its removal, and so has ended its former actors and links
/// @param isSeed whether the node is one of its own seeds
/// @param storeFails whether the node cannot reach the store of its durable actors
/// @param lastToken the highest fencing token of the other clusters that the node has belonged to
/// @param drains whether the node is closing, and still runs steps of workflows. It remains a full
///   member, but owns actors only if no other member can
public record NodeReport(
    NodeCapabilities capabilities,
    Phase phase,
    Set<HandoffReceipt> receipts,
    Map<String, Long> leases,
    Map<NodeId, SuspicionReason> suspects,
    boolean isMember,
    boolean isSeed,
    boolean storeFails,
    long lastToken,
    boolean drains) {
  /// Copies the collections.
  public NodeReport {
    receipts = Set.copyOf(receipts);
    leases = Map.copyOf(leases);
    suspects = Map.copyOf(suspects);
  }

  /// Whether a node stays, is about to leave, or has left.
  public enum Phase {
    /// The node wants to be a member.
    STAYS,
    /// The node is about to leave. Its named actors have to move to other nodes.
    LEAVES,
    /// The node runs no named actors any more, and its actors send no more messages.
    HAS_LEFT
  }

  /// {@return the first report of a node}
  public static NodeReport of(NodeCapabilities capabilities) {
    return new NodeReport(
        capabilities, Phase.STAYS, Set.of(), Map.of(), Map.of(), false, false, false, 0, false);
  }

  public NodeReport with(Phase other) {
    return new NodeReport(
        capabilities,
        other,
        receipts,
        leases,
        suspects,
        isMember,
        isSeed,
        storeFails,
        lastToken,
        drains);
  }

  public NodeReport with(Set<HandoffReceipt> those) {
    return new NodeReport(
        capabilities,
        phase,
        those,
        leases,
        suspects,
        isMember,
        isSeed,
        storeFails,
        lastToken,
        drains);
  }

  public NodeReport withLeases(Map<String, Long> wanted) {
    return new NodeReport(
        capabilities,
        phase,
        receipts,
        wanted,
        suspects,
        isMember,
        isSeed,
        storeFails,
        lastToken,
        drains);
  }

  public NodeReport withSuspects(Map<NodeId, SuspicionReason> those) {
    return new NodeReport(
        capabilities,
        phase,
        receipts,
        leases,
        those,
        isMember,
        isSeed,
        storeFails,
        lastToken,
        drains);
  }

  public NodeReport withSeed(boolean value) {
    return new NodeReport(
        capabilities,
        phase,
        receipts,
        leases,
        suspects,
        isMember,
        value,
        storeFails,
        lastToken,
        drains);
  }

  public NodeReport withStoreFails(boolean value) {
    return new NodeReport(
        capabilities,
        phase,
        receipts,
        leases,
        suspects,
        isMember,
        isSeed,
        value,
        lastToken,
        drains);
  }

  public NodeReport withDrains(boolean value) {
    return new NodeReport(
        capabilities,
        phase,
        receipts,
        leases,
        suspects,
        isMember,
        isSeed,
        storeFails,
        lastToken,
        value);
  }

  NodeReport withMember(boolean value) {
    return new NodeReport(
        capabilities,
        phase,
        receipts,
        leases,
        suspects,
        value,
        isSeed,
        storeFails,
        lastToken,
        drains);
  }

  NodeReport withLastToken(long token) {
    return new NodeReport(
        capabilities,
        phase,
        receipts,
        leases,
        suspects,
        isMember,
        isSeed,
        storeFails,
        token,
        drains);
  }
}
