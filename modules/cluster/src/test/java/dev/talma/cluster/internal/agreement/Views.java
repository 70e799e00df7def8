package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Creates members, reports and views for tests.
public final class Views {
  static final int SHARDS = AgreementSettings.SHARDS;
  static final Address ADDRESS = new Address("localhost", 1);
  public static final AgreementSettings SETTINGS =
      new AgreementSettings(Duration.ofSeconds(3), Duration.ofSeconds(1), SHARDS, true);

  private Views() {}

  public static NodeId id(String name) {
    return new NodeId(name, "1");
  }

  static AgreedMember member(NodeId id, int weight, String... roles) {
    return new AgreedMember(id, ADDRESS, weight, Set.of(roles), 1, false);
  }

  /// {@return members with the names `node-0`, `node-1` and so on}
  public static List<AgreedMember> members(int count) {
    List<AgreedMember> members = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      members.add(member(id("node-" + i), 1));
    }
    return members;
  }

  /// {@return the report of a node that has the type `counter`, which is not durable}
  public static NodeReport report() {
    return report(Map.of("counter", new NodeCapabilities.Type("", false)));
  }

  static NodeReport report(Map<String, NodeCapabilities.Type> types, String... roles) {
    return NodeReport.of(
        new NodeCapabilities(
            ProtocolVersions.KNOWN, ADDRESS, 1, Set.of(roles), types, SETTINGS.lease()));
  }

  /// {@return the first view, with the type `counter`}
  public static View view(List<AgreedMember> members) {
    return view(new ClusterIdentity(1, members.getFirst().id()), 1, members, List.of("counter"));
  }

  /// {@return a view without voters, moves and leases, in which all members have all types}
  public static View view(
      ClusterIdentity identity, long number, List<AgreedMember> members, Collection<String> types) {
    var everywhere =
        new ShardAllocation("", members.stream().map(AgreedMember::id).toList(), Map.of());
    Map<String, ShardAllocation> all = new HashMap<>();
    types.forEach(type -> all.put(type, everywhere));
    return new View(identity, number, List.of(), members, SHARDS, all, Map.of(), 0);
  }
}
