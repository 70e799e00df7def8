package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Creates members and views for tests.
final class Views {
  static final int SHARDS = Voting.SHARDS;
  static final Address ADDRESS = new Address("localhost", 1);

  private Views() {}

  static NodeId id(String name) {
    return new NodeId(name, "1");
  }

  static AgreedMember member(NodeId id, int weight, String... roles) {
    return new AgreedMember(id, ADDRESS, weight, Set.of(roles), 1, false);
  }

  /// {@return members with the names `node-0`, `node-1` and so on}
  static List<AgreedMember> members(int count) {
    List<AgreedMember> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(member(id("node-" + i), 1));
    }
    return members;
  }

  /// {@return a view without moves and leases, with one actor type that needs no role}
  static View view(List<AgreedMember> members) {
    return new View(
        new Origin(1, members.getFirst().id()),
        1,
        members.stream().map(AgreedMember::id).toList(),
        members,
        SHARDS,
        Map.of("counter", Group.of("")),
        Map.of(),
        Map.of(),
        0);
  }
}
