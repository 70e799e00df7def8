package dev.talma.cluster.engines;

import static dev.talma.cluster.engines.Nodes.LONG;
import static dev.talma.cluster.engines.PostgresEngineTest.allowConnections;
import static dev.talma.cluster.engines.PostgresEngineTest.on;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.cluster.Cluster;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// A node shuts down, and the database of the cluster fails before or in the meantime.
@Tag("long")
@Timeout(180)
class ShutdownInOutageTest {
  private static final int BUSY = 3;

  private final Semaphore mayFinish = new Semaphore(0);

  private final ActorType<Add> type =
      ActorType.of(
              "sum",
              Add.class,
              () ->
                  Actor.<Add, Integer>stateful(
                      () -> 0,
                      (sum, add, ctx) -> {
                        ctx.reply(add, sum + add.amount());
                        if (add.staysBusy()) {
                          mayFinish.acquire();
                        }
                        return sum + add.amount();
                      }))
          .withState(Integer.class);

  record Add(int amount, boolean staysBusy) implements Request<Add, Integer> {}

  @Test
  @Tag("C-38")
  void busyActorsMoveOneAfterTheOtherToANodeWithoutLease() throws Exception {
    PGSimpleDataSource source = TestPostgres.newDatabase("");
    try (Nodes nodes = on(source, s -> s.withTypes(type).withLeaveTimeout(LONG)).start(2)) {
      nodes.awaitEndOfMoves();
      Cluster leaving = nodes.get(0);
      Cluster staying = nodes.get(1);
      List<String> names = namesOn(leaving, BUSY + 1);
      for (int i = 0; i < names.size(); i++) {
        assertEquals(7, leaving.actor(type, names.get(i)).ask(new Add(7, i < BUSY), LONG));
      }

      Thread shutdown = Thread.ofPlatform().start(() -> nodes.leave(leaving));
      awaitSentStates(leaving, 1); // the idle actor
      allowConnections(source, false);
      Await.until("the new node has no lease", LONG, () -> !staying.isReady());
      for (int finished = 1; finished <= BUSY; finished++) {
        mayFinish.release();
        awaitSentStates(leaving, 1 + finished);
      }
      allowConnections(source, true);
      shutdown.join();

      for (String name : names) {
        assertEquals(7, staying.actor(type, name).ask(new Add(0, false), LONG), name);
      }
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void warningCountsTheStatesThatAnOutageCosts(boolean hasOutage) throws Exception {
    PGSimpleDataSource source = TestPostgres.newDatabase("");
    Duration timeout = hasOutage ? Duration.ofSeconds(2) : LONG;
    try (var log = new LoggedErrors("dev.talma.cluster", Level.WARN);
        Nodes nodes = on(source, s -> s.withTypes(type).withLeaveTimeout(timeout)).start(2)) {
      nodes.awaitEndOfMoves();
      Cluster leaving = nodes.get(0);
      for (String name : namesOn(leaving, 5)) {
        assertEquals(7, leaving.actor(type, name).ask(new Add(7, false), LONG));
      }

      if (hasOutage) {
        allowConnections(source, false);
        Await.until("the node has no lease", LONG, () -> !leaving.isReady());
      }
      nodes.leave(leaving);
      allowConnections(source, true);

      List<String> lines = log.lines("WARN This node leaves");
      assertEquals(hasOutage ? 1 : 0, lines.size(), lines::toString);
      for (String line : lines) {
        for (String part : List.of("of 5 named actors", "needs the database", "withLeaveTimeout")) {
          assertTrue(line.contains(part), line);
        }
      }
    }
  }

  /// The default leave timeout of 10 s is over when the node logs its warning.
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("C-76")
  void nodeWithoutALeaveTimeoutWaitsForItsDatabaseOrItsBusyActor(boolean hasOutage)
      throws Exception {
    PGSimpleDataSource source = TestPostgres.newDatabase("");
    try (var log = new LoggedErrors("dev.talma.cluster", Level.WARN);
        Nodes nodes = on(source, s -> s.withTypes(type)).start(2)) {
      nodes.awaitEndOfMoves();
      Cluster leaving = nodes.get(0);
      Cluster staying = nodes.get(1);
      String name = namesOn(leaving, 1).getFirst();
      assertEquals(7, leaving.actor(type, name).ask(new Add(7, !hasOutage), LONG));
      var spawned = leaving.spawn(Actor.<String>handler(() -> (_, _) -> {}));
      if (hasOutage) {
        allowConnections(source, false);
        Await.until("the node has no lease", LONG, () -> !leaving.isReady());
      }

      Thread shutdown = Thread.ofPlatform().start(() -> nodes.leave(leaving));
      assertTrue(spawned.awaitTermination(LONG));
      assertEquals(1, log.lines("WARN This node waits up to five minutes").size());
      allowConnections(source, true);
      mayFinish.release();
      shutdown.join();

      assertEquals(7, staying.actor(type, name).ask(new Add(0, false), LONG));
    }
  }

  private List<String> namesOn(Cluster node, int count) {
    return IntStream.range(0, 1_000)
        .mapToObj(i -> "n" + i)
        .filter(name -> node.owner(type, name).orElseThrow().id().equals(node.id()))
        .limit(count)
        .toList();
  }

  private static void awaitSentStates(Cluster node, int count) {
    Await.until(count + " states are sent", LONG, () -> node.clusterCounters().movedOut() == count);
  }
}
