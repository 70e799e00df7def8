package dev.talma.cluster.internal.coordination;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.Views;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class ConflictingMemberDetectorTest {
  private static final NodeId SELF = new NodeId("a", "2");
  private static final AgreedMember NAMESAKE = member(new NodeId("a", "1"), false);
  private static final AgreedMember OTHER = member(new NodeId("b", "1"), false);
  private static final long LEASE = Duration.ofSeconds(3).toNanos();

  private final ConflictingMemberDetector check =
      new ConflictingMemberDetector(
          SELF, each -> each.id().name().equals("a"), Duration.ofNanos(LEASE), 0);

  private static AgreedMember member(NodeId id, boolean leaving) {
    return new AgreedMember(id, new Address("127.0.0.1", 1), 1, Set.of(), 1, leaving);
  }

  private static Optional<View> view(AgreedMember... members) {
    return Optional.of(Views.view(List.of(members)));
  }

  @Test
  @Tag("C-26")
  void connectedNodeWithSameNameLives() {
    var view = view(OTHER, NAMESAKE);
    assertEquals(Optional.of(NAMESAKE), check.living(view, _ -> true, true, 1));
    assertTrue(check.living(view(OTHER), _ -> true, true, 2).isEmpty());
    assertTrue(check.living(Optional.empty(), _ -> true, true, 3).isEmpty());
    assertTrue(check.living(view(OTHER, member(SELF, false)), _ -> true, true, 4).isEmpty());
  }

  @Test
  @Tag("C-5")
  void restartedNodeWaitsForRemovalOfItsFormerRun() {
    var view = view(OTHER, NAMESAKE);
    Set<NodeId> connected = Set.of(OTHER.id());
    assertTrue(check.living(view, connected::contains, true, 2 * LEASE).isEmpty());
    assertEquals(
        Optional.of(NAMESAKE), check.living(view, connected::contains, true, 3 * LEASE + 1));
  }

  /// While the engine does not work, there is no new view. So the former run of the node stays a
  /// member although it has crashed.
  @Test
  void restartedNodeWaitsLongerWhileEngineDoesNotWork() {
    var view = view(OTHER, NAMESAKE);
    assertTrue(check.living(view, _ -> false, false, 9 * LEASE).isEmpty());
    assertTrue(check.living(view, OTHER.id()::equals, true, 11 * LEASE).isEmpty());
  }

  @Test
  void newNodeWaitsUntilLeavingNodeHasLeft() {
    var view = view(OTHER, member(NAMESAKE.id(), true));
    assertTrue(check.living(view, _ -> true, true, 9 * LEASE).isEmpty());
  }
}
