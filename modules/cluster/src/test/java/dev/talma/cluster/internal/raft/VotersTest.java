package dev.talma.cluster.internal.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.Report;
import dev.talma.cluster.internal.agreement.Row;
import dev.talma.cluster.internal.agreement.Table;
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
class VotersTest {
  /// {@return the indexes of the wanted voters}
  ///
  /// @param seeds the number of seeds in the settings
  /// @param seedMembers so many of the last members are seeds
  private static String wanted(int members, int seeds, int seedMembers) {
    View view = Views.view(Views.members(members));
    Map<NodeId, Row> rows = new HashMap<>();
    for (int i = 0; i < members; i++) {
      Report report = Views.report().withSeed(i >= members - seedMembers);
      rows.put(view.members().get(i).id(), new Row(1, 1, 0, report));
    }
    return Voters.wanted(new Table(view, rows), List.of(Views.id("node-0")), _ -> true, seeds)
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
    List<Seat> seats = ids.stream().limit(3).map(Seat::first).toList();
    List<NodeId> wanted = List.of(ids.get(0), ids.get(1), ids.get(3));
    Predicate<NodeId> isHeard = id -> !id.equals(ids.get(2));
    Seat leader = seats.getFirst();
    assertEquals(
        Optional.empty(), Voters.next(leader, seats, seats, wanted, Views.view(members), isHeard));
    assertEquals(
        Optional.of(new Voters.Step.Appoint(ids.get(3))),
        Voters.next(leader, seats, seats, wanted, Views.view(members), _ -> true));
    members.remove(2);
    assertEquals(
        Optional.of(new Voters.Step.Remove(seats.get(2))),
        Voters.next(leader, seats, seats, wanted, Views.view(members), isHeard));
  }
}
