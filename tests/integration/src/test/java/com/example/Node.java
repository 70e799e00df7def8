package com.example;

import dev.talma.ActorRef;
import dev.talma.AskException;
import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.time.Duration;

/// The program that readers of the guide add to their project, to run it on several nodes.
class Node {
  static Cluster join(String name, int port, Path file, String... seeds) {
    return Cluster.join(
        c ->
            c.withNode(name)
                .withBind("127.0.0.1", port)
                .withSeeds(seeds)
                .withTypes(Counter.TYPE)
                .withSystem(s -> s.withStore(Stores.sharedSqlite(file))));
  }

  static void main(String[] args) throws InterruptedException {
    String[] seeds = {"127.0.0.1:8001", "127.0.0.1:8002", "127.0.0.1:8003"};
    Cluster node = join(args[0], Integer.parseInt(args[1]), Path.of("my-app.db"), seeds);
    Runtime.getRuntime().addShutdownHook(new Thread(node::close));
    ActorRef<Counter> counter = node.actor(Counter.TYPE, "home");
    while (!node.awaitTermination(Duration.ofSeconds(1))) {
      try {
        IO.println("Visits: " + counter.ask(new Counter.Visit()));
      } catch (AskException e) {
        IO.println(e.getMessage()); // for example while a killed node is replaced
      }
    }
  }
}
