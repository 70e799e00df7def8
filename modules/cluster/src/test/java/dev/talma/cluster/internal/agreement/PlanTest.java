package dev.talma.cluster.internal.agreement;

import static dev.talma.cluster.internal.agreement.Views.ADDRESS;
import static dev.talma.cluster.internal.agreement.Views.SHARDS;
import static dev.talma.cluster.internal.agreement.Views.id;
import static dev.talma.cluster.internal.agreement.Views.members;
import static dev.talma.cluster.internal.agreement.Views.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.Versions;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests how the next view follows from the present view and the reports of the nodes.
class PlanTest {
  private static final Group ALL = Group.of("");
  private static final Voting VOTING = Voting.byMembers(Duration.ofSeconds(3), Duration.ZERO);

  private final LeaseQueue queue = new LeaseQueue();
  private final Map<NodeId, Report> reports = new HashMap<>();

  private View present = view(members(3));

  PlanTest() {
    present.members().forEach(member -> report(member.id()));
  }

  private void report(NodeId node, String... roles) {
    reports.put(node, Report.of(ADDRESS, 1, Set.of(roles), Map.of("counter", "")));
  }

  private void reportRole(NodeId node, String role) {
    reports.put(node, Report.of(ADDRESS, 1, Set.of("back"), Map.of("counter", role)));
  }

  /// Replaces the present view by the next view, again and again, until no next view is needed.
  private void settle(NodeId... lost) {
    Set<NodeId> gone = Set.of(lost);
    reports.keySet().removeAll(gone);
    Optional<View> next = Plan.next(present, reports, gone, VOTING, queue);
    while (next.isPresent()) {
      assertEquals(present.number() + 1, next.get().number());
      present = next.get();
      next = Plan.next(present, reports, gone, VOTING, queue);
    }
  }

  private Map<Integer, Move> moves() {
    return present.moves().getOrDefault(ALL, Map.of());
  }

  /// Lets a node report that it has got the actors of all shards that move to it.
  private void arrived(NodeId node) {
    Set<Arrived> all = new HashSet<>();
    for (Move move : moves().values()) {
      if (move.owner().equals(node)) {
        move.from().ifPresent(from -> all.add(new Arrived(from, move.since())));
      }
    }
    reports.computeIfPresent(node, (_, report) -> report.with(all));
  }

  /// A node can join only when it has a version in common with each member. So the node waits until
  /// the members without a common version have left.
  @Test
  @Tag("C-50")
  void nodeJoinsOnlyIfItHasVersionInCommonWithEachMember() {
    NodeId[] old = reports.keySet().toArray(NodeId[]::new);
    NodeId between = id("between");
    NodeId next = id("next");
    reports.put(between, Report.of(ADDRESS, 1, Set.of(), Map.of()).with(new Versions(4, 5)));
    settle();
    assertTrue(present.contains(between));
    reports.put(next, Report.of(ADDRESS, 1, Set.of(), Map.of()).with(new Versions(5, 6)));
    settle();
    assertFalse(present.contains(next));
    settle(old);
    assertTrue(present.contains(next));
  }

  @Test
  @Tag("C-38")
  void shardMovesUntilItsNewOwnerHasAllActors() {
    Owners before = new Owners(present);
    NodeId fresh = id("fresh");
    report(fresh);
    settle();
    assertFalse(moves().isEmpty());
    moves()
        .forEach(
            (shard, move) -> {
              assertEquals(fresh, move.owner());
              assertEquals(before.owner(ALL, shard), move.from());
            });
    arrived(fresh);
    settle();
    assertEquals(Map.of(), present.moves());
  }

  @Test
  @Tag("C-38")
  void formerOwnerHandsOverToAnotherNodeIfNewOwnerIsLost() {
    Owners before = new Owners(present);
    NodeId fresh = id("fresh");
    report(fresh);
    settle();
    settle(fresh);
    Owners after = new Owners(present);
    for (int shard = 0; shard < SHARDS; shard++) {
      assertEquals(before.owner(ALL, shard), after.owner(ALL, shard));
    }
    assertTrue(moves().values().stream().allMatch(move -> move.from().isEmpty()));
  }

  @Test
  void secondMoveOfShardWaitsForFirstMove() {
    NodeId fresh = id("fresh");
    report(fresh);
    settle();
    Map<Integer, Move> first = moves();
    NodeId later = id("later");
    report(later);
    settle();
    first.forEach((shard, move) -> assertEquals(move, moves().get(shard)));
    arrived(fresh);
    settle();
    assertTrue(moves().values().stream().allMatch(move -> move.owner().equals(later)));
  }

  @Test
  @Tag("C-40")
  void numberOfVotersIsOddAndAtMostFive() {
    for (int i = 3; i < 8; i++) {
      assertEquals(i < 5 ? 3 : 5, present.voters().size());
      report(id("node-" + i));
      settle();
    }
    settle(id("node-0"), id("node-1"), id("node-2"), id("node-3"), id("node-4"), id("node-5"));
    assertEquals(1, present.voters().size());
  }

  @Test
  @Tag("C-26")
  void nodeWithNameOfMemberDoesNotJoin() {
    report(new NodeId("node-1", "2"));
    settle();
    assertEquals(3, present.members().size());
    settle(id("node-1"));
    assertTrue(present.contains(new NodeId("node-1", "2")));
  }

  @Test
  void founderIsMemberEvenIfAnotherNodeHasItsName() {
    NodeId founder = new NodeId("same", "2");
    reports.clear();
    report(new NodeId("same", "1"));
    report(founder);
    present = View.founding(new Origin(1, founder), List.of(founder), SHARDS);
    settle();
    assertEquals(List.of(founder), present.members().stream().map(AgreedMember::id).toList());
  }

  @Test
  @Tag("C-41")
  void eachLeaseHasHigherTokenThanAllLeasesBefore() {
    NodeId first = id("node-0");
    NodeId second = id("node-1");
    want(first, Map.of("a", 1L));
    want(second, Map.of("a", 1L, "b", 2L));
    settle();
    assertEquals(new Grant(first, 1, 1), present.leases().get("a"));
    assertEquals(new Grant(second, 2, 2), present.leases().get("b"));
    settle(first);
    assertEquals(new Grant(second, 1, 3), present.leases().get("a"));
    want(second, Map.of());
    settle();
    want(second, Map.of("a", 3L));
    settle();
    assertEquals(Map.of("a", new Grant(second, 3, 4)), present.leases());
  }

  private void want(NodeId node, Map<String, Long> leases) {
    reports.computeIfPresent(node, (_, report) -> report.with(leases));
    queue.update(node, leases);
  }

  @Test
  @Tag("C-4")
  void roleOfTypeChangesWhenAllMembersHaveNewRole() {
    List<NodeId> nodes = List.copyOf(reports.keySet());
    for (NodeId node : nodes) {
      settle();
      assertEquals(ALL, present.types().get("counter"));
      reportRole(node, "back");
    }
    settle();
    assertEquals("back", present.types().getOrDefault("counter", ALL).role());
  }
}
