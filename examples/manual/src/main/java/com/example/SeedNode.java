package com.example;

import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import java.time.Duration;

final class SeedNode {
  record Visit() implements Request<Visit, Integer> {}

  static void main(String[] args) throws InterruptedException {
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
    Cluster node =
        Cluster.join(c ->
            c.withClusterName("visits-dev")
                .withNode("node-" + args[0])
                .withBind("127.0.0.1", Integer.parseInt(args[0]))
                .withSeeds("127.0.0.1:8001", "127.0.0.1:8002", "127.0.0.1:8003")
                .withTypes(type));
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    while (!node.awaitReady(Duration.ofSeconds(10))) {
      IO.println("Waiting for a second node");
    }
    IO.println("Visits: " + node.actor(type, "home").ask(new Visit()));
    while (!node.awaitTermination(Duration.ofDays(1))) {} // until Ctrl-C
  }

  private SeedNode() {}
}
