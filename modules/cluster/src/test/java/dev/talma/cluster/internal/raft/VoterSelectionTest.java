package dev.talma.cluster.internal.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.MemberRow;
import dev.talma.cluster.internal.agreement.MembershipTable;
import dev.talma.cluster.internal.agreement.NodeReport;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.agreement.Views;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Tests which members vote.
class VoterSelectionTest {
  /// {@return the indexes of the wanted voters}
  ///
  /// @param seeds the number of seeds in the settings
  /// @param seedMembers so many of the last members are seeds
  private static String wanted(int members, int seeds, int seedMembers) {
    View view = Views.view(Views.members(members));
    Map<NodeId, MemberRow> rows = new HashMap<>();
    for (int i = 0; i < members; i++) {
      NodeReport report = Views.report().withSeed(i >= members - seedMembers);
      rows.put(view.members().get(i).id(), new MemberRow(1, 1, 0, report));
    }
    return VoterSelection.wanted(
            new MembershipTable(view, rows), List.of(Views.id("node-0")), _ -> true, seeds)
        .stream()
        .map(id -> id.name().substring("node-".length()))
        .sorted()
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @Tag("C-40")
  @CsvSource({
    "6, 3, 3, 345",
    "6, 4, 4, 2345",
    "9, 9, 9, 0123456",
    "2, 3, 2, 01",
    "2, 2, 2, 0",
    "4, 3, 2, 023",
    "2, 1, 1, 1",
    "3, 1, 0, 012",
    "8, 1, 1, 01237"
  })
  void seedsVoteAndOtherMembersFillUpToOddNumber(
      int members, int seeds, int seedMembers, String voters) {
    assertEquals(voters, wanted(members, seeds, seedMembers));
  }

  @Test
  void deadVoterGoesFirstAndOtherChangesWaitForSilentVoter() {
    List<AgreedMember> members = Views.members(4);
    List<NodeId> ids = members.stream().map(AgreedMember::id).toList();
    List<VoterId> voterIds = ids.stream().limit(3).map(VoterId::first).toList();
    List<NodeId> wanted = List.of(ids.get(0), ids.get(1), ids.get(3));
    Predicate<NodeId> isHeard = id -> !id.equals(ids.get(2));
    VoterId leader = voterIds.getFirst();
    assertEquals(
        Optional.empty(),
        VoterSelection.next(leader, voterIds, voterIds, wanted, Views.view(members), isHeard));
    assertEquals(
        Optional.of(new VoterSelection.VoterChange.Appoint(ids.get(3))),
        VoterSelection.next(leader, voterIds, voterIds, wanted, Views.view(members), _ -> true));
    members.remove(2);
    assertEquals(
        Optional.of(new VoterSelection.VoterChange.Remove(voterIds.get(2))),
        VoterSelection.next(leader, voterIds, voterIds, wanted, Views.view(members), isHeard));
  }
}
