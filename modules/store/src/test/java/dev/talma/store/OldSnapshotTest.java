package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.InboxStore.Waiting;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.jdbc.StoreDatabase;
import dev.talma.postgres.PostgresServer;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests the polls of a store while a dump keeps the finished rows of its queues.
@Tag("long")
@Tag("DU-42")
class OldSnapshotTest extends StoreFixture {
  private static final String BATCHES =
      "insert into talma_batch (type, size, at) select 'account', 1, now() from generate_series(1, %d)";
  private static final String MESSAGES =
      "insert into talma_inbox (type, name, sent, message) select 'account', '%s', now(), '1' from generate_series(1, %d)";

  private static PostgresServer server;
  private final PGSimpleDataSource source = new PGSimpleDataSource();

  @BeforeAll
  static void startServer() throws Exception {
    server = TestPostgres.start();
    var source = new PGSimpleDataSource();
    source.setUrl(server.url());
    Sql.run(source, "alter system set shared_preload_libraries = pg_stat_statements");
    server.restartAfterKill();
    Sql.run(source, "create extension pg_stat_statements");
  }

  @AfterAll
  static void stopServer() {
    if (server != null) { // null if the tests are skipped
      server.close();
    }
  }

  OldSnapshotTest() throws SQLException {
    source.setUrl(server.url());
    Sql.run(source, "drop schema if exists shop cascade; create schema shop");
    source.setCurrentSchema("shop");
  }

  @Override
  Store open() {
    Store opened = Stores.postgres(source);
    Loaded _ = opened.load(List.of(ANN), NOW, ALL_MESSAGES).getFirst();
    return opened;
  }

  private Connection inTransaction(String sql) throws SQLException {
    Connection connection = source.getConnection();
    Sql.run(connection, "set application_name = pg_dump");
    Sql.run(connection, "begin isolation level repeatable read; " + sql);
    return connection;
  }

  /// {@return the buffers that the statements on a table need for a poll}
  private long buffers(String table, Runnable poll) throws SQLException {
    Sql.run(source, "select public.pg_stat_statements_reset()");
    poll.run();
    String sql =
        "select sum(shared_blks_hit + shared_blks_read) from public.pg_stat_statements where query like '%from "
            + table
            + " %'";
    return Long.parseLong(Sql.run(source, sql).getFirst());
  }

  /// Polls until the store has looked at the writers of a table several times.
  private void pollForAWhile(Runnable poll) throws SQLException {
    Sql.run(source, "select public.pg_stat_statements_reset()");
    String looks =
        "select 1 from public.pg_stat_statements where query like '%pg_locks%mode =%' and calls >= 3";
    Await.until(
        "the store has looked three times",
        () -> {
          poll.run();
          return !Sql.run(source, looks).isEmpty();
        });
  }

  @Test
  void pollsSkipFinishedRows() throws SQLException {
    try (Connection _ = inTransaction("select 1")) {
      Sql.run(source, BATCHES.formatted(10_000));
      Sql.run(source, MESSAGES.formatted("ann", 10_000) + "; delete from talma_inbox");
      Runnable events = () -> assertEquals(10_000, store.events().head("account"));
      Runnable inbox = () -> assertEquals(List.of(), store.inbox().waiting(10));
      Await.until("the poll of events is cheap", () -> buffers("talma_batch", events) < 10);
      Await.until("the poll of the inbox is cheap", () -> buffers("talma_inbox", inbox) < 10);
    }
  }

  @Test
  void pollsFindLowIdThatCommitsLate() throws SQLException {
    try (Connection late =
        inTransaction(BATCHES.formatted(1) + "; " + MESSAGES.formatted("ann", 1))) {
      Sql.run(source, BATCHES.formatted(5));
      Sql.run(source, MESSAGES.formatted("bob", 5) + "; delete from talma_inbox");
      pollForAWhile(() -> assertEquals(5, store.events().head("account")));
      pollForAWhile(() -> assertEquals(List.of(), store.inbox().waiting(10)));
      Sql.run(late, "commit");
    }
    assertEquals(6, store.events().head("account"));
    assertEquals(List.of(new Waiting(ANN, 1)), store.inbox().waiting(10));
  }

  @Test
  void snapshotThatKeepsManyRowsIsNamedAndSearchesSkipThem() throws SQLException {
    StoreDatabase watched = store.feature(StoreDatabase.class).orElseThrow();
    Sql.run(
        source,
        "insert into talma_state (type, name, epoch, revision, changed, wake) select 'account', n, 1, 1, now(), '2026-01-01' from generate_series(1, 30000) as n");
    Runnable search = () -> assertEquals(List.of(), store.due("account", NOW, 10));
    try (Connection dump = inTransaction("select 1")) {
      assertEquals(Optional.empty(), watched.oldSnapshot(NOW));
      assertEquals(
          Optional.empty(), watched.oldSnapshot(NOW.plusSeconds(60)), "it does no harm yet");
      Sql.run(source, "update talma_state set wake = null");
      int[] minutes = {1};
      String text =
          Await.value(
              "the dump is named",
              () -> watched.oldSnapshot(NOW.plusSeconds(60L * ++minutes[0])).orElse(""),
              it -> it.contains("(postgres, pg_dump)"));
      assertTrue(text.contains("dead rows"), text);
      search.run();
      assertTrue(buffers("talma_state", search) < 10);
      commit(Draft.after(ANN, load(ANN), 1).wake(NOW.minusSeconds(1)));
      assertEquals(List.of(ANN), store.due("account", NOW, 10));
      Sql.run(dump, "commit");
    }
    assertEquals(Optional.empty(), watched.oldSnapshot(NOW.plusSeconds(3_600)));
  }
}
