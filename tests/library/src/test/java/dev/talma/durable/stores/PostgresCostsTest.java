package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.Index;
import dev.talma.durable.IndexStore;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Checks the work that a change causes in PostgreSQL, by the server's own counters.
@Tag("gate")
class PostgresCostsTest {
  record Put(String text) implements Request<Put, String> {}

  private static final ActorType<Put> NOTE =
      ActorType.of(
              "note",
              Put.class,
              () ->
                  Actor.<Put, String>stateful(
                      () -> "",
                      (former, put, ctx) -> {
                        ctx.reply(put, former);
                        return put.text();
                      }))
          .withState(String.class)
          .durable();

  private PGSimpleDataSource source;

  @BeforeEach
  void newSchema() throws SQLException {
    source = TestPostgres.newSchema();
  }

  private ActorSystem open() {
    return ActorSystem.create(
        "costs", s -> s.withStore(Stores.postgres(source)).withAskTimeout(Duration.ofMinutes(1)));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("DU-42")
  void planFromTinyTableReadsNoOtherRowsWhenTheTableHasGrown(boolean withIds) throws SQLException {
    int rows = 5_000;
    int changes = 100;
    try (var system = open()) {
      ActorRef<Put> note = system.actor(NOTE, "z");
      assertEquals("", note.ask(new Put("0")));
      execute("alter table talma_state set (autovacuum_enabled = off); analyze talma_state");
      for (int i = 1; i <= changes; i++) {
        Put put = new Put("" + i);
        assertEquals("" + (i - 1), withIds ? note.askOnce(put.text(), put) : note.ask(put));
        assertEquals(put.text(), note.ask(put)); // no change, so the store checks the owner
        if (i == changes / 2) {
          execute(
              "insert into talma_state (type, name, epoch, revision, changed) select 'note', n, 1, 1, now() from generate_series(1, %d) as n"
                  .formatted(rows));
        }
      }
    }

    String table = " from pg_stat_user_tables where relid = 'talma_state'::regclass";
    Await.until("the server has counted", () -> number("select n_tup_upd" + table) > changes);
    long read = number("select seq_tup_read + idx_tup_fetch" + table);
    // a background job may scan the table a few times; a bad plan does it for each change
    assertTrue(read < 10L * rows, read + " rows were read");
  }

  @Test
  @Tag("DU-42")
  void planFromEmptyTableFindsIdsByTheirKeys() throws SQLException {
    int rows = 5_000;
    int requests = 100;
    try (var system = open()) {
      ActorRef<Put> note = system.actor(NOTE, "z");
      assertEquals("", note.ask(new Put("0")));
      execute("alter table talma_reply set (autovacuum_enabled = off); analyze talma_reply");
      for (int i = 1; i <= requests; i++) {
        assertEquals("" + (i - 1), note.askOnce("id-" + i, new Put("" + i)));
        if (i == requests / 2) {
          execute(
              "insert into talma_reply (type, name, request, at) select 'note', 'a', n, now() from generate_series(1, %d) as n"
                  .formatted(rows));
        }
      }
    }

    String table = " from pg_stat_user_tables where relid = 'talma_reply'::regclass";
    Await.until(
        "the server has counted",
        () -> number("select n_tup_ins" + table) == (long) rows + requests);
    long read = number("select seq_tup_read + idx_tup_fetch" + table);
    assertTrue(read < 10L * rows, read + " rows were read");
  }

  @Test
  @Tag("DU-42")
  void deletionInASmallMapReadsNoRowsOfALargeOne() throws SQLException {
    int rows = 5_000;
    Rows<Integer> lines = Rows.of("lines", Integer.class);
    ActorType<Put> book =
        ActorType.of(
                "book",
                Put.class,
                () ->
                    Actor.<Put>handler(() ->
                        (put, ctx) -> {
                          switch (put.text()) {
                            case "remove" -> ctx.rows(lines).remove("1");
                            case "clear" -> ctx.rows(lines).clear();
                            case "delete" -> ctx.deleteState();
                            default -> ctx.rows(lines).put("1", 1);
                          }
                          ctx.reply(put, "");
                        }))
            .withState(Integer.class)
            .durable()
            .withRows(lines);
    try (var system = open()) {
      assertEquals("", system.actor(book, "large").ask(new Put("put")));
      execute(
          "insert into talma_row select 'book', 'large', 'lines', n, '1' from generate_series(2, %d) as n; analyze"
              .formatted(rows));
      for (String how : List.of("remove", "clear", "delete")) {
        assertEquals("", system.actor(book, how).ask(new Put("put")));
        assertEquals("", system.actor(book, how).ask(new Put(how)));
      }
      assertEquals("", system.actor(book, "erased").ask(new Put("put")));
      assertTrue(system.erase(book, "erased"));
    }

    String table = " from pg_stat_user_tables where relid = 'talma_row'::regclass";
    Await.until("the server has counted", () -> number("select n_tup_del" + table) == 4);
    long read =
        number("select seq_tup_read" + table)
            + number("select pg_stat_get_tuples_returned('talma_row_pkey'::regclass)");
    assertTrue(read < 100, read + " rows were read");
  }

  @Test
  @Tag("DU-42")
  @Tag("long")
  void startReadsFewStatesOfFilledIndexUnlessCodeWithoutItHasRun() throws SQLException {
    int rows = 20_000;
    Index<String> text = Index.of("text", String.class, Set::of);
    ActorType<Put> indexed = NOTE.withIndex(text);
    try (var system = open()) {
      assertEquals("", system.actor(indexed, "z").ask(new Put("old")));
      assertEquals(List.of("z"), system.find(indexed, text, "old", "", 9));
    }
    execute(
        """
        insert into talma_state (type, name, epoch, revision, changed, body)
          select 'note', n, 1, 1, now(), '"same"' from generate_series(1, %1$d) as n;
        insert into talma_index select 'note', n, 'text', 'same' from generate_series(1, %1$d) as n;
        insert into talma_indexed select 'note', n, 'text', 1 from generate_series(1, %1$d) as n\
        """
            .formatted(rows));
    AtomicInteger scans = new AtomicInteger();
    AtomicInteger pages = new AtomicInteger();
    try (var system =
        ActorSystem.create("costs", s -> s.withStore(counting(scans, pages)).withTypes(indexed))) {
      Await.until("the comparison has begun", () -> pages.get() > 0);
      assertEquals(0, scans.get());
      assertEquals(List.of("z"), system.find(indexed, text, "old", "", 9));
    }
    try (var system = open()) {
      assertEquals("old", system.actor(NOTE, "z").ask(new Put("new")));
    }
    try (var system =
        ActorSystem.create("costs", s -> s.withStore(counting(scans, pages)).withTypes(indexed))) {
      Await.until(
          "the last state has its key", () -> !system.find(indexed, text, "new", "", 9).isEmpty());
      assertTrue(scans.get() > 0);
    }
  }

  /// {@return a store that counts the steps of scans and of comparisons}
  private Store counting(AtomicInteger scans, AtomicInteger pages) {
    Store real = Stores.postgres(source);
    InvocationHandler counter =
        (_, method, arguments) -> {
          scans.addAndGet(method.getName().equals("scan") ? 1 : 0);
          pages.addAndGet(method.getName().equals("indexed") ? 1 : 0);
          return method.invoke(real.indexes(), arguments);
        };
    return proxy(
        Store.class,
        (_, method, arguments) ->
            method.getName().equals("indexes")
                ? proxy(IndexStore.class, counter)
                : method.invoke(real, arguments));
  }

  private static <T> T proxy(Class<T> api, InvocationHandler handler) {
    return api.cast(Proxy.newProxyInstance(api.getClassLoader(), new Class<?>[] {api}, handler));
  }

  @ParameterizedTest
  @CsvSource({"'', lz4", "-c default_toast_compression=pglz, pglz"})
  @Tag("DU-42")
  void largeStateGetsLz4UnlessTheUserHasChosen(String options, String method) throws SQLException {
    assumeTrue(
        number(
                "select count(*) from pg_settings where name = 'default_toast_compression' and 'lz4' = any(enumvals)")
            == 1,
        "This PostgreSQL has no lz4");
    source.setOptions(options);
    String large = "0123456789".repeat(5_000);
    try (var system = open()) {
      assertEquals("", system.actor(NOTE, "a").ask(new Put(large)));
    }

    assertEquals(
        1,
        number(
            "select count(*) from talma_state where pg_column_compression(body) = '"
                + method
                + "'"));
    try (var system = open()) {
      assertEquals(large, system.actor(NOTE, "a").ask(new Put("")));
    }
  }

  @Test
  @Tag("DU-43")
  void largeStateIsLoggedOnceWithTheRemedy() {
    try (var log = new LoggedErrors(Level.WARN)) {
      try (var system = open()) {
        assertEquals("", system.actor(NOTE, "small").ask(new Put("x".repeat(60_000))));
        assertEquals("", system.actor(NOTE, "a").ask(new Put("x".repeat(100_000))));
        assertEquals("", system.actor(NOTE, "b").ask(new Put("x".repeat(200_000))));
      }
      List<String> lines = log.messages().stream().filter(it -> it.contains("has grown")).toList();
      assertEquals(1, lines.size(), lines::toString);
      assertTrue(
          lines.getFirst().matches(".*note:a has grown to 100 kB.*Split it.*"), lines::toString);
    }
  }

  private void execute(String sql) throws SQLException {
    try (var connection = source.getConnection();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  private long number(String query) throws SQLException {
    try (var connection = source.getConnection();
        var statement = connection.createStatement();
        var row = statement.executeQuery(query)) {
      assertTrue(row.next());
      return row.getLong(1);
    }
  }
}
