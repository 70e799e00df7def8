package dev.talma.cluster.internal.agreement;

import static dev.talma.cluster.internal.agreement.Views.SHARDS;
import static dev.talma.cluster.internal.agreement.Views.member;
import static dev.talma.cluster.internal.agreement.Views.members;
import static dev.talma.cluster.internal.agreement.Views.view;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.cluster.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests which member owns which names, without a network.
class OwnersTest {
  private static NodeId owner(Owners owners, int shard) {
    return owners.owner("counter", shard).orElseThrow();
  }

  private static double largestShare(List<AgreedMember> members) {
    Map<NodeId, Double> shares = new Owners(view(members)).shares();
    assertEquals(members.size(), shares.size());
    return Collections.max(shares.values()) * members.size();
  }

  @Test
  @Tag("C-3")
  void tenMembersHaveAboutSameShare() {
    double largest = largestShare(members(10));
    assertTrue(largest <= 1.2, "the largest share is " + largest + " times the mean");
  }

  @Test
  @Tag("C-3")
  void joiningMemberTakesItsShareAndNoOtherNamesMove() {
    List<AgreedMember> more = members(11);
    Owners before = new Owners(view(members(10)));
    Owners after = new Owners(view(more));
    int moved = 0;
    for (int shard = 0; shard < SHARDS; shard++) {
      if (!owner(before, shard).equals(owner(after, shard))) {
        assertEquals(more.getLast().id(), owner(after, shard));
        moved++;
      }
    }
    assertEquals(SHARDS / 11.0, moved, SHARDS / 11.0 * 0.2);
  }

  @Test
  @Tag("C-3")
  void weightMultipliesShareAndKeepsOldNames() {
    List<AgreedMember> members = members(9);
    NodeId first = members.getFirst().id();
    Owners light = new Owners(view(members));
    members.set(0, member(first, 3));
    Owners heavy = new Owners(view(members));
    assertEquals(3 / 11.0, heavy.shares().getOrDefault(first, 0.0), 0.03);
    for (int shard = 0; shard < SHARDS; shard++) {
      if (owner(light, shard).equals(first)) {
        assertEquals(first, owner(heavy, shard));
      }
    }
  }

  @Test
  @Tag("C-3")
  void ownersAreFinalUnlessShardMovesToNodeWhereItDoesNotStay() {
    List<AgreedMember> members = members(3);
    Owners settled = new Owners(view(members));
    NodeId target = owner(settled, 0);
    List<NodeId> others =
        members.stream().map(AgreedMember::id).filter(id -> !id.equals(target)).toList();
    Optional<NodeId> from = Optional.of(others.getFirst());
    assertTrue(settled.areFinal());
    assertTrue(withMove(settled.view(), new Move(target, from, 1)).areFinal());
    assertFalse(withMove(settled.view(), new Move(others.getLast(), from, 1)).areFinal());
  }

  private static Owners withMove(View view, Move move) {
    List<NodeId> hosts = view.members().stream().map(AgreedMember::id).toList();
    var types = Map.of("counter", new Allocation("", hosts, Map.of(0, move)));
    return new Owners(
        new View(view.origin(), 2, List.of(), view.members(), SHARDS, types, Map.of(), 0));
  }

  @Test
  @Tag("C-5")
  void restartedNodeGetsItsNamesBack() {
    List<AgreedMember> members = members(5);
    Owners before = new Owners(view(members));
    members.set(2, member(new NodeId("node-2", "2"), 1));
    Owners after = new Owners(view(members));
    for (int shard = 0; shard < SHARDS; shard++) {
      assertEquals(owner(before, shard).name(), owner(after, shard).name());
    }
  }
}
