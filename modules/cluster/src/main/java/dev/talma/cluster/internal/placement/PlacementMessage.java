package dev.talma.cluster.internal.placement;

import dev.talma.cluster.internal.agreement.ClusterIdentity;
import java.util.Set;

/// The messages with which nodes move actors. These messages use the same links as the messages
/// between actors. So all of them arrive in the order of sending.
public sealed interface PlacementMessage {

  /// The sender follows a view, and sends all later messages to the owners in this view. The
  /// receiver must follow the same view, or a later view, before it handles these messages.
  ///
  /// @param identity the cluster to which the view belongs
  /// @param number the number of the view
  record Follows(ClusterIdentity identity, long number) implements PlacementMessage {}

  /// The sender has sent some of the actors that have to move: their states and waiting messages
  /// came before this message.
  ///
  /// @param since the number of the view with which the moves have begun
  /// @param part the number of this part, from 1
  /// @param busy the [hashes][NamedActorKey#hash()] of the actors that are still missing, because
  ///   they handle a message
  record Sent(long since, int part, Set<Long> busy) implements PlacementMessage {
    /// Copies the set.
    public Sent {
      busy = Set.copyOf(busy);
    }
  }

  /// Answers [Sent]: the sender has received this part.
  ///
  /// @param since the number of the view
  /// @param part the number of the part
  record Received(long since, int part) implements PlacementMessage {}

  /// Answers [Received]: the sender has no copy of these actors any more, so the receiver may start
  /// them.
  ///
  /// @param since the number of the view
  /// @param part the number of the part
  record Released(long since, int part) implements PlacementMessage {}
}
