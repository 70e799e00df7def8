package dev.talma.cluster.internal.placement;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.Views;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests a node that was removed, and has joined again.
class RejoinedNodeTest {
  private final List<AgreedMember> members = Views.members(2);
  private final NodeId self = members.getFirst().id();
  private final NodeId peer = members.getLast().id();
  private final ClusterIdentity identity = new ClusterIdentity(1, peer);
  private final Placement placement = new Placement(self, 1);

  @Test
  @Tag("C-6")
  void messagesOfPeerAreRefusedUntilPeerKnowsOfReturn() {
    List<PlacementAction> _ =
        placement.follow(Views.view(identity, 4, members, List.of("counter")));
    List<PlacementAction> _ = placement.onMessage(peer, new PlacementMessage.Follows(identity, 4));
    assertFalse(placement.isOutdated(peer));
    placement.onRemoved();
    assertTrue(placement.isOutdated(peer));
    members.set(0, new AgreedMember(self, members.getFirst().address(), 1, Set.of(), 6, false));
    List<PlacementAction> _ =
        placement.follow(Views.view(identity, 6, members, List.of("counter")));
    assertTrue(placement.isOutdated(peer));
    List<PlacementAction> _ = placement.onMessage(peer, new PlacementMessage.Follows(identity, 6));
    assertFalse(placement.isOutdated(peer));
  }

  @Test
  @Tag("C-47")
  void messagesOfRemovedPeerAreRefusedUntilItKnowsOfItsReturn() {
    List<PlacementAction> _ =
        placement.follow(Views.view(identity, 5, members.subList(0, 1), List.of("counter")));
    List<PlacementAction> _ = placement.onMessage(peer, new PlacementMessage.Follows(identity, 4));
    assertTrue(placement.isOutdated(peer));
    members.set(1, new AgreedMember(peer, members.getLast().address(), 1, Set.of(), 6, false));
    List<PlacementAction> _ =
        placement.follow(Views.view(identity, 6, members, List.of("counter")));
    assertTrue(placement.isOutdated(peer));
    List<PlacementAction> _ = placement.onMessage(peer, new PlacementMessage.Follows(identity, 6));
    assertFalse(placement.isOutdated(peer));
  }
}
