package dev.talma.durable.application;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests that a closed system leaves the program's `DataSource` alone.
@Tag("gate")
@Tag("DU-21")
class PoolAfterShutdownTest extends Service {
  enum End {
    CLOSE,
    INTERRUPTED_CLOSE,
    TERMINATE
  }

  private SlowSource pool;

  private final WorkflowType<String, String> order =
      WorkflowType.resilient(
          "order",
          String.class,
          String.class,
          (item, flow) -> flow.transaction("book", String.class, pool.source, _ -> item));

  @BeforeEach
  void createPool() {
    pool = new SlowSource(source);
  }

  @AfterEach
  void releasePool() throws SQLException {
    pool.close();
  }

  private ActorSystem shopWithAnOrder() {
    ActorSystem system = start("shop", order.actors());
    assertEquals("lamp", order.on(system, "1").start("lamp").result(PATIENCE));
    return system;
  }

  @ParameterizedTest
  @EnumSource
  void scanOfStepResultsEndsWithTheSystem(End end) throws InterruptedException {
    pool.slowThreads = "talma-steps";
    ActorSystem system = shopWithAnOrder();
    pool.awaitWaitingThread();
    switch (end) {
      case CLOSE -> system.close();
      case INTERRUPTED_CLOSE -> {
        Thread.currentThread().interrupt();
        system.close();
        assertTrue(Thread.interrupted());
      }
      case TERMINATE -> {
        system.terminate();
        assertTrue(system.awaitTermination(PATIENCE));
      }
    }
    assertEquals(0, pool.users.get());
  }

  @Test
  void scanOnlyReturnsAConnectionThatComesAfterTheShutdown() throws Exception {
    pool.slowThreads = "talma-steps";
    pool.ignoresInterrupts = true;
    ActorSystem system = shopWithAnOrder();
    Thread scan = pool.awaitWaitingThread();
    system.close();
    pool.close();
    assertTrue(scan.join(PATIENCE));
    assertEquals(List.of("close"), pool.lateCalls);
  }

  @Test
  void storeStopsWaitingForItsNextConnection() {
    settings = s -> s.withStore(Stores.postgres(pool.source));
    ActorSystem system = shopWithAnOrder();
    pool.slowThreads = "talma-store-connect";
    pool.awaitWaitingThread();
    system.close();
    assertEquals(0, pool.users.get());
  }

  @Test
  void shortShutdownTimeoutDoesNotCutOffTheWaitForTheLastCalls() {
    settings =
        s -> s.withStore(Stores.postgres(pool.source)).withShutdownTimeout(Duration.ofMillis(200));
    ActorSystem system = shopWithAnOrder();
    pool.slowThreads = "talma-store-connect";
    pool.awaitWaitingThread();
    system.close();
    assertEquals(0, pool.users.get());
  }

  @Test
  void nodeStopsWaitingForTheNextConnectionOfItsLease() throws InterruptedException {
    try (Cluster node = Cluster.join(c -> c.withBind("127.0.0.1", 0).withPostgres(pool.source))) {
      assertTrue(node.awaitReady(PATIENCE));
      pool.slowThreads = "talma-views-connect";
      pool.awaitWaitingThread();
    }
    assertEquals(0, pool.users.get());
  }
}
