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
class ShardOwnersTest {
  private static NodeId owner(ShardOwners owners, int shard) {
    return owners.owner("counter", shard).orElseThrow();
  }

  private static double largestShare(List<AgreedMember> members) {
    Map<NodeId, Double> shares = new ShardOwners(view(members)).shares();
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
    ShardOwners before = new ShardOwners(view(members(10)));
    ShardOwners after = new ShardOwners(view(more));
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
    ShardOwners light = new ShardOwners(view(members));
    members.set(0, member(first, 3));
    ShardOwners heavy = new ShardOwners(view(members));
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
    ShardOwners settled = new ShardOwners(view(members));
    NodeId target = owner(settled, 0);
    List<NodeId> others =
        members.stream().map(AgreedMember::id).filter(id -> !id.equals(target)).toList();
    Optional<NodeId> from = Optional.of(others.getFirst());
    assertTrue(settled.areFinal());
    assertTrue(withMove(settled.view(), new ShardMove(target, from, 1)).areFinal());
    assertFalse(withMove(settled.view(), new ShardMove(others.getLast(), from, 1)).areFinal());
  }

  private static ShardOwners withMove(View view, ShardMove move) {
    List<NodeId> hosts = view.members().stream().map(AgreedMember::id).toList();
    var types = Map.of("counter", new ShardAllocation("", hosts, Map.of(0, move)));
    return new ShardOwners(
        new View(view.identity(), 2, List.of(), view.members(), SHARDS, types, Map.of(), 0));
  }

  @Test
  @Tag("C-5")
  void restartedNodeGetsItsNamesBack() {
    List<AgreedMember> members = members(5);
    ShardOwners before = new ShardOwners(view(members));
    members.set(2, member(new NodeId("node-2", "2"), 1));
    ShardOwners after = new ShardOwners(view(members));
    for (int shard = 0; shard < SHARDS; shard++) {
      assertEquals(owner(before, shard).name(), owner(after, shard).name());
    }
  }
}
