package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests a store that shares a pool of HikariCP with its program.
@Tag("gate")
class PoolTest extends StoreFixture {
  private static final int SIZE = 3;
  private static final int SOCKET_TIMEOUT_SECONDS = 77;

  /// The connections that the store has borrowed, in their order.
  private final List<Connection> borrowed = new CopyOnWriteArrayList<>();

  private final HikariDataSource pool = new HikariDataSource();

  PoolTest() throws SQLException {
    PGSimpleDataSource source = TestPostgres.newSchema();
    source.setSocketTimeout(SOCKET_TIMEOUT_SECONDS);
    pool.setDataSource(source);
    pool.setMaximumPoolSize(SIZE);
    pool.setAutoCommit(false);
  }

  @Override
  Store open() {
    return Stores.postgres(watched(pool));
  }

  private DataSource watched(DataSource source) {
    InvocationHandler noting =
        (_, method, arguments) -> {
          Object result = method.invoke(source, arguments);
          if (result instanceof Connection connection) {
            borrowed.add(connection);
          }
          return result;
        };
    return (DataSource)
        Proxy.newProxyInstance(
            getClass().getClassLoader(), new Class<?>[] {DataSource.class}, noting);
  }

  @AfterEach
  void closePool() {
    store.close();
    pool.close();
  }

  @Test
  @Tag("DU-36")
  void storeWorksWhileProgramHoldsAllOtherConnections() throws SQLException {
    Loaded _ = load(ANN);
    try (Connection _ = pool.getConnection();
        Connection _ = pool.getConnection()) {
      Await.until(
          "the store waits for a new connection",
          () -> pool.getHikariPoolMXBean().getThreadsAwaitingConnection() == 1);
      List<CompletableFuture<Store.Outcome>> calls = new ArrayList<>();
      for (int i = 0; i < 8; i++) {
        ActorId actor = new ActorId("account", "n" + i);
        calls.add(
            CompletableFuture.supplyAsync(
                () -> commit(Draft.after(actor, load(actor), 1).state("1")),
                Thread::startVirtualThread));
      }
      calls.forEach(call -> assertEquals(STORED, call.join()));
    }
  }

  @Test
  @Tag("DU-36")
  void storeTakesConnectionAsSoonAsItServesType() {
    store.serves("account");
    Await.until("the store has a connection, without a call", () -> !borrowed.isEmpty());
  }

  @Test
  @Tag("DU-36")
  void idleStoreGivesEachConnectionBackAndKeepsOne() throws SQLException {
    Loaded _ = load(ANN);
    Connection first = borrowed.getLast();
    Await.until("the connection is back in the pool", first::isClosed);
    assertTrue(pool.getHikariPoolMXBean().getActiveConnections() >= 1);
    store.close();
    Await.until(
        "all connections are back", () -> pool.getHikariPoolMXBean().getActiveConnections() == 0);
  }

  @Test
  @Tag("DU-36")
  void programFindsItsConnectionsAsTheyWere() throws SQLException {
    Loaded loaded = load(ANN);
    Draft broken = Draft.after(ANN, loaded, 1).state("no JSON");
    assertInstanceOf(Store.Outcome.Rejected.class, commit(broken));
    Sql.run(pool, "alter table talma_timer rename to former; commit");
    assertThrows(StoreException.class, () -> load(ANN));
    store.close();
    try (Connection first = pool.getConnection();
        Connection second = pool.getConnection();
        Connection third = pool.getConnection()) {
      for (Connection each : List.of(first, second, third)) {
        assertEquals(SOCKET_TIMEOUT_SECONDS * 1_000, each.getNetworkTimeout());
        assertFalse(each.getAutoCommit());
        assertEquals(List.of("0"), Sql.run(each, "show lock_timeout"));
      }
    }
  }
}
