package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import dev.talma.support.Rounds;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Runs single faults in the [Simulation], and checks who goes on.
@Tag("long")
@Tag("rounds")
@Timeout(value = 2, unit = TimeUnit.HOURS) // for the seeds of a soak
class BadDaysSimulationTest {
  private static final long SEEDS =
      Rounds.size(20, Math.ceilDiv(Integer.getInteger("talma.seeds", 100), 2));
  private static final long FIRST = Long.getLong("talma.seed", 1);

  private static Simulation settled(Simulation.Kind kind, long seed, int nodes, int seeds) {
    Simulation simulation = new Simulation(kind, seed, nodes, seeds);
    simulation.settle();
    return simulation;
  }

  private static View view(SimulatedNode node) {
    return Objects.requireNonNull(node.view);
  }

  /// {@return the nodes, the oldest member first}
  private static List<SimulatedNode> byAge(World world) {
    return view(world.running().getFirst()).members().stream()
        .map(member -> world.find(member.id()).orElseThrow())
        .toList();
  }

  @Test
  @Tag("C-55")
  void nodeThatStartsDuringOutageRemovesNoMember() {
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      Simulation simulation = settled(Simulation.Kind.DATABASE, seed, 2, 1);
      World world = simulation.world;
      List<SimulatedNode> members = byAge(world);
      View before = view(members.getFirst());
      members.forEach(each -> world.broken.add(List.of(each.place, World.DATABASE)));
      world.advance(1000 * (seed % 6));
      simulation.start(2);
      for (SimulatedNode each : members) {
        world.advance(15_000);
        world.broken.remove(List.of(each.place, World.DATABASE));
      }
      simulation.advanceUntil(simulation::allAgree, 20);
      assertTrue(simulation.allAgree(), world::trace);
      members.forEach(each -> assertTrue(view(each).keeps(before, each.id), world::trace));
    }
  }

  /// @param sides for each member, the oldest first, its side of the partition
  @ParameterizedTest
  @ValueSource(strings = {"ab", "aab", "aba", "abb", "abc", "abab"})
  @Tag("C-61")
  void sideOfOldestMemberGetsAllDurableActors(String sides) {
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      Simulation simulation = settled(Simulation.Kind.DATABASE, seed, sides.length(), 1);
      World world = simulation.world;
      List<SimulatedNode> all = byAge(world);
      View before = view(all.getFirst());
      var bySide =
          all.stream().collect(Collectors.groupingBy(node -> sides.charAt(all.indexOf(node))));
      bySide.values().forEach(side -> simulation.cut(side.stream().map(n -> n.place).toList()));
      if (seed % 2 == 0) { // a firewall refuses the younger side first
        all.get(sides.indexOf('b')).slander(all.getFirst().id, 20_000);
      }
      world.advance(10_000);
      View decided = view(all.getFirst());
      List<NodeId> winners = bySide.get('a').stream().map(node -> node.id).toList();
      assertEquals(
          new ShardAllocation("", winners, Map.of()), decided.types().get("d"), world::trace);
      assertEquals(before.types().get("t"), decided.types().get("t"));
      world.advance(10_000);
      all.forEach(node -> assertEquals(decided, node.view, world::trace));
      world.broken.clear();
      simulation.advanceUntil(simulation::allAgree, 20);
      assertEquals(before.members(), view(all.getFirst()).members(), world::trace);
    }
  }

  @ParameterizedTest
  @CsvSource({"2, 1", "3, 3", "4, 3", "5, 5"})
  @Tag("C-56")
  void voterLeavesOverSlowLinksWithoutCostingLease(int nodes, int seeds) {
    for (long seed = FIRST; seed < FIRST + SEEDS; seed++) {
      Simulation simulation = settled(Simulation.Kind.SEEDS, seed, nodes, seeds);
      World world = simulation.world;
      world.latency = 200;
      world.advance(1000 * (seed % 20));
      List<NodeId> voters = view(world.running().getFirst()).voters();
      SimulatedNode leaving =
          world.find(seed % 3 == 0 ? voters.getLast() : voters.getFirst()).orElseThrow();
      List<SimulatedNode> others = world.running().stream().filter(n -> n != leaving).toList();
      leaving.leave();
      simulation.advanceUntil(() -> !others.stream().allMatch(SimulatedNode::isValid), 15);
      for (SimulatedNode node : others) {
        assertTrue(node.isValid(), world::trace);
        assertFalse(view(node).contains(leaving.id), world::trace);
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Simulation.Kind.class)
  @Tag("C-60")
  void noMessageOfNonMemberRemovesOrEndsMember(Simulation.Kind kind) {
    Simulation simulation = settled(kind, 1, 3, 3);
    View before = view(simulation.world.running().getFirst());
    NodeId stranger = Views.id("stranger");
    for (SimulatedNode node : simulation.world.running()) {
      List<AgreementMessage> messages = allMessages(stranger, before, node);
      assertEquals(
          Set.of(AgreementMessage.class.getPermittedSubclasses()),
          messages.stream().map(Object::getClass).collect(Collectors.toSet()));
      messages.forEach(each -> node.agreement.onMessage(stranger, each, node.clock()));
    }
    simulation.world.advance(10_000);
    assertTrue(simulation.allAgree());
    assertEquals(before, view(simulation.world.running().getFirst()));
  }

  private static List<AgreementMessage> allMessages(NodeId sender, View present, SimulatedNode to) {
    long now = to.clock();
    ClusterIdentity own = present.identity();
    ClusterIdentity other = new ClusterIdentity(0, sender);
    View alone = Views.view(own, present.number() + 1, List.of(Views.member(sender, 1)), List.of());
    var renewed = new AgreementMessage.Renewed(now, own, true, Optional.of(alone));
    var voter = new FoundingStatus.Voter(sender, Optional.of(Views.ADDRESS));
    var known = Optional.of(new FoundingStatus.Known(other, 1));
    NodeReport left = Views.report().with(NodeReport.Phase.HAS_LEFT);
    return List.of(
        new AgreementMessage.Hello(
            now,
            new FoundingStatus(
                voter, FoundingStatus.State.SETTLED, known, true, List.of(), List.of())),
        new AgreementMessage.Alive(now, own, Optional.of(alone)),
        new AgreementMessage.Renew(
            now, own, new TableCommand.Renew(to.id, Long.MAX_VALUE, 0, left)),
        renewed,
        new AgreementMessage.Return(present.members().getFirst().id(), renewed),
        new AgreementMessage.Decided(alone),
        new AgreementMessage.Changed(),
        new AgreementMessage.Found(
            other, List.of(voter, new FoundingStatus.Voter(to.id, Optional.empty())), false),
        new AgreementMessage.Raft(other, new byte[0]),
        new AgreementMessage.OtherEngine());
  }
}
