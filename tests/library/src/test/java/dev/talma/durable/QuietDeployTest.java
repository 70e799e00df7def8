package dev.talma.durable;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.postgres.FreePort;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Nodes that leave in good order log no warning, and have no dead letters of Talma's own.
@Tag("long")
class QuietDeployTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  sealed interface Order {
    record Place() implements Order, Request<Order, String> {}

    record Tick() implements Order {}
  }

  private final LoggedErrors warnings = new LoggedErrors(Level.WARN);
  private final MemoryStore store = new MemoryStore();
  private final CountDownLatch hasTicked = new CountDownLatch(1);
  private volatile CountDownLatch bank = new CountDownLatch(0);

  private final ActorType<Order> orders =
      ActorType.of("order", Order.class, this::order).withState(Integer.class).durable();

  private final WorkflowType<String, String> trips =
      WorkflowType.resilient(
          "trip",
          String.class,
          String.class,
          (city, flow) -> {
            for (int day = 0; day < 20; day++) {
              flow.run("sightseeing", _ -> {});
              flow.sleep("night", Duration.ofMillis(20));
            }
            return city;
          });

  private Actor<Order> order() {
    return Actor.stateful(
        () -> 0,
        (ticks, message, ctx) -> {
          if (message instanceof Order.Place place) {
            ctx.remindEvery("tick", Duration.ofMillis(100), new Order.Tick());
            ctx.reply(place, ctx.system().name());
            return ticks;
          }
          hasTicked.countDown();
          bank.await();
          return ticks + 1;
        });
  }

  private ClusterSettings shop(ClusterSettings settings) {
    return settings.withTypes(orders, trips.actors()).withSystem(s -> s.withStore(store));
  }

  @AfterEach
  void closeLog() {
    warnings.close();
  }

  @ParameterizedTest
  @ValueSource(strings = {"postgres", "seeds"})
  @Tag("V-19")
  void rollingRestartIsQuiet(String engine) throws Exception {
    DataSource database = engine.equals("postgres") ? TestPostgres.newSchema() : null;
    List<Integer> ports = List.of(FreePort.find(), FreePort.find(), FreePort.find());
    String[] seeds = ports.stream().map(port -> "127.0.0.1:" + port).toArray(String[]::new);
    IntFunction<Cluster> start =
        i ->
            Cluster.join(c -> {
              var node = shop(c).withNode("node-" + i).withBind("127.0.0.1", ports.get(i));
              return database == null ? node.withSeeds(seeds) : node.withPostgres(database);
            });
    List<Cluster> nodes = new ArrayList<>(List.of(start.apply(0), start.apply(1), start.apply(2)));
    try {
      for (Cluster node : nodes) {
        assertTrue(node.awaitMembers(3, PATIENCE) && node.awaitReady(PATIENCE));
      }
      int ofFirstStart = warnings.messages().size(); // the first seed starts alone
      for (int i = 0; i < 3; i++) {
        Cluster other = nodes.get((i + 1) % 3);
        for (int n = 0; n < 10; n++) {
          String _ = other.actor(orders, i + "-" + n).ask(new Order.Place(), PATIENCE);
          var _ = trips.on(other, i + "-" + n).start("Rome");
        }
        nodes.get(i).close();
        assertEquals(0, nodes.get(i).counters().deadLettersTotal());
        nodes.set(i, start.apply(i));
        assertTrue(nodes.get(i).awaitReady(PATIENCE));
        assertEquals("Rome", trips.on(other, i + "-0").result(PATIENCE));
      }
      assertEquals(List.of(), warnings.messages().stream().skip(ofFirstStart).toList());
    } finally {
      nodes.forEach(Cluster::close);
    }
  }

  @Test
  @Tag("V-19")
  void leaveDuringSlowCallOfDurableActorReportsNoLoss() throws InterruptedException {
    bank = new CountDownLatch(1);
    try (var cluster =
        DevelopmentCluster.start(
            2,
            c ->
                shop(c)
                    .withLeaveTimeout(Duration.ofMillis(500))
                    .withSystem(s -> s.withShutdownTimeout(Duration.ofMillis(500))))) {
      String home = cluster.actor(orders, "1").ask(new Order.Place(), PATIENCE);
      hasTicked.await();
      cluster.leave(
          cluster.nodes().stream()
              .filter(node -> node.name().equals(home))
              .findAny()
              .orElseThrow());
      bank.countDown();
      assertEquals(
          List.of(),
          warnings.messages().stream().filter(line -> line.contains("This node leaves")).toList());
    }
  }
}
