package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import com.zaxxer.hikari.HikariDataSource;
import com.zaxxer.hikari.metrics.IMetricsTracker;
import dev.talma.durable.Store;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests a store with 16 connections, on pools of several sizes.
@Tag("gate")
@Tag("DU-49")
class ManyConnectionsTest extends StoreFixture {
  private static final String EXHAUSTED = "The connection pool is exhausted";
  private static final String BLOCKED_LISTS =
      "select count(*) from pg_locks where not granted and relation = 'talma_action'::regclass";

  private final PGSimpleDataSource source;
  private final HikariDataSource pool = new HikariDataSource();

  ManyConnectionsTest() throws SQLException {
    source = TestPostgres.newSchema();
    pool.setDataSource(source);
  }

  @Override
  Store open() {
    return Stores.postgres(pool, 16);
  }

  @AfterEach
  void closePool() {
    store.close();
    pool.close();
  }

  private List<?> list() {
    return store.admin().orElseThrow().actions().orElseThrow().last(Optional.empty(), 9);
  }

  @ParameterizedTest
  @CsvSource({"4, 2", "6, 4", "20, 8"})
  void listsLeaveTwoConnectionsOfThePoolForCommits(int poolSize, String lists) throws SQLException {
    pool.setMaximumPoolSize(poolSize);
    var loaded = load(ANN);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        Connection lock = source.getConnection()) {
      lock.setAutoCommit(false);
      Sql.run(lock, "lock table talma_action");
      var all =
          IntStream.range(0, 20)
              .mapToObj(_ -> CompletableFuture.supplyAsync(this::list, threads))
              .toList();
      Await.untilPasses(() -> assertEquals(List.of(lists), Sql.run(source, BLOCKED_LISTS)));

      assertEquals(STORED, commit(Draft.after(ANN, loaded, 1).state("1")));

      assertEquals(List.of(lists), Sql.run(source, BLOCKED_LISTS));
      lock.rollback();
      all.forEach(each -> assertEquals(List.of(), each.join()));
    }
  }

  @Test
  void programGetsAConnectionWhileListsWouldUseItsWholePool() throws SQLException {
    pool.setMaximumPoolSize(6);
    var _ = load(ANN);
    var isOver = new AtomicBoolean();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 20; i++) {
        threads.execute(() -> {
          while (!isOver.get()) {
            List<?> _ = list();
          }
        });
      }
      try {
        Await.until(
            "the store has the whole pool",
            () -> pool.getHikariPoolMXBean().getActiveConnections() == 6);
        try (Connection own = pool.getConnection()) {
          assertEquals(List.of("1"), Sql.run(own, "select 1"));
        }
      } finally {
        isOver.set(true);
      }
    }
  }

  @Test
  void storeWarnsIfItsListsHoldTheWholePool() throws SQLException {
    pool.setMaximumPoolSize(10);
    try (var log = new LoggedErrors(Level.WARN)) {
      besideEightBlockedLists(() -> log.awaitLine("WARN " + EXHAUSTED));
      assertEquals(1, log.all("Give the pool 16 connections").size());
    }
  }

  @Test
  void storeDoesNotWarnOfAPoolThatIsLargeEnough() throws SQLException {
    var borrowed = new AtomicInteger();
    pool.setMetricsTrackerFactory((_, _) ->
        new IMetricsTracker() {
          @Override
          public void recordConnectionAcquiredNanos(long nanos) {
            borrowed.incrementAndGet();
          }
        });
    pool.setMaximumPoolSize(20);
    try (var log = new LoggedErrors(Level.WARN)) {
      besideEightBlockedLists(() -> {
        int before = borrowed.get();
        Await.until("several exchanges of connections", () -> borrowed.get() > before + 4);
      });
      assertEquals(List.of(), log.all(EXHAUSTED));
    }
  }

  private void besideEightBlockedLists(Runnable check) throws SQLException {
    var _ = load(ANN);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        Connection lock = source.getConnection()) {
      lock.setAutoCommit(false);
      Sql.run(lock, "lock table talma_action");
      for (int i = 0; i < 20; i++) {
        threads.execute(this::list);
      }
      Await.untilPasses(() -> assertEquals(List.of("8"), Sql.run(source, BLOCKED_LISTS)));
      check.run();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {-1, 0, 3, 257})
  void numberOutsideOfTheRangeIsRejected(int connections) {
    var failure =
        assertThrows(IllegalArgumentException.class, () -> Stores.postgres(pool, connections));
    assertTrue(failure.getMessage().contains("4 to 256 connections"), failure::getMessage);
  }
}
