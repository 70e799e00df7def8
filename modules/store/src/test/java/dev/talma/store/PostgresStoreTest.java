package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;
import org.sqlite.SQLiteDataSource;

@Tag("gate")
class PostgresStoreTest extends DatabaseContract {
  private static final String CONNECTIONS =
      "from pg_stat_activity where application_name = current_schema and pid <> pg_backend_pid()";

  private final PGSimpleDataSource source;

  PostgresStoreTest() throws SQLException {
    source = TestPostgres.newSchema();
    source.setApplicationName(source.getCurrentSchema());
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  @Override
  Connection connect() throws SQLException {
    return source.getConnection();
  }

  @Override
  String refuseBadStates() {
    return "alter table talma_state add check (body::text <> '\"bad\"')";
  }

  @Test
  void brokenConnectionsAreReplaced() throws SQLException {
    Loaded loaded = load(ANN);
    assertEquals("1", query("select count(*) " + CONNECTIONS));
    execute("select pg_terminate_backend(pid) " + CONNECTIONS);
    Draft change = Draft.after(ANN, loaded, 1).state("1");
    try {
      commit(change);
    } catch (StoreException failure) { // unless the store has tested the connection before
      assertTrue(failure.getMessage().contains("jdbc:postgresql://"), failure.getMessage());
    }
    assertEquals(new Store.Outcome.Stored(), commit(change));
  }

  /// Another transaction locks the same rows in another order.
  @Test
  void changesAreStoredInSpiteOfDeadlock() throws Exception {
    List<Change> changes = changes("1", "1");
    try (Connection other = connect();
        Statement statement = other.createStatement()) {
      other.setAutoCommit(false);
      lock(statement, BOB);
      var outcomes =
          CompletableFuture.supplyAsync(() -> unblocked(() -> commitAll(store, changes)));
      Await.until(
          "the store waits for the row of Bob",
          () ->
              query("select count(*) " + CONNECTIONS + " and wait_event_type = 'Lock'")
                  .equals("1"));
      try {
        lock(statement, ANN);
      } catch (SQLException deadlock) {
        assertEquals("40P01", deadlock.getSQLState());
      }
      other.rollback();
      assertEquals(
          List.of(new Store.Outcome.Stored(), new Store.Outcome.Stored()), outcomes.join());
    }
  }

  /// {@return a change for each of the two actors, with its new state}
  private List<Change> changes(String ann, String bob) {
    return List.of(
        Draft.after(ANN, load(ANN), 1).state(ann).change(),
        Draft.after(BOB, load(BOB), 1).state(bob).change());
  }

  private static void lock(Statement statement, ActorId actor) throws SQLException {
    statement.execute("select 1 from talma_state where name = '" + actor.name() + "' for update");
  }

  @Test
  void triggerThatRefusesOneStateDoesNotAffectOtherActors() throws SQLException {
    List<Change> changes = changes("\"bad\"", "\"good\"");
    execute(
        """
        create function refuse() returns trigger language plpgsql as
        $$ begin raise exception 'no bad states'; end $$\
        """);
    execute(
        """
        create trigger refuse before update on talma_state for each row
        when (new.body::text = '"bad"') execute function refuse()\
        """);
    List<Store.Outcome> outcomes = commitAll(store, changes);
    var rejected = assertInstanceOf(Store.Outcome.Rejected.class, outcomes.getFirst());
    assertTrue(rejected.cause().getMessage().contains("no bad states"));
    assertEquals(new Store.Outcome.Stored(), outcomes.getLast());
  }

  @Test
  void missingTableIsNamedWithWhatToDo() throws SQLException {
    Loaded _ = load(ANN);
    execute("alter table talma_timer rename to former");
    StoreException failure = assertThrows(StoreException.class, () -> load(ANN));
    assertTrue(failure.getMessage().contains("\"talma_timer\""), failure.getMessage());
    assertTrue(failure.getMessage().contains("restore it"), failure.getMessage());
  }

  @Test
  void aClosedStoreHasNoConnections() throws SQLException {
    List<CompletableFuture<Loaded>> loads =
        IntStream.range(0, 20)
            .mapToObj(_ -> CompletableFuture.supplyAsync(() -> load(ANN)))
            .toList();
    loads.forEach(CompletableFuture::join);
    int open = Integer.parseInt(query("select count(*) " + CONNECTIONS));
    assertTrue(open <= store.lanes(), open + " connections");
    store.close();
    Await.until(
        "all connections are closed", () -> query("select count(*) " + CONNECTIONS).equals("0"));
    assertThrows(IllegalStateException.class, () -> load(ANN));
  }

  @Test
  void manyProcessesCanStartAtOnce() {
    List<Store> stores = IntStream.range(0, 8).mapToObj(_ -> open()).toList();
    List<CompletableFuture<Long>> epochs =
        stores.stream()
            .map(each ->
                CompletableFuture.supplyAsync(
                    () -> each.load(List.of(ANN), NOW, ALL_MESSAGES).getFirst().epoch()))
            .toList();
    assertEquals(8, epochs.stream().map(CompletableFuture::join).distinct().count());
    stores.forEach(Store::close);
  }

  @Test
  void aDatabaseThatCannotBeReachedSaysWhatToDo() {
    PGSimpleDataSource nowhere = new PGSimpleDataSource();
    nowhere.setPortNumbers(new int[] {1});
    try (Store lost = Stores.postgres(nowhere)) {
      StoreException failure =
          assertThrows(StoreException.class, () -> lost.load(List.of(ANN), NOW, ALL_MESSAGES));
      assertTrue(
          failure.getMessage().contains("Check that the database runs"), failure.getMessage());
    }
  }

  @Test
  void anotherKindOfDatabaseIsRefused() {
    try (Store wrong = Stores.postgres(new SQLiteDataSource())) {
      IllegalStateException refusal =
          assertThrows(
              IllegalStateException.class, () -> wrong.load(List.of(ANN), NOW, ALL_MESSAGES));
      assertTrue(refusal.getMessage().contains("leads to SQLite"), refusal.getMessage());
    }
  }

  @Override
  Store openShared() {
    return open();
  }

  @Test
  @Tag("DU-34")
  void roleWithoutRightToCreateTablesWorksAfterPrintedSql() throws SQLException {
    PGSimpleDataSource owner = TestPostgres.newSchema();
    String schema = owner.getCurrentSchema();
    PGSimpleDataSource clerk = new PGSimpleDataSource();
    clerk.setUrl(owner.getUrl());
    clerk.setUser("clerk_" + schema);
    try (Connection connection = owner.getConnection();
        Statement statement = connection.createStatement();
        Store limited = Stores.postgres(clerk)) {
      statement.execute(
          "create role clerk_%1$s login; grant usage on schema %1$s to clerk_%1$s"
              .formatted(schema));
      String refusal = assertThrows(StoreException.class, limited::countParked).getMessage();
      assertTrue(refusal.contains("Stores.postgresSql()"), refusal);
      statement.execute(Stores.postgresSql());
      statement.execute(Stores.postgresSql());
      statement.execute(
          """
          grant select, insert, update, delete on all tables in schema %1$s to clerk_%1$s;
          grant usage on all sequences in schema %1$s to clerk_%1$s\
          """
              .formatted(schema));
      assertEquals(0, limited.load(List.of(ANN), NOW, ALL_MESSAGES).getFirst().revision());
      assertEquals(0, limited.countParked());
    }
  }
}
