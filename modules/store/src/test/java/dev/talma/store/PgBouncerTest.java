package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.postgres.PgBouncer;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests a store behind a real PgBouncer in transaction mode, with the defaults of the driver.
@Tag("gate")
class PgBouncerTest extends StoreFixture {
  private final PGSimpleDataSource direct;
  private final PGSimpleDataSource pooled = new PGSimpleDataSource();
  private final PgBouncer bouncer;

  PgBouncerTest() throws SQLException, IOException {
    direct = TestPostgres.newDatabase("select 1");
    Sql.run(direct, "alter database " + direct.getDatabaseName() + " set synchronous_commit = off");
    bouncer = TestPostgres.pgBouncerBefore(direct);
    pooled.setUrl(direct.getUrl());
    pooled.setPortNumbers(new int[] {bouncer.port()});
  }

  @Override
  Store open() {
    return Stores.postgres(pooled);
  }

  @AfterEach
  void stopBouncer() throws IOException {
    bouncer.close();
  }

  /// {@return the result of a query in each of three sessions of the server}
  private List<String> inThreeSessions(String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection first = pooled.getConnection();
        Connection second = pooled.getConnection();
        Connection third = pooled.getConnection()) {
      for (Connection each : List.of(first, second, third)) {
        Sql.run(each, "begin");
        values.addAll(Sql.run(each, sql));
      }
      for (Connection each : List.of(first, second, third)) {
        Sql.run(each, "commit");
      }
    }
    return values;
  }

  /// With only one session of the server, this works also before PgBouncer 1.21.
  @Test
  @Tag("DU-36")
  void storePreparesStatementsIfTheProgramSaysThatItsPoolerCan() throws SQLException {
    store.close();
    store = Stores.postgresWithPreparedStatements(pooled);
    Loaded loaded = load(ANN);
    for (int changeNumber = 1; changeNumber <= 10; changeNumber++) {
      assertEquals(STORED, commit(Draft.after(ANN, loaded, changeNumber).state("" + changeNumber)));
    }
    assertEquals(
        List.of("1"),
        Sql.run(
            pooled,
            "select count(*) from pg_prepared_statements where statement like '%update talma_state%'"));
  }

  @Test
  @Tag("DU-36")
  void eachCommitWaitsForDiskInAnySessionAndLeavesNothingBehind() throws SQLException {
    assertEquals(3, Set.copyOf(inThreeSessions("select pg_backend_pid()")).size());
    Loaded loaded = load(ANN);
    Sql.watchSettings(direct, "synchronous_commit");
    for (int changeNumber = 1; changeNumber <= 30; changeNumber++) {
      Draft change = Draft.after(ANN, loaded, changeNumber).state("" + changeNumber);
      assertEquals(
          STORED, commit(changeNumber % 2 == 0 ? change : change.sent(message(changeNumber, BOB))));
    }
    assertEquals(Collections.nCopies(30, "on"), Sql.run(direct, "select settings from seen"));
    assertEquals(15, load(ANN).outbox().size());
    assertEquals(
        Collections.nCopies(3, "off 0 0"),
        inThreeSessions(
            """
            select concat_ws(' ', current_setting('synchronous_commit'),
              current_setting('lock_timeout'), (select count(*) from pg_prepared_statements))\
            """));
  }
}
