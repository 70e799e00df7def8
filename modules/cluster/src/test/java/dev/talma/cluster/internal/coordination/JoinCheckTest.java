package dev.talma.cluster.internal.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.Origin;
import dev.talma.cluster.internal.agreement.View;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class JoinCheckTest {
  private static final NodeId SELF = new NodeId("a", "2");
  private static final AgreedMember NAMESAKE = member(new NodeId("a", "1"), false);
  private static final AgreedMember OTHER = member(new NodeId("b", "1"), false);
  private static final long LEASE = Duration.ofSeconds(3).toNanos();

  private final JoinCheck check =
      new JoinCheck(SELF, each -> each.id().name().equals("a"), Duration.ofNanos(LEASE), 0);

  private static AgreedMember member(NodeId id, boolean leaving) {
    return new AgreedMember(id, new Address("127.0.0.1", 1), 1, Set.of(), 1, leaving);
  }

  private static Optional<View> view(AgreedMember... members) {
    return Optional.of(
        new View(
            new Origin(0, OTHER.id()),
            1,
            List.of(OTHER.id()),
            List.of(members),
            8,
            Map.of(),
            Map.of(),
            Map.of(),
            0));
  }

  @Test
  @Tag("C-26")
  void connectedNodeWithSameNameLives() {
    var view = view(OTHER, NAMESAKE);
    assertEquals(Optional.of(NAMESAKE), check.living(view, _ -> true, 1));
    assertTrue(check.living(view(OTHER), _ -> true, 2).isEmpty());
    assertTrue(check.living(Optional.empty(), _ -> true, 3).isEmpty());
    assertTrue(check.living(view(OTHER, member(SELF, false)), _ -> true, 4).isEmpty());
  }

  @Test
  @Tag("C-5")
  void restartedNodeWaitsForRemovalOfItsFormerRun() {
    var view = view(OTHER, NAMESAKE);
    Set<NodeId> connected = Set.of(OTHER.id());
    assertTrue(check.living(view, connected::contains, 2 * LEASE).isEmpty());
    assertEquals(Optional.of(NAMESAKE), check.living(view, connected::contains, 3 * LEASE + 1));
  }

  /// Without a majority of the voters, there is no new view. So the former run of the node stays a
  /// member although it has crashed.
  @Test
  void restartedNodeWaitsLongerWithoutMajorityOfVoters() {
    var view = view(OTHER, NAMESAKE);
    assertTrue(check.living(view, _ -> false, 9 * LEASE).isEmpty());
    assertTrue(check.living(view, OTHER.id()::equals, 11 * LEASE).isEmpty());
  }

  @Test
  void newNodeWaitsUntilLeavingNodeHasLeft() {
    var view = view(OTHER, member(NAMESAKE.id(), true));
    assertTrue(check.living(view, _ -> true, 9 * LEASE).isEmpty());
  }
}
