package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.StoreException;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.UnreadableStateException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests for stores in a database, in addition to those [on each store][OnEachStore].
abstract class DatabaseContract extends StoreFixture {

  /// {@return a connection to the database that does not belong to the store}
  abstract Connection connect() throws SQLException;

  /// {@return a statement that makes the database refuse states with the word `bad`}
  abstract String refuseBadStates();

  /// {@return the first column of the first row in the result of a query}
  final String query(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement();
        ResultSet result = statement.executeQuery(sql)) {
      assertTrue(result.next(), "no row");
      return result.getString(1);
    }
  }

  final void execute(String sql) throws SQLException {
    try (Connection connection = connect();
        Statement statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  @Test
  void theContentCanBeReadWhileTheStoreIsOpen() throws SQLException {
    Loaded loaded = load(ANN);
    commit(Draft.after(ANN, loaded, 1).state("{\"balance\":5}").wake(NOW));
    assertEquals("5", query("select body ->> 'balance' from talma_state where name = 'ann'"));
    assertEquals(
        "ann", query("select name from talma_state where wake = '2026-01-31T12:00:00.123456Z'"));
  }

  @Test
  void otherRowsAreStoredIfDatabaseRefusesOne() throws SQLException {
    List<ActorId> actors = IntStream.range(0, 50).mapToObj(i -> new ActorId("t", "n" + i)).toList();
    List<Loaded> loaded = store.load(actors, NOW, ALL_MESSAGES);
    execute(refuseBadStates());
    List<Change> changes = new ArrayList<>();
    for (int i = 0; i < actors.size(); i++) {
      String text = i % 20 == 7 ? "\"bad\"" : "\"good\"";
      changes.add(Draft.after(actors.get(i), loaded.get(i), 1).state(text).change());
    }
    List<Outcome> outcomes = commitAll(store, changes);
    for (int i = 0; i < actors.size(); i++) {
      if (i % 20 == 7) {
        assertInstanceOf(Outcome.Rejected.class, outcomes.get(i));
      } else {
        assertEquals(new Outcome.Stored(), outcomes.get(i));
      }
    }
    assertEquals("47", query("select count(*) from talma_state where body is not null"));
  }

  @Test
  void tablesOfALaterVersionAreLeftAlone() throws SQLException {
    assertEquals(0, load(ANN).revision());
    store.close();
    execute("update talma_version set version = 99");
    IllegalStateException refusal =
        assertThrows(
            IllegalStateException.class,
            () -> {
              store = open();
              load(ANN);
            });
    assertTrue(refusal.getMessage().contains("99"), refusal.getMessage());
  }

  @Test
  @Tag("DU-37")
  void cleaningLeavesTypesOfOtherSystems() throws SQLException {
    ActorId score = new ActorId("count", "x"); // a part of the name "account"
    for (ActorId actor : List.of(ANN, score)) {
      var message = Optional.of(new StoredReply.MessageId(BOB, Long.MAX_VALUE));
      commit(
          Draft.after(actor, load(actor), 1)
              .state("1")
              .expires(NOW)
              .reply(new StoredReply("request", "1", NOW))
              .reply(new StoredReply("message", "", NOW, message)));
    }
    store.close();
    store = open();
    store.serves("account");
    Instant later = NOW.plus(Duration.ofDays(1));
    deleteEmpty(later);
    clean(later, later, later);
    assertEquals("2", query("select count(*) from talma_reply where type = 'count'"));
    assertEquals("2", query("select count(*) from talma_reply"));
    assertEquals("count", query("select min(type) from talma_state"));
    assertEquals("1", query("select body from talma_state"));
  }

  @Test
  @Tag("DU-38")
  @Tag("long")
  void emptyRowsOfFormat1GetLeaseAndAreDeletedAfterIt() throws SQLException {
    commit(Draft.after(ANN, load(ANN), 1).state("1"));
    execute(
        """
        insert into talma_state (type, name, epoch, revision, changed)
        with recursive numbers(n) as (select 1 union all select n + 1 from numbers where n < 60000)
        select 'account', 'n' || n, 1, 0, changed from numbers, talma_state\
        """);
    deleteEmpty(NOW);
    assertEquals("60001", query("select count(*) from talma_state"), "their actors may run");
    deleteEmpty(NOW.plus(Store.LEASE));
    assertEquals("1", query("select count(*) from talma_state"));
    assertEquals(Optional.of("1"), load(ANN).state());
  }

  /// Format 1 numbers messages by the revision of their sender.
  @Test
  @Tag("DU-38")
  void revisionsStayWhileMessageOfFormat1IsRemembered() {
    var first = new StoredReply("1", "", NOW, Optional.of(new StoredReply.MessageId(ANN, 1)));
    commit(Draft.after(ANN, load(ANN), 1).deleted().expires(NOW));
    commit(Draft.after(BOB, load(BOB), 1).state("1").reply(first));
    deleteEmpty(NOW.plus(Duration.ofHours(1)));
    assertEquals(1, store.read(ANN).orElseThrow().revision());
    deleteEmpty(NOW.plus(Duration.ofHours(3)));
    assertEquals(Optional.empty(), store.read(ANN));
  }

  @Test
  @Tag("DU-35")
  void badRowIsNamedWithItsActorAndTable() throws SQLException {
    commit(Draft.after(ANN, load(ANN), 1).timer(timer("a", NOW)));
    execute("update talma_timer set period = 'daily'");
    String message = assertThrows(UnreadableStateException.class, () -> load(ANN)).getMessage();
    assertTrue(message.contains("account:ann in the table talma_timer"), message);
    assertEquals(0, load(BOB).revision());
  }

  @Test
  @Tag("DU-35")
  void nameWithLoneBackslashDoesNotStopSearch() throws SQLException {
    commit(Draft.after(ANN, load(ANN), 1).wake(NOW));
    commit(Draft.after(BOB, load(BOB), 1).wake(NOW.plusSeconds(1)));
    execute("update talma_state set name = 'a\\user\\' where name = 'ann'");
    assertEquals(
        List.of(new ActorId("account", "a\\user\\"), BOB),
        store.due("account", NOW.plusSeconds(1), 5));
  }

  @Test
  @Tag("DU-39")
  void pageOfLargeMessagesEndsEarly() {
    Draft change = Draft.after(ANN, load(ANN), 1);
    String large = "\"" + "x".repeat(3_000_000) + "\"";
    IntStream.rangeClosed(1, 5).forEach(i -> change.sent(new StoredMessage(i, BOB, NOW, large)));
    commit(change);
    assertEquals(2, store.messages(ANN, Optional.empty(), 1, 5, 1_000).size());
  }

  /// Takes the tables back to those of the first migration, as format 1 has them.
  private void undoMigrations() throws SQLException {
    store.close();
    execute("drop table talma_failure");
    execute("drop table talma_migration");
    execute("drop table talma_entry");
    execute(
        "drop trigger talma_delete_rows"
            + (this instanceof SqliteStoreTest ? "" : " on talma_state"));
    execute("drop table talma_row");
    execute("drop table talma_ended");
    execute("drop table talma_action");
    execute("alter table talma_state drop column rows_epoch");
    execute("alter table talma_state drop column rows_expire");
    execute("drop view if exists talma_workflows");
    execute("drop view if exists talma_all_workflows");
    execute("drop index talma_state_label");
    execute("alter table talma_state drop column label");
    execute("alter table talma_state drop column has_work");
    for (String column : List.of("kind", "body", "failure")) {
      execute("alter table talma_reply drop column " + column);
    }
  }

  @Test
  @Tag("DU-34")
  void failedMigrationLeavesFormerTablesAndRunsAgain() throws SQLException {
    commit(Draft.after(ANN, load(ANN), 1).state("5"));
    String all = query("select max(number) from talma_migration");
    undoMigrations();
    execute("create table talma_failure (other bigint)"); // the second statement fails
    assertThrows(
        StoreException.class,
        () -> {
          store = open();
          load(ANN);
        });
    assertThrows(SQLException.class, () -> query("select count(*) from talma_migration"));
    execute("drop table talma_failure");
    store = open();
    assertEquals(Optional.of("5"), load(ANN).state());
    assertEquals(all, query("select max(number) from talma_migration"));
    assertEquals("1", query("select version from talma_version"), "for nodes of format 1");
  }

  /// {@return a store that can use the database together with other stores}
  abstract Store openShared();

  @Test
  @Tag("DU-34")
  void storesThatStartTogetherMigrateOnce() throws SQLException {
    commit(Draft.after(ANN, load(ANN), 1).state("5"));
    undoMigrations();
    List<CompletableFuture<Long>> starts = new ArrayList<>();
    for (int i = 0; i < 6; i++) {
      starts.add(
          CompletableFuture.supplyAsync(
              () -> {
                try (Store node = openShared()) {
                  return node.countParked();
                }
              },
              task -> Thread.ofPlatform().start(task)));
    }
    starts.forEach(start -> assertEquals(0, start.join()));
    store = open();
    assertEquals(Optional.of("5"), load(ANN).state());
  }
}
