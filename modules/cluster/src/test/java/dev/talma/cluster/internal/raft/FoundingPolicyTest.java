package dev.talma.cluster.internal.raft;

import static dev.talma.cluster.internal.agreement.Views.SETTINGS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.FoundingNodes;
import dev.talma.cluster.internal.agreement.FoundingStatus;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which nodes may create a cluster. The seeds are the nodes `a`, `b` and `c`.
class FoundingPolicyTest {
  private static final long LEASE = SETTINGS.lease().toNanos();
  private static final FoundingPolicy.Decision NO = new FoundingPolicy.Decision.No();

  private static FoundingStatus.Voter voter(String name, String run) {
    return new FoundingStatus.Voter(new NodeId(name, run), Optional.of(new Address(name, 1)));
  }

  private static FoundingStatus fresh(FoundingStatus.Voter node) {
    return new FoundingStatus(
        node, FoundingStatus.State.ADRIFT, Optional.empty(), false, List.of(), List.of());
  }

  private static FoundingStatus restarted(String name) {
    return fresh(voter(name, "2"));
  }

  /// {@return a node whose cluster does not answer}
  ///
  /// @param voters the names of the voters in its last view, each one letter
  private static FoundingStatus stuck(String name, long view, String voters) {
    return new FoundingStatus(
        voter(name, "1"),
        FoundingStatus.State.ADRIFT,
        Optional.of(new FoundingStatus.Known(new ClusterIdentity(1, new NodeId("a", "1")), view)),
        voters.contains(name),
        List.of(Stream.of(voters.split("")).map(each -> voter(each, "1")).toList()),
        List.of());
  }

  private static FoundingPolicy.Decision decide(FoundingStatus self, FoundingStatus... peers) {
    Predicate<FoundingStatus> isSeed =
        node -> "abc".contains(node.self().address().orElseThrow().host());
    Set<NodeId> reached =
        Stream.of(peers).filter(isSeed).map(node -> node.self().id()).collect(Collectors.toSet());
    return FoundingPolicy.decide(
        self, List.of(peers), new FoundingNodes(3, isSeed.test(self), reached), SETTINGS);
  }

  private static FoundingPolicy.Decision.Yes yes(FoundingStatus self, FoundingStatus... peers) {
    return assertInstanceOf(FoundingPolicy.Decision.Yes.class, decide(self, peers));
  }

  @Test
  @Tag("C-25")
  void onlyMajorityOfSeedsCreatesFirstCluster() {
    assertEquals(NO, decide(restarted("a")));
    assertEquals(NO, decide(restarted("a"), restarted("x"), restarted("y")));
    assertEquals(2, yes(restarted("a"), restarted("b"), restarted("x")).voters().size());
  }

  @Test
  @Tag("C-2")
  void seedsWaitForLeasesOfMissingSeed() {
    assertEquals(LEASE, yes(restarted("a"), restarted("b")).waitNanos());
    assertEquals(
        SETTINGS.listening().toNanos(),
        yes(restarted("a"), restarted("b"), restarted("c")).waitNanos());
  }

  @Test
  void nodesCreateNoClusterWhilePeerHearsOfOne() {
    var member =
        new FoundingStatus(
            voter("x", "1"),
            FoundingStatus.State.SETTLED,
            Optional.empty(),
            false,
            List.of(),
            List.of());
    assertEquals(NO, decide(restarted("a"), restarted("b"), member));
  }

  @Test
  void majorityOfSeedsCreatesClusterAgainAfterLostQuorum() {
    FoundingPolicy.Decision.Yes decision = yes(stuck("b", 9, "ab"), restarted("c"));
    assertEquals(
        new FoundingPolicy.Decision.Yes(decision.voters(), LEASE, true, List.of()), decision);
  }

  @Test
  void nodeWithNewNameAtAddressOfVoterStandsForIt() {
    var renamed =
        new FoundingStatus.Voter(new NodeId("new", "1"), Optional.of(new Address("c", 1)));
    assertEquals(List.of(), yes(stuck("b", 9, "abc"), fresh(renamed)).absent());
  }

  @Test
  void restartedMajorityOfVotersNeedsNoSeed() {
    assertTrue(yes(stuck("x", 9, "xyz"), restarted("y")).isSuccessor());
    assertEquals(NO, decide(stuck("x", 9, "xy")));
  }

  /// The two seeds were cut off one after the other, and the cluster has replaced them.
  @Test
  @Tag("C-2")
  void removedSeedsWaitForVotersThatCanRunWithoutThem() {
    assertEquals(
        new FoundingPolicy.Decision.Wait(List.of("c", "x")),
        decide(stuck("a", 5, "abc"), stuck("b", 9, "bcx")));
  }

  @Test
  void restartedMajorityOfSeedsNamesVotersThatMayStillRun() {
    assertEquals(
        List.of("y", "z"), yes(restarted("a"), restarted("b"), stuck("x", 9, "xyz")).absent());
  }

  @Test
  @Tag("C-39")
  void votersWithQuorumWaitForElectionInsteadOfEndingTheirActors() {
    assertEquals(10 * LEASE, yes(stuck("a", 9, "abc"), stuck("b", 9, "abc")).waitNanos());
  }

  @Test
  void twoOfFourVotersCanStillCommit() {
    List<FoundingStatus.Voter> four =
        Stream.of("a", "b", "c", "d").map(name -> voter(name, "1")).toList();
    assertFalse(FoundingPolicy.blocksQuorum(four.subList(0, 2), four));
    assertTrue(FoundingPolicy.blocksQuorum(four.subList(0, 3), four));
  }
}
