package dev.talma.verification.pages;

import static dev.talma.verification.pages.ReadmeProgram.counter;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.verification.pages.ReadmeProgram.Counter;
import java.nio.file.Path;
import java.util.List;
import javax.sql.DataSource;

/// The README's steps from its program to a durable actor, and to a cluster.
final class ReadmeSteps {
  static void durable() {
    var type =
        ActorType.of("counter", Counter.class, () -> counter()).withState(Integer.class).durable();
    try (var system =
        ActorSystem.create("demo", s -> s.withStore(Stores.sqlite(Path.of("demo.db"))))) {
      IO.println(system.actor(type, "home").ask(new Counter.Visit()));
    }
  }

  static List<AutoCloseable> nodes(
      String name, ActorType<Counter> type, Store store, DataSource dataSource) {
    var cluster =
        DevelopmentCluster.start(
            3, s -> s.withTypes(type).withSystem(x -> x.withStore(store))); // one JVM
    var system =
        Cluster.join(
            c ->
                c.withNode(name)
                    .withPostgres(dataSource) // production
                    .withTypes(type)
                    .withSystem(s -> s.withStore(Stores.postgres(dataSource))));
    return List.of(cluster, system);
  }

  private ReadmeSteps() {}
}
