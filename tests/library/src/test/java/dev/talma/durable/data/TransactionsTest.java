package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.durable.ParkedWork;
import dev.talma.durable.StoreException;
import dev.talma.durable.Transactions;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("databases")
class TransactionsTest extends DataTestBase {
  private Connection begin() throws SQLException {
    ActorSystem _ = system();
    Connection connection = source.getConnection();
    connection.setAutoCommit(false);
    return connection;
  }

  private void send(Connection connection, String name, String... notes) {
    Stream.of(notes)
        .forEach(
            note -> Transactions.of(system()).send(connection, type(), name, new Order.Note(note)));
  }

  @Test
  @Tag("DA-4")
  void committedMessagesComeOnceInOrderAndOthersNever() throws SQLException {
    types =
        List.of(
            ActorType.of("order", Order.class, Order::loop).withState(Order.State.class).durable());
    List<String> many = IntStream.range(0, 600).mapToObj(String::valueOf).toList();
    try (Connection connection = begin()) {
      sql(connection, "create table sales (id text)"); // SQLite's lock, before Talma's first use
      send(connection, "a", "1", "2");
      connection.commit();
      send(connection, "a", "never");
      connection.rollback();
      send(connection, "a", "3");
      send(connection, "b", many.toArray(String[]::new));
      connection.commit();
    }
    awaitNotes("a", "1", "2", "3");
    awaitNotes("b", many.toArray(String[]::new));
    assertEquals(List.of(), sql("select id from talma_inbox"));
    crash();
    time.advance(Duration.ofMinutes(1));
    awaitNotes("a", "1", "2", "3");
  }

  @Test
  @Tag("DA-4")
  void commitAfterTheEndOfTheSystemReachesTheNextOne() throws SQLException {
    change("other", "open");
    ActorSystem first = system();
    try (Connection connection = begin()) {
      send(connection, "a", "late");
      crash();
      connection.commit();
    }
    Await.until("the store that has waited for the lock is closed", PATIENCE, first::isTerminated);
    ActorSystem next = system();
    Await.untilPasses(
        PATIENCE, () -> assertEquals(List.of("a", "other"), next.names(type(), "", 9)));
    awaitNotes("a", "late");
  }

  @Test
  @Tag("DA-5")
  void failingMessageIsParkedAndLaterOnesGoOn() throws SQLException {
    try (Connection connection = begin()) {
      send(connection, "a", "first", "poison", "last");
      connection.commit();
    }
    clock()
        .advanceUntil(Duration.ofSeconds(2), () -> assertEquals(1, system().parkedWork().count()));
    ParkedWork.Item item = system().parkedWork().list(1).getFirst();
    assertContains("poisoned", item.error());
    assertEquals(5, item.attempts());
    clock()
        .advanceUntil(
            Duration.ofSeconds(2),
            () -> assertContains("[\"first\",\"last\"]", sql("select body from talma_state")));
  }

  @Test
  @Tag("DA-6")
  @Tag("gate")
  void badConnectionsAndReceiversAreRefused() throws SQLException {
    try (Connection connection = source.getConnection()) {
      assertContains(
          "auto-commit",
          assertThrows(IllegalArgumentException.class, () -> send(connection, "a", "x")));
      connection.setAutoCommit(false);
      ActorType<Order> plain = ActorType.of("plain", Order.class, Order::handler);
      assertContains(
          "not durable",
          assertThrows(
              IllegalArgumentException.class,
              () -> Transactions.of(system()).send(connection, plain, "a", new Order.Note("x"))));
    }
    Stores.sqlite(folder.resolve("other.db")).close();
    for (DataSource other :
        List.of(
            sqlite(folder.resolve("other.db")),
            sqlite(folder.resolve("empty.db")),
            TestPostgres.newDatabase("select 1"))) {
      try (Connection connection = other.getConnection()) {
        connection.setAutoCommit(false);
        assertContains(
            "does not lead to the database",
            assertThrows(IllegalArgumentException.class, () -> send(connection, "a", "x")));
      }
    }
    Connection closed = begin();
    closed.close();
    assertThrows(StoreException.class, () -> send(closed, "a", "x"));
  }

  @Test
  @Tag("DA-7")
  void workflowStartsWithCommitAndItsSqlTakesEffectOnce() throws SQLException {
    sql("create table stock (item text)");
    WorkflowType<String, String> reserve =
        TestWorkflows.crashing(
            WorkflowType.resilient(
                "reserve",
                String.class,
                String.class,
                (item, flow) ->
                    flow.transaction(
                        "reserve",
                        String.class,
                        source,
                        connection -> {
                          sql(connection, "insert into stock values (?)", item);
                          assertThrows(IllegalStateException.class, connection::commit);
                          return sql(connection, "select count(*) from stock").getFirst();
                        })));
    types = List.of(Order.TYPE, reserve.actors());
    try (Connection connection = begin()) {
      reserve.on(system(), "1").start(connection, "coffee");
      connection.rollback();
      reserve.on(system(), "2").start(connection, "tea");
      connection.commit();
    }
    WorkflowHandle<String, String> second = reserve.on(system(), "2");
    clock()
        .advanceUntil(
            Duration.ofSeconds(1),
            () -> assertEquals(WorkflowStatus.Phase.DONE, second.status().phase()));
    assertEquals("1", second.result(PATIENCE));
    assertEquals(List.of("tea"), sql("select item from stock"));
    assertEquals(WorkflowStatus.Phase.NOT_STARTED, reserve.on(system(), "1").status().phase());
  }
}
