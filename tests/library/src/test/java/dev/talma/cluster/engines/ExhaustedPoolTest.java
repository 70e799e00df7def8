package dev.talma.cluster.engines;

import static dev.talma.cluster.engines.Nodes.LONG;
import static dev.talma.cluster.engines.PostgresEngineTest.on;
import static dev.talma.cluster.engines.PostgresEngineTest.run;
import static dev.talma.cluster.engines.Tally.DURABLE;
import static dev.talma.cluster.engines.Tally.expect;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import com.zaxxer.hikari.util.Credentials;
import dev.talma.cluster.Cluster;
import dev.talma.jdbc.PoolBypass;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// The database ends Talma's connections, and the program wins the race for all new ones.
@Tag("long")
@Timeout(300)
class ExhaustedPoolTest {
  private static final int CUTS = "full".equals(System.getProperty("talma.chaos")) ? 20 : 2;
  private static final int SIZE = 10;

  @Test
  @Tag("C-63")
  void storeAndLeaseGoOnWhileProgramHoldsWholePool() throws Exception {
    PGSimpleDataSource database = TestPostgres.newDatabase("create schema shop");
    try (var pool = new HikariDataSource()) {
      pool.setJdbcUrl(database.getUrl());
      pool.setUsername("postgres");
      pool.setConnectionInitSql("set search_path = shop");
      pool.setConnectionTimeout(LONG.toMillis());
      try (Nodes nodes =
          on(
                  pool,
                  s ->
                      s.withTypes(DURABLE)
                          .withSystem(system -> system.withStore(Stores.postgres(pool))))
              .start(1)) {
        Cluster node = nodes.get(0);
        Set<String> _ = expect(1, node, DURABLE);
        for (int cut = 1; cut <= CUTS; cut++) {
          CountDownLatch end = new CountDownLatch(1);
          try (var requests = Executors.newVirtualThreadPerTaskExecutor()) {
            try {
              AtomicInteger holders = new AtomicInteger();
              for (int i = 0; i < 3 * SIZE; i++) {
                var _ =
                    requests.submit(() -> {
                      try (Connection _ = pool.getConnection()) {
                        holders.incrementAndGet();
                        end.await();
                        return true;
                      }
                    });
              }
              Await.until(
                  "the program has the whole pool",
                  LONG,
                  () -> {
                    if (pool.getHikariPoolMXBean().getActiveConnections() == SIZE) {
                      endConnections(database);
                    }
                    var _ = node.actor(DURABLE, "busy").askAsync(new Tally(1), LONG);
                    return holders.get() == SIZE;
                  });
              Set<String> _ = expect(1 + cut, node, DURABLE);
              Tally.lock(node).close();
            } finally {
              pool.getHikariPoolMXBean().softEvictConnections();
              end.countDown();
            }
          }
          Await.until(
              "the connections beside the pool are closed",
              LONG,
              () ->
                  Thread.getAllStackTraces().keySet().stream()
                      .noneMatch(each -> each.getName().startsWith(pool.getPoolName() + "-talma")));
        }
      }
    }
  }

  private static void endConnections(DataSource database) throws SQLException {
    run(
        database,
        "select pg_terminate_backend(pid) from pg_stat_activity"
            + " where datname = current_database() and pid <> pg_backend_pid()");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void wrappedPoolIsBypassedOnlyIfThatLeadsToSameSchema(boolean changesSchema) throws Exception {
    try (var pool =
        new HikariDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            Connection connection = super.getConnection();
            if (changesSchema) {
              connection.setSchema("tenant");
            }
            return connection;
          }
        }) {
      pool.setDataSource(TestPostgres.newSchema());
      pool.setMaximumPoolSize(1);
      pool.setAutoCommit(false);
      pool.setMetricsTrackerFactory((_, _) -> new IMetricsTracker() {});
      PoolBypass bypass = new PoolBypass(pool);
      try (Connection _ = bypass.borrow();
          Connection beside = bypass.open().orElse(null)) {
        assertEquals(changesSchema, beside == null);
      }
      assertEquals(Optional.empty(), bypass.open());
    }
  }

  @Test
  void bypassLogsInWithComputedCredentials() throws Exception {
    PGSimpleDataSource database = TestPostgres.newSchema();
    try (var pool =
        new HikariDataSource() {
          @Override
          public Credentials getCredentials() {
            return Credentials.of("postgres", "token");
          }
        }) {
      database.setUser("unknown");
      pool.setDataSource(database);
      pool.setMaximumPoolSize(1);
      PoolBypass bypass = new PoolBypass(pool);
      try (Connection _ = bypass.borrow();
          Connection beside = bypass.open().orElseThrow()) {
        assertEquals("postgres", beside.getMetaData().getUserName());
      }
    }
  }

  @Test
  @Tag("C-63")
  void leaseGetsRidOfReadOnlyConnectionsOfThePool() throws Exception {
    PGSimpleDataSource database = TestPostgres.newDatabase("select 1");
    try (var pool = new HikariDataSource()) {
      pool.setDataSource(database);
      try (Nodes nodes = on(pool, s -> s).start(1)) {
        // A demoted primary has no writable connection, but one that is just opening would stay so.
        Await.until(
            "the pool is full",
            LONG,
            () -> pool.getHikariPoolMXBean().getTotalConnections() == pool.getMaximumPoolSize());
        database.setOptions("-c default_transaction_read_only=on"); // as a demoted primary
        endConnections(database);
        Await.until("the lease has lapsed", LONG, () -> !nodes.get(0).isReady());
        Await.value(
            "the problem has the cause",
            LONG,
            () -> nodes.get(0).problems().now().toString(),
            text -> text.contains("read-only transaction"));
        database.setOptions("");
        Await.until("the node is ready again", LONG, nodes.get(0)::isReady);
      }
    }
  }
}
