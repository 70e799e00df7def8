package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.util.List;
import java.util.Optional;

/// How a node with seeds could take part in creating a cluster.
///
/// @param self the node
/// @param state whether the node would take part
/// @param known the last view that the node has followed; empty if there is none
/// @param votes whether the node still has its vote in the cluster of that view
/// @param voters the lists of voters with which that cluster may run, as far as the node knows
/// @param attempts the voters of each new cluster that the node has agreed to since then
public record FoundingStatus(
    Voter self,
    State state,
    Optional<Known> known,
    boolean votes,
    List<List<Voter>> voters,
    List<List<Voter>> attempts) {

  /// Whether a node would take part in creating a cluster.
  public enum State {
    /// The node has lately heard of a running cluster, or of one that is being created.
    SETTLED,
    /// The node would take part.
    ADRIFT,
    /// The node is about to leave.
    LEAVING,
    /// The node never votes.
    CLIENT
  }

  /// Identifies a view.
  public record Known(ClusterIdentity identity, long number) {
    public static Known of(View view) {
      return new Known(view.identity(), view.number());
    }
  }

  /// A node that votes, or could vote.
  ///
  /// @param address empty if it is not known
  public record Voter(NodeId id, Optional<Address> address) {
    /// Returns whether this node is the other node, or has replaced it.
    public boolean standsFor(Voter other) {
      return id.name().equals(other.id.name())
          || (address.isPresent() && address.equals(other.address));
    }
  }

  /// Returns whether the node has never belonged to a cluster, as far as it knows.
  public boolean isFresh() {
    return known.isEmpty() && attempts.isEmpty();
  }

  /// {@return the status with which a node that has a database asks whether a peer has a lease} It
  /// is that of a client without an address, because every node answers a client.
  static FoundingStatus inquiry(NodeId self, View view) {
    return new FoundingStatus(
        new Voter(self, Optional.empty()),
        State.CLIENT,
        Optional.of(Known.of(view)),
        false,
        List.of(),
        List.of());
  }

  boolean isInquiry() {
    return state == State.CLIENT && self.address().isEmpty();
  }
}
