package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.durable.ValueType;
import dev.talma.jdbc.SqlCatalog;
import dev.talma.plumbing.HiddenOptions;
import dev.talma.plumbing.SqlCall;
import dev.talma.postgres.PostgresServer;
import dev.talma.support.TestPostgres;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.postgresql.ds.PGSimpleDataSource;

/// The cost of each statement follows what it returns, not what the tables hold.
@Tag("long")
@Tag("DU-42")
@Timeout(240)
class AgedStoreTest {
  private static final int SMALL = 2_000;
  private static final int LARGE = 20_000;

  /// The driver and the server keep a plan after five runs each.
  private static final int ROUNDS_UNTIL_PLANS_STAY = 12;

  private static final Set<String> WITHOUT_SQL =
      Set.of(
          "DirectReads.readsJournalsTogether",
          "InboxStore.uncheckedCodec",
          "InboxStore.uncheckedTranslator",
          "Store.close",
          "Store.feature",
          "Store.isForRehearsal",
          "Store.isShared",
          "Store.lanes",
          "StoreAdmin.close");

  /// This statement reads a sample of 10,000 rows, which is more than the small tables have.
  private static final String SAMPLE = "as ids where message <";

  /// No index has the order of these reads, so the reference lists them as calls that read more. Their
  /// cost may grow as fast as the actor, but no faster.
  private static final List<String> LINEAR =
      List.of("next reminders,", "backlog,", "actions of huge,");

  private int round;

  @Test
  void buffersOfEachStatementDoNotGrowWithTheTables() throws Exception {
    try (PostgresServer server = TestPostgres.start()) {
      PGSimpleDataSource source = withStatistics(server);
      Map<String, Double> small = costs(source, SMALL);
      Map<String, Double> large = costs(source, LARGE);
      large.keySet().removeIf(it -> it.contains(SAMPLE));
      assertGrowth(small, large);
    }
  }

  @Test
  void buffersOfAPageDoNotGrowWithItsActor() throws Exception {
    try (PostgresServer server = TestPostgres.start()) {
      PGSimpleDataSource source = withStatistics(server);
      Map<String, Double> small = costsOfHugeActor(source, SMALL);
      Map<String, Double> large = costsOfHugeActor(source, LARGE);
      large.replaceAll(
          (read, cost) -> LINEAR.stream().anyMatch(read::startsWith) ? cost * SMALL / LARGE : cost);
      assertGrowth(small, large);
    }
  }

  /// One call deletes 10,000 rows, so even the smaller actor has more.
  @Test
  void buffersOfACleanUpDoNotGrowWithTheExpiredActor() throws Exception {
    try (PostgresServer server = TestPostgres.start()) {
      PGSimpleDataSource source = withStatistics(server);
      assertGrowth(costsOfCleanUp(source, 30_000), costsOfCleanUp(source, 300_000));
    }
  }

  private Map<String, Double> costsOfCleanUp(PGSimpleDataSource source, int size)
      throws SQLException {
    Map<String, Double> costs = new HashMap<>();
    try (Store store = inNewSchema(source, size)) {
      store.serves("account");
      assertFalse(store.deleteEmpty(StoreFixture.NOW)); // the first call creates the tables
      HugeActor.addExpired(source, size);
      Map<String, Runnable> call =
          Map.of("clean-up", () -> assertTrue(store.deleteEmpty(StoreFixture.NOW)));
      measureEach("without statistics", call, source, costs);
      Sql.run(source, "analyze");
      measureEach("with statistics", call, source, costs);
      assertEquals(
          List.of("" + (size - 20_000)), Sql.run(source, "select count(*) from talma_row"));
    }
    return costs;
  }

  private static PGSimpleDataSource withStatistics(PostgresServer server) throws Exception {
    var source = new PGSimpleDataSource();
    source.setUrl(server.url());
    Sql.run(source, "alter system set shared_preload_libraries = pg_stat_statements");
    Sql.run(source, "alter system set autovacuum = off");
    server.restartAfterKill();
    Sql.run(source, "create extension pg_stat_statements");
    return source;
  }

  private static void assertGrowth(Map<String, Double> small, Map<String, Double> large) {
    assertEquals(
        List.of(),
        large.entrySet().stream()
            // an index gets one more level, and the rows of a result lie on more pages
            .filter(it -> it.getValue() > 2 * small.getOrDefault(it.getKey(), 0.0) + 20)
            .map(it ->
                "%n%.0f buffers, not %.0f, %s"
                    .formatted(it.getValue(), small.get(it.getKey()), it.getKey()))
            .sorted()
            .toList());
  }

  private static Store inNewSchema(PGSimpleDataSource source, int size) throws SQLException {
    Sql.run(source, "create schema s" + size);
    source.setCurrentSchema("s" + size + ",public");
    return Stores.postgres(source);
  }

