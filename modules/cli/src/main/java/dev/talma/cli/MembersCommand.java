package dev.talma.cli;

import dev.talma.cluster.Cluster;
import dev.talma.cluster.Member;
import dev.talma.cluster.NodeId;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

@Command(name = "members", description = "Lists the members of a cluster.")
final class MembersCommand implements Callable<Integer> {
  @Mixin private ClusterOptions client = new ClusterOptions();
  @Mixin private ResultPrinter output = new ResultPrinter();

  @Override
  public Integer call() throws InterruptedException {
    try (Cluster cluster = client.join()) {
      Map<NodeId, Double> shares = cluster.shares();
      output.table(
          cluster.members().stream().map(member -> fields(member, shares)).toList(),
          "The cluster has no members.",
          "name",
          "address",
          "status",
          "share",
          "roles");
    }
    return 0;
  }

  private static ResultFields fields(Member member, Map<NodeId, Double> shares) {
    return new ResultFields()
        .and("name", member.name())
        .and("address", member.address())
        .and("status", member.status().name().toLowerCase(Locale.ROOT))
        .and("share", shares.getOrDefault(member.id(), 0.0))
        .and("roles", member.roles().stream().sorted().toList());
  }
}
