package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.BlockedActorsException;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.support.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests the time limits of a store in PostgreSQL, and which actors a lock concerns.
@Tag("long")
class PostgresLimitsTest extends StoreFixture {
  private final PGSimpleDataSource source;

  PostgresLimitsTest() throws SQLException {
    source = TestPostgres.newSchema();
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  private void reopenWith(String options) {
    store.close();
    source.setOptions(options);
    store = open();
  }

  private Connection holding(String sql) throws SQLException {
    Connection connection = source.getConnection();
    connection.setAutoCommit(false);
    Sql.run(connection, sql);
    return connection;
  }

  private List<Store.Outcome> commitAll(Draft... drafts) {
    return commitAll(
        store,
        Stream.of(drafts).map(Draft::change).toList(),
        Collections.nCopies(drafts.length, Remarks.none()));
  }

  @Test
  @Tag("DU-35")
  void lockedStateNamesItsActor() throws SQLException {
    Draft ann = Draft.after(ANN, load(ANN), 1).state("1");
    Draft bob = Draft.after(BOB, load(BOB), 1).state("1");
    try (Connection _ = holding("update talma_state set body = body where name = 'bob'")) {
      assertEquals(
          Set.of(BOB),
          assertThrows(BlockedActorsException.class, () -> commitAll(ann, bob)).actors());
      assertEquals(
          Set.of(BOB),
          assertThrows(BlockedActorsException.class, () -> store.load(List.of(ANN, BOB), NOW, 1))
              .actors());
      assertEquals(List.of(STORED), commitAll(ann));
      deleteEmpty(NOW.plus(Duration.ofDays(1))); // waits for no row
    }
    assertEquals(STORED, unblocked(() -> commit(bob)));
  }

  @Test
  @Tag("DU-35")
  void lockedTimerBlocksGroupWithoutNames() throws SQLException {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).timer(timer("a", NOW)));
    Draft change = Draft.after(ANN, loaded, 2).endedTimer("a");
    try (Connection _ = holding("select 1 from talma_timer for update")) {
      assertEquals(
          Set.of(), assertThrows(BlockedActorsException.class, () -> commitAll(change)).actors());
    }
    assertEquals(1, load(ANN).revision());
  }

  @Test
  @Tag("DU-35")
  void lockedTableIsOutage() throws SQLException {
    Draft change = Draft.after(ANN, load(ANN), 1).timer(timer("a", NOW));
    try (Connection _ = holding("lock table talma_timer")) {
      StoreException failure = assertThrows(StoreException.class, () -> commitAll(change));
      assertFalse(failure instanceof BlockedActorsException);
      assertTrue(failure.getMessage().contains("Another starting node"), failure.getMessage());
      assertTrue(failure.getMessage().contains("end its transaction"), failure.getMessage());
    }
  }

  @Test
  @Tag("DU-35")
  void slowRowBlocksItsGroup() throws SQLException {
    Draft ann = Draft.after(ANN, load(ANN), 1).state("1");
    Draft bob = Draft.after(BOB, load(BOB), 1).state("1");
    Sql.run(
        source,
        """
        create function slow() returns trigger language plpgsql as
        $$ begin perform pg_sleep(600); return new; end $$;
        create trigger slow before update on talma_state for each row
        when (new.name = 'bob') execute function slow()\
        """);
    reopenWith("-c statement_timeout=1500");
    var blocked = assertThrows(BlockedActorsException.class, () -> commitAll(ann, bob));
    assertTrue(blocked.getMessage().contains("statement timeout"), blocked.getMessage());
    assertEquals(List.of(STORED), commitAll(ann));
  }

  /// Only PostgreSQL 17 and later have `transaction_timeout`, so a trigger raises its error.
  @Test
  @Tag("DU-35")
  void transactionTimeoutBlocksItsGroupAndIsNoOutage() throws SQLException {
    Draft ann = Draft.after(ANN, load(ANN), 1).state("1");
    Draft bob = Draft.after(BOB, load(BOB), 1).state("1");
    Sql.run(
        source,
        """
        create function slow() returns trigger language plpgsql as $$ begin
          if (select count(*) from changed) > 1 then raise sqlstate '25P04'; end if; return null;
        end $$;
        create trigger slow after update on talma_state referencing new table as changed
        for each statement execute function slow()\
        """);
    var blocked = assertThrows(BlockedActorsException.class, () -> commitAll(ann, bob));
    assertEquals(Set.of(), blocked.actors(), "without names, the runtime halves the group");
    assertTrue(blocked.getMessage().contains("Check the load"), blocked.getMessage());
    assertEquals(List.of(STORED), commitAll(ann));
    assertEquals(List.of(STORED), commitAll(bob));
  }

  @Test
  @Tag("DU-35")
  void sweepThatIsTooSlowGoesOnInSmallerGroups() throws SQLException {
    Loaded _ = load(ANN);
    Sql.run(
        source,
        """
        insert into talma_state (type, name, epoch, revision, changed, label)
        select 'trip', n, 1, 1, now(), 'DONE' from generate_series(1, 10) as n;
        insert into talma_ended select type, name, label, '2000-01-01' from talma_state where type = 'trip';
        create function slow() returns trigger language plpgsql as
        $$ begin if (select count(*) from gone) > 3 then raise query_canceled; end if; return null; end $$;
        create trigger slow after delete on talma_state referencing old table as gone
        for each statement execute function slow()\
        """);
    while (store.ended().deleteUntil("trip", NOW)) {
      // more is left
    }
    assertEquals(List.of(), store.labelled("trip", "DONE", "", 99));
  }

  /// The server's process is paused, so its connection is as silent as one that a firewall has
  /// dropped.
  @Test
  @Tag("DU-36")
  @DisabledOnOs(OS.WINDOWS)
  void silentConnectionIsReplacedAfterTimeoutOfUser() throws Exception {
    store.close();
    source.setSocketTimeout(3);
    source.setApplicationName(source.getCurrentSchema());
    store = open();
    Draft change = Draft.after(ANN, load(ANN), 1).state("1");
    String process =
        Sql.run(
                source,
                "select pid from pg_stat_activity where application_name = current_schema and pid <> pg_backend_pid()")
            .getFirst();
    signal("-STOP", process);
    try {
      assertEquals(List.of(STORED), commitAll(change));
    } finally {
      signal("-CONT", process);
    }
  }

  private static void signal(String name, String process) throws Exception {
    assertEquals(
        0, new ProcessBuilder("sh", "-c", "kill " + name + " " + process).start().waitFor());
  }

  private List<String> settingsOfCommit(String options) throws SQLException {
    Draft change = Draft.after(ANN, load(ANN), 1).state("1");
    Sql.watchSettings(
        source,
        "lock_timeout",
        "statement_timeout",
        "idle_in_transaction_session_timeout",
        "synchronous_commit",
        "transaction_isolation");
    reopenWith(options);
    assertEquals(STORED, commit(change));
    return Sql.run(source, "select settings from seen");
  }

  @Test
  @Tag("DU-36")
  void eachTransactionHasLimitsAndWaitsForDisk() throws SQLException {
    assertEquals(
        List.of("250ms 10s 10s on read committed"),
        settingsOfCommit(
            "-c synchronous_commit=off -c default_transaction_isolation=serializable"));
  }

  @Test
  @Tag("DU-36")
  void limitsOfUserStay() throws SQLException {
    assertEquals(
        List.of("100ms 2min 7s local read committed"),
        settingsOfCommit(
            "-c lock_timeout=100 -c statement_timeout=2min -c synchronous_commit=local"
                + " -c idle_in_transaction_session_timeout=7s"));
  }
}
