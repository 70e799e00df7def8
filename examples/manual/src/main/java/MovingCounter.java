import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;

record Visit() implements Request<Visit, Integer> {}

void main() {
  var type =
      ActorType.stateful(
          "counter",
          Visit.class,
          Integer.class,
          () -> 0,
          (count, visit, ctx) -> {
            ctx.reply(visit, count + 1);
            return count + 1;
          });
  try (var cluster = DevelopmentCluster.start(3, type)) {
    for (Cluster node : cluster.nodes()) { // all nodes reach the same actor
      IO.println("Visits: " + node.actor(type, "home").ask(new Visit()));
    }

    var owner = cluster.node(0).owner(type, "home").orElseThrow().id();
    cluster.leave(
        cluster.nodes().stream().filter(n -> n.id().equals(owner)).findAny().orElseThrow());
    IO.println("After its node has left: " + cluster.actor(type, "home").ask(new Visit()));
  }
}
