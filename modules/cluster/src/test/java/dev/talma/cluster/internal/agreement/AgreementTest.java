package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the [Agreement] of a single node, with simulated time.
class AgreementTest {
  private static final NodeId SELF = new NodeId("node-1", "1");

  private static final Report REPORT = Report.of(Views.ADDRESS, 1, Set.of(), Map.of());
  private static final long STEP = Duration.ofMillis(100).toNanos();

  private final Agreement agreement =
      new Agreement(
          SELF,
          REPORT,
          Voting.byMembers(Duration.ofSeconds(3), Duration.ofSeconds(1)),
          new Random(1),
          new Port(),
          0);
  private long now;
  private long lease;

  /// Whether the tested node has granted the last lease for which another node has asked.
  private boolean granted;

  private final class Port implements Agreement.Port {
    @Override
    public void send(NodeId to, Message message) {
      if (message instanceof Message.Renewed renewed) {
        granted = renewed.granted();
      }
    }

    @Override
    public void follow(View view) {}

    @Override
    public void renewed(long until) {
      lease = until;
    }

    @Override
    public long wallClock() {
      return 1;
    }
  }

  /// {@return the view that the node follows after 60 s without any other node}
  private Optional<View> viewOfLoneNode(Founders founders) {
    agreement.found(founders);
    for (int i = 0; i < 600; i++) {
      agreement.tick(now += STEP);
    }
    return agreement.view();
  }

  private void report(NodeId from, Report.Phase phase) {
    Optional<Message.Known> known = agreement.view().map(Message.Known::of);
    agreement.received(from, new Message.Renew(now, REPORT.with(phase), known), now);
    agreement.tick(now += 1);
  }

  /// {@return whether a node that follows a view gets a lease}
  private boolean renews(NodeId from, View follows) {
    agreement.received(
        from, new Message.Renew(now, REPORT, Optional.of(Message.Known.of(follows))), now);
    agreement.tick(now += 1);
    return granted;
  }

  private List<NodeId> members() {
    return agreement.view().orElseThrow().members().stream().map(AgreedMember::id).toList();
  }

  @Test
  @Tag("C-25")
  void nodeWithoutSeedsFoundsClusterAlone() {
    View view = viewOfLoneNode(Founders.alone()).orElseThrow();
    assertTrue(view.contains(SELF));
    assertTrue(lease > Duration.ofSeconds(60).toNanos());
  }

  @Test
  @Tag("C-25")
  void nodeThatReachesNoMajorityOfSeedsFoundsNoCluster() {
    assertEquals(Optional.empty(), viewOfLoneNode(new Founders(2, true, Set.of())));
    assertEquals(Optional.empty(), viewOfLoneNode(new Founders(3, true, Set.of())));
    assertEquals(Optional.empty(), viewOfLoneNode(new Founders(1, false, Set.of())));
    assertEquals(0, lease);
  }

  /// A node was paused and removed, and joins again at once. The node still runs its former actors
  /// until it follows the view with which it has joined. Other nodes may already run the same
  /// actors.
  @Test
  @Tag("C-44")
  void removedNodeGetsNoLeaseBeforeItKnowsItsRemoval() {
    View _ = viewOfLoneNode(Founders.alone()).orElseThrow();
    NodeId paused = Views.id("paused");
    report(paused, Report.Phase.STAYS);
    View former = agreement.view().orElseThrow();
    assertTrue(renews(paused, former));
    for (int i = 0; i < 100; i++) {
      agreement.tick(now += STEP);
    }
    assertEquals(List.of(SELF), members());
    assertFalse(renews(paused, former));
    assertEquals(List.of(SELF, paused), members());
    assertFalse(renews(paused, former));
    assertTrue(renews(paused, agreement.view().orElseThrow()));
  }

  /// If the other node joined first, the next voters would not know that the leaving node has left.
  /// They would wait for the end of its lease.
  @Test
  void nodeThatHasLeftIsRemovedBeforeAnotherNodeJoins() {
    View _ = viewOfLoneNode(Founders.alone()).orElseThrow();
    NodeId leaver = Views.id("leaver");
    NodeId joiner = Views.id("joiner");
    report(leaver, Report.Phase.STAYS);
    assertEquals(List.of(SELF, leaver), members());
    report(leaver, Report.Phase.LEAVES);
    report(leaver, Report.Phase.HAS_LEFT);
    report(joiner, Report.Phase.STAYS);
    assertEquals(List.of(SELF, joiner), members());
  }
}
