package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.Transactions;
import dev.talma.store.Projection;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.postgresql.ds.PGSimpleDataSource;

@ParameterizedClass
@MethodSource("postgres")
@Tag("long")
class PostgresDataTest extends DataTestBase {
  private final List<String> applied = new CopyOnWriteArrayList<>();

  static Stream<Setup> postgres() {
    return Stream.of(Setup.POSTGRES);
  }

  private void send(String... notes) throws SQLException {
    try (Connection connection = source.getConnection()) {
      connection.setAutoCommit(false);
      for (String note : notes) {
        Transactions.of(system()).send(connection, type(), "log", new Order.Note(note));
      }
      crash(); // so that the messages stay in the inbox
      connection.commit();
    }
  }

  private long epoch() {
    return Long.parseLong(sql("select epoch from talma_state where name = 'a'").getFirst());
  }

  private void project() {
    crash();
    Projection all =
        Projection.sql(
            "all",
            Order.TYPE,
            Order.Changed.class,
            source,
            (event, _) -> applied.add(event.value().status()));
    types = List.of(Order.TYPE, all.actors());
    all.awaitCurrent(system(), PATIENCE);
  }

  @Test
  @Tag("DA-21")
  void dumpWithoutSequencesGoesOn() throws Exception {
    change("a", "1", "2");
    send("first", "second");
    long epoch = epoch();
    source =
        TestPostgres.copy(
            (PGSimpleDataSource) source,
            "--exclude-table-data=*.*_seq",
            "--exclude-table-data=*.talma_epoch");
    assertEquals(
        List.of(), sql("select sequencename from pg_sequences where last_value is not null"));
    try (Store store = stores.get();
        Connection connection = source.getConnection()) {
      store
          .inbox()
          .add(connection, new ActorId("order", "log"), "{\"type\":\"Note\",\"text\":\"third\"}");
    }
    change("a", "3", "4");
    awaitNotes("log", "first", "second", "third");
    assertTrue(epoch() > epoch);
    project();
    assertEquals(List.of("1", "2", "3", "4"), applied);
  }

  @Test
  @Tag("DA-21")
  void roleThatMayNotSetSequencesKeepsEpochsAndEventsInOrder() {
    change("a", "1");
    sql("alter table talma_batch alter id restart 50");
    change("a", "2");
    crash();
    long epoch = epoch();
    var postgres = (PGSimpleDataSource) source;
    sql(
        """
        alter table talma_batch alter id restart; alter sequence talma_epoch restart;
        create role app_%1$s login; grant usage, create on schema %1$s to app_%1$s;
        grant select, insert, update, delete on all tables in schema %1$s to app_%1$s;
        grant usage on sequence talma_epoch to app_%1$s\
        """
            .formatted(postgres.getCurrentSchema()));
    postgres.setUser("app_" + postgres.getCurrentSchema());
    change("a", "3", "4");
    assertTrue(epoch() > epoch);
    project();
    assertEquals(List.of("1", "2", "3", "4"), applied);
  }

  @Test
  @Tag("DA-10")
  void lostConnectionIsNotBlamedOnEvent() {
    var isDown = new AtomicBoolean(true);
    Projection cut =
        Projection.sql(
            "cut",
            Order.TYPE,
            Order.Changed.class,
            source,
            (event, connection) -> {
              try {
                sql(
                    connection,
                    "select pg_terminate_backend(pg_backend_pid()) where ?",
                    isDown.get());
              } catch (SQLException _) {
                throw new IllegalStateException("without its cause");
              }
              applied.add(event.value().status());
            });
    types = List.of(Order.TYPE, cut.actors());
    change("a", "open");
    Await.untilPasses(
        PATIENCE, () -> assertContains("without its cause", cut.status(system()).failure()));
    assertEquals(Optional.empty(), cut.status(system()).failure().orElseThrow().position());
    isDown.set(false);
    cut.awaitCurrent(system(), PATIENCE);
    assertEquals(List.of("open"), applied);
  }
}