  private void keepPlansOfEmptyTables(EachCall calls, PGSimpleDataSource source)
      throws SQLException {
    calls.run(++round, 1);
    Sql.run(source, "vacuum analyze");
    for (int i = 0; i < ROUNDS_UNTIL_PLANS_STAY; i++) {
      calls.run(++round, 1);
    }
  }

  /// {@return the buffers per call, by the read, the situation and the statement}
  private Map<String, Double> costsOfHugeActor(PGSimpleDataSource source, int size)
      throws SQLException {
    Map<String, Double> costs = new HashMap<>();
    try (Store store = inNewSchema(source, size)) {
      keepPlansOfEmptyTables(new EachCall(store, source), source);
      HugeActor.add(source, size);
      Map<String, Runnable> reads = HugeActor.reads(store, size);
      measureEach("with plans from empty tables", reads, source, costs);
      Sql.run(source, "analyze");
      measureEach("with statistics", reads, source, costs);
    }
    return costs;
  }

  /// Measures each read separately, so that cheap calls of a statement do not hide a costly one.
  private static void measureEach(
      String situation,
      Map<String, Runnable> reads,
      PGSimpleDataSource source,
      Map<String, Double> costs)
      throws SQLException {
    for (var read : reads.entrySet()) {
      Sql.run(source, "select pg_stat_statements_reset()");
      read.getValue().run();
      collect(read.getKey() + ", " + situation, source, costs);
    }
  }

  /// {@return the buffers per call, by the situation and the statement}
  private Map<String, Double> costs(PGSimpleDataSource source, int names) throws SQLException {
    Map<String, Double> costs = new HashMap<>();
    try (Store store = inNewSchema(source, names)) {
      EachCall calls = new EachCall(store, source);
      keepPlansOfEmptyTables(calls, source);
      assertEquals(WITHOUT_SQL, calls.uncalled(), "each method of a store needs a call");
      var start = new SqlCall(SqlCall.Kind.START, ValueType.of(String.class), Object.class);
      ((SqlCatalog) store.inbox())
          .publish(
              HiddenOptions.get()
                  .withSqlCalls(
                      ActorType.of("flow", String.class, EachCall.TYPE.factory())
                          .withState(Integer.class)
                          .durable(),
                      List.of(start)));
      AgedData.add(source, names);
      measure("with plans from empty tables", calls, source, costs);
    }
    Sql.run(source, "analyze");
    source.setOptions("-c jit_above_cost=0");
    try (Store store = Stores.postgres(source)) {
      EachCall calls = new EachCall(store, source);
      measure("after a start", calls, source, costs);
      Sql.run(
          source,
          "insert into talma_inbox (type, name, sent, message) select 'account', case when n <= %d then 'large' else 'late' end, now(), '1' from generate_series(1, %d) as n"
              .formatted(4 * names, 5 * names));
      Sql.run(source, "analyze talma_inbox; select pg_stat_statements_reset()");
      calls.readBacklog();
      calls.callFromSql();
      collect("with a backlog", source, costs);
    }
    source.setOptions("");
    return costs;
  }

  /// The server shows the constants of a statement in two forms.
  private static String shortened(String sql) {
    return sql.replaceAll("\\s+", " ")
        .replaceAll("\\(select unnest.*? as \\w+\\)", "rows")
        .replaceAll("\\$?\\b\\d+\\b|'[^']*'|\\b(null|true|false)\\b", "?");
  }

  private void measure(
      String situation, EachCall calls, PGSimpleDataSource source, Map<String, Double> costs)
      throws SQLException {
    for (int group : List.of(1, 20)) {
      Sql.run(source, "select pg_stat_statements_reset()");
      calls.run(++round, group);
      collect(situation + ", in groups of " + group, source, costs);
    }
  }

  private static void collect(
      String situation, PGSimpleDataSource source, Map<String, Double> costs) throws SQLException {
    String own = " from pg_stat_statements as s where query like '%talma\\_%'";
    String buffers = "(shared_blks_hit + shared_blks_read)::float / calls";
    List<String> rows = Sql.run(source, "select " + buffers + " || ' ' || query" + own);
    assertFalse(rows.isEmpty(), () -> "no statement was measured: " + situation);
    for (String row : rows) {
      String[] parts =
          row.replace(source.getCurrentSchema().split(",", 2)[0] + ".", "").split(" ", 2);
      String key = situation + ": " + shortened(parts[1]);
      costs.merge(key, Double.valueOf(parts[0]), Math::max);
    }
    // PostgreSQL has this column from version 15 on
    assertEquals(
        List.of(),
        Sql.run(
            source,
            "select query"
                + own
                + " and to_jsonb(s) ->> 'jit_functions' <> '0' and query not like 'insert%inbox%'"));
  }
}
