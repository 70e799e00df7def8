package dev.talma.cluster.internal.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.ShardAllocation;
import dev.talma.cluster.internal.agreement.ShardMove;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.Views;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the later parts of a move whose first part is not confirmed.
class UnconfirmedPartTest {
  private final NodeId self = Views.id("self");
  private final NodeId peer = Views.id("peer");
  private final ClusterIdentity identity = new ClusterIdentity(1, self);
  private final ShardTransfer transfer = new ShardTransfer(peer, 3);
  private final Placement placement = new Placement(self, 1);

  @BeforeEach
  void sendFirstPart() {
    List<PlacementAction> _ =
        placement.follow(view(3, Map.of(0, new ShardMove(peer, Optional.of(self), 3))));
    List<PlacementAction> _ = placement.onMessage(peer, new PlacementMessage.Follows(identity, 3));
    assertEquals(List.of(send(1)), placement.onActorsReady(transfer));
  }

  private View view(long number, Map<Integer, ShardMove> moves) {
    List<NodeId> ids = List.of(self, peer);
    List<AgreedMember> members =
        ids.stream()
            .map(id -> new AgreedMember(id, new Address("x", 1), 1, Set.of(), 1, false))
            .toList();
    var types = Map.of("room", new ShardAllocation("", ids, moves));
    return new View(
        identity, number, List.of(), members, AgreementSettings.SHARDS, types, Map.of(), 0);
  }

  private PlacementAction send(int part) {
    return new PlacementAction.Send(transfer, part);
  }

  private PlacementAction drop(int part) {
    return new PlacementAction.Drop(transfer, part);
  }

  private PlacementAction release(int part) {
    return new PlacementAction.Tell(peer, new PlacementMessage.Released(3, part));
  }

  private List<PlacementAction> confirm(int part) {
    return placement.onMessage(peer, new PlacementMessage.Received(3, part));
  }

  private void sendSecondPartEarly() {
    assertEquals(List.of(), placement.onActorsReady(transfer));
    assertEquals(List.of(send(2)), placement.stopAwaitingAck(transfer, 1));
  }

  @Test
  @Tag("C-38")
  void nextPartWaitsForConfirmation() {
    assertEquals(List.of(), placement.onActorsReady(transfer));
    assertTrue(placement.awaitsAck(transfer, 1));
    assertEquals(List.of(drop(1), release(1), send(2)), confirm(1));
    assertFalse(placement.awaitsAck(transfer, 1));
  }

  @Test
  @Tag("C-38")
  void allPartsAreSentWithoutConfirmationAndNoCopyIsDropped() {
    sendSecondPartEarly();
    assertEquals(List.of(), placement.stopAwaitingAck(transfer, 2));
    assertEquals(List.of(send(3)), placement.onActorsReady(transfer));
  }

  @Test
  @Tag("C-38")
  void confirmationCountsForEarlierPartsAndOnlyOnce() {
    sendSecondPartEarly();
    assertEquals(List.of(), confirm(3));
    assertEquals(List.of(drop(1), drop(2), release(2)), confirm(2));
    assertEquals(List.of(), confirm(1));
    assertEquals(List.of(), confirm(2));
  }

  @Test
  @Tag("C-38")
  void noPartOvertakesPartThatIsNotOnLinkYet() {
    sendSecondPartEarly();
    assertEquals(List.of(), placement.onActorsReady(transfer));
    assertEquals(List.of(), placement.stopAwaitingAck(transfer, 1));
    assertEquals(List.of(drop(1), release(1)), confirm(1));
    assertEquals(List.of(drop(2), release(2), send(3)), confirm(2));
  }

  @Test
  @Tag("C-38")
  void cancelledStepDropsNoCopy() {
    sendSecondPartEarly();
    assertTrue(placement.follow(view(4, Map.of())).contains(new PlacementAction.Cancel(transfer)));
    assertEquals(List.of(), placement.stopAwaitingAck(transfer, 2));
    assertEquals(List.of(), confirm(2));
  }
}
