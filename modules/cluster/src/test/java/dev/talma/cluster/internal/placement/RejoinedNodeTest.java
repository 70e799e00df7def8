package dev.talma.cluster.internal.placement;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.Origin;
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
  private final Origin origin = new Origin(1, peer);
  private final Placement placement = new Placement(self, 1);

  @Test
  @Tag("C-6")
  void messagesOfPeerAreRefusedUntilPeerKnowsOfReturn() {
    List<Action> _ = placement.follow(Views.view(origin, 4, members, List.of("counter")));
    List<Action> _ = placement.received(peer, new PlacementMessage.Follows(origin, 4));
    assertFalse(placement.isOutdated(peer));
    placement.removed();
    assertTrue(placement.isOutdated(peer));
    members.set(0, new AgreedMember(self, members.getFirst().address(), 1, Set.of(), 6, false));
    List<Action> _ = placement.follow(Views.view(origin, 6, members, List.of("counter")));
    assertTrue(placement.isOutdated(peer));
    List<Action> _ = placement.received(peer, new PlacementMessage.Follows(origin, 6));
    assertFalse(placement.isOutdated(peer));
  }

  @Test
  @Tag("C-47")
  void messagesOfRemovedPeerAreRefusedUntilItKnowsOfItsReturn() {
    List<Action> _ =
        placement.follow(Views.view(origin, 5, members.subList(0, 1), List.of("counter")));
    List<Action> _ = placement.received(peer, new PlacementMessage.Follows(origin, 4));
    assertTrue(placement.isOutdated(peer));
    members.set(1, new AgreedMember(peer, members.getLast().address(), 1, Set.of(), 6, false));
    List<Action> _ = placement.follow(Views.view(origin, 6, members, List.of("counter")));
    assertTrue(placement.isOutdated(peer));
    List<Action> _ = placement.received(peer, new PlacementMessage.Follows(origin, 6));
    assertFalse(placement.isOutdated(peer));
  }
}
