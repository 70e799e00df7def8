import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.Supervision;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;

record Visit() implements Request<Visit, Integer> {}

Actor<Visit> counter() {
  return Actor.stateful(
      () -> 0,
      (count, visit, ctx) -> {
        ctx.reply(visit, count + 1);
        return count + 1;
      });
}

void main() {
  var type =
      ActorType.of("counter", Visit.class, () -> counter().supervised(Supervision.resume()))
          .withState(Integer.class);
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
