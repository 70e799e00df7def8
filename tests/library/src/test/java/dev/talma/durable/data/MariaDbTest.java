package dev.talma.durable.data;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.durable.OwnTransaction;
import dev.talma.durable.StoreException;
import dev.talma.store.MemoryStore;
import dev.talma.store.Projection;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.mariadb.jdbc.MariaDbDataSource;

/// The tables of projections and of `flow.transaction` in a real MariaDB.
@Tag("long")
class MariaDbTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final ActorType<Write> NOTE =
      ActorType.of(
              "note",
              Write.class,
              () ->
                  Actor.stateful(
                      () -> 0,
                      (Integer count, Write write, Context<Write> ctx) -> {
                        ctx.emit(write.text);
                        ctx.reply(write);
                        return count + 1;
                      }))
          .withState(Integer.class)
          .durable()
          .withEvents(String.class);

  @TempDir private static Path folder;
  private static MariaDbServer server;

  private final MemoryStore store = new MemoryStore();
  private final AtomicInteger calls = new AtomicInteger();
  private DataSource source;

  record Write(String text) implements Request<Write, Done> {}

  @BeforeEach
  void createDatabase() throws Exception {
    if (server == null) {
      server = new MariaDbServer(folder);
    }
    source = server.newDatabase();
    sql("create table line (id serial, body text) engine=InnoDB");
  }

  @AfterAll
  static void stopServer() throws InterruptedException {
    if (server != null) {
      server.stop();
    }
  }

  private static String sql(Connection connection, String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    }
  }

  private String sql(String sql) throws SQLException {
    try (Connection connection = source.getConnection()) {
      return sql(connection, sql);
    }
  }

  private String lines() throws SQLException {
    return sql("select coalesce(group_concat(body order by id), '') from line");
  }

  /// The first call fails. The second one loses its transaction in silence, as after a caught
  /// deadlock.
  private void insertUnreliably(Connection connection, String text) throws SQLException {
    sql(connection, "insert into line (body) values ('" + text + "')");
    switch (calls.incrementAndGet()) {
      case 1 -> throw new IllegalStateException("on purpose");
      case 2 -> sql(connection, "rollback");
      default -> {}
    }
  }

  private Projection projection(String name) {
    return Projection.sql(
        name,
        NOTE,
        String.class,
        source,
        (event, connection) -> insertUnreliably(connection, event.value()));
  }

  private ActorSystem start(ActorType<?> type) {
    return ActorSystem.create(
        "test", s -> s.withStore(store).withAskTimeout(PATIENCE).withTypes(NOTE, type));
  }

  private void project(String name, String... texts) {
    Projection projection = projection(name);
    try (ActorSystem system = start(projection.actors())) {
      Stream.of(texts).forEach(text -> system.actor(NOTE, "1").ask(new Write(text)));
      projection.awaitCurrent(system, PATIENCE);
    }
  }

  private String step(OwnTransaction.Work<String> code) {
    Retry retry =
        Retry.upTo(3).withDelays(Backoff.between(Duration.ofMillis(1), Duration.ofMillis(2)));
    var type =
        WorkflowType.resilient(
            "job",
            String.class,
            String.class,
            (_, flow) -> flow.transaction("write", String.class, source, code, retry.thenFail()));
    try (ActorSystem system = start(type.actors())) {
      return type.on(system, "1").start("in").result(PATIENCE);
    }
  }

  @Test
  void projectionAppliesEachEventOnceThroughFailuresAndRestart() throws SQLException {
    project("lines", "a");
    calls.set(0);
    project("lines", "b", "c");
    assertEquals("a,b,c", lines());
  }

  @Test
  void namesThatDifferInCaseHaveTheirOwnPositions() throws SQLException {
    project("lines", "a");
    project("Lines");
    assertEquals("a,a", lines());
  }

  @Test
  void olderTableThatConfusesNamesIsReported() throws SQLException {
    sql(
        "create table talma_projection (name varchar(600) primary key, applied bigint not null) engine=InnoDB");
    project("lines", "a");
    assertTrue(
        assertThrows(StoreException.class, () -> project("Lines"))
            .getMessage()
            .contains("binary collation"));
  }

  @Test
  void eventThatTriggerRefusesCanBeSkipped() {
    var refusing =
        Projection.sql(
            "lines",
            NOTE,
            String.class,
            source,
            (_, connection) -> sql(connection, "signal sqlstate '45000'"));
    try (ActorSystem system = start(refusing.actors())) {
      system.actor(NOTE, "1").ask(new Write("a"));
      Await.until(
          "the failure names the event",
          PATIENCE,
          () ->
              refusing.status(system).failure().flatMap(Projection.Failure::position).isPresent());
      assertTrue(refusing.skip(system, 1));
    }
  }

  @Test
  void stepTakesEffectOnceAndKeepsLargeResultInUnicode() throws SQLException {
    String large = "茶".repeat(30_000);
    assertEquals(
        large,
        step(connection -> {
          insertUnreliably(connection, "a");
          return large;
        }));
    assertEquals("a", lines());
    assertEquals('"' + large + '"', sql("select result from talma_step"));
  }

  @Test
  void frozenTransactionHasTimeLimit() {
    assertEquals("60", step(connection -> sql(connection, "select @@idle_transaction_timeout")));
  }

  @Test
  void tablesWithoutTransactionsAreRefusedBeforeAnySql() throws SQLException {
    sql("create table talma_projection (name varchar(600) primary key, applied bigint not null)");
    sql(
        "create table talma_step (id varchar(36) primary key, done timestamp not null, result text)");
    String atStart =
        assertThrows(StoreException.class, () -> start(projection("lines").actors())).getMessage();
    assertTrue(atStart.contains("alter table talma_projection engine=InnoDB"), atStart);
    String ofStep =
        assertThrows(
                WorkflowFailedException.class, () -> step(_ -> "call " + calls.incrementAndGet()))
            .getMessage();
    assertTrue(ofStep.contains("alter table talma_step engine=InnoDB"), ofStep);
    assertEquals(0, calls.get());
  }

  @Test
  void outageDoesNotRefuseTheStart() {
    source =
        new MariaDbDataSource() {
          @Override
          public Connection getConnection() throws SQLException {
            throw new SQLException("down", "08000");
          }
        };
    try (ActorSystem system = start(projection("lines").actors())) {
      assertEquals(Done.DONE, system.actor(NOTE, "1").ask(new Write("a")));
    }
  }
}
