package dev.talma.cluster.internal.placement;

import static org.junit.jupiter.api.Assertions.assertEquals;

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

/// Tests for which clients a move waits.
class UnconnectedClientTest {
  private final NodeId self = Views.id("self");
  private final NodeId peer = Views.id("peer");
  private final NodeId client = Views.id("client");
  private final ClusterIdentity identity = new ClusterIdentity(1, self);
  private final ShardTransfer transfer = new ShardTransfer(peer, 3);
  private final List<PlacementAction> send = List.of(new PlacementAction.Send(transfer, 1));
  private final Placement placement = new Placement(self, 1);

  @BeforeEach
  void form() {
    List<PlacementAction> _ = placement.follow(view(2, Map.of()));
  }

  private View view(long number, Map<Integer, ShardMove> moves) {
    var members = List.of(member(self, 1), member(peer, 1), member(client, 0));
    var types = Map.of("room", new ShardAllocation("", List.of(self, peer), moves));
    return new View(
        identity, number, List.of(), members, AgreementSettings.SHARDS, types, Map.of(), 0);
  }

  private static AgreedMember member(NodeId id, int weight) {
    return new AgreedMember(id, new Address("x", 1), weight, Set.of(), 1, false);
  }

  /// {@return what the node does when only the client may still be unaware of a move}
  private List<PlacementAction> move() {
    List<PlacementAction> _ =
        placement.follow(view(3, Map.of(0, new ShardMove(peer, Optional.of(self), 3))));
    List<PlacementAction> _ = placement.onMessage(peer, new PlacementMessage.Follows(identity, 3));
    return placement.onActorsReady(transfer);
  }

  @Test
  @Tag("C-59")
  void waitingMoveContinuesWithoutClientThatHasNeverConnected() {
    assertEquals(List.of(), move());
    assertEquals(send, placement.onNeverConnected(client));
  }

  @Test
  @Tag("C-59")
  void laterMoveDoesNotWaitForSuchClient() {
    assertEquals(List.of(), placement.onNeverConnected(client));
    assertEquals(send, move());
  }

  @Test
  @Tag("C-59")
  void moveWaitsForClientThatHasConnectedLate() {
    assertEquals(List.of(), placement.onNeverConnected(client));
    placement.onConnected(client);
    assertEquals(List.of(), move());
    assertEquals(send, placement.onMessage(client, new PlacementMessage.Follows(identity, 3)));
  }

  @Test
  @Tag("C-59")
  void moveWaitsForClientThatHasLostItsLink() {
    List<PlacementAction> _ =
        placement.onMessage(client, new PlacementMessage.Follows(identity, 2));
    assertEquals(List.of(), move());
    assertEquals(List.of(), placement.onNeverConnected(client));
  }
}
