package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.postgres.PostgresServer;
import dev.talma.store.MemoryStore;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.postgresql.ds.PGSimpleDataSource;

@Tag("long")
class StandbyOfStepsTest {
  private static final String WAITING = " from pg_stat_activity where wait_event = 'SyncRep'";

  private final PGSimpleDataSource source = new PGSimpleDataSource();

  private String sql(String text) {
    return sql(source, text);
  }

  private static String sql(PGSimpleDataSource source, String text) {
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute(text);
      try (ResultSet row = statement.getResultSet()) {
        return row != null && row.next() ? row.getString(1) : "";
      }
    } catch (SQLException failure) {
      throw new IllegalStateException(failure);
    }
  }

  @Test
  void transactionWhoseCommitHasMissedTheStandbyHasNoResultYet() throws Exception {
    var type =
        WorkflowType.resilient(
            "pay",
            String.class,
            String.class,
            (input, flow) -> flow.transaction("book", String.class, source, _ -> input));
    try (PostgresServer primary = TestPostgres.start();
        var system =
            ActorSystem.create(
                "shop", s -> s.withStore(new MemoryStore()).withTypes(type.actors()))) {
      source.setUrl(primary.url());
      assertEquals("first", type.on(system, "1").start("first").result(WorkflowTestBase.PATIENCE));
      var _ = sql("alter system set synchronous_standby_names = '*'");
      primary.restartAfterKill();
      Thread probe = Thread.startVirtualThread(this::commitUntilOneWaits);
      awaitWaiting("create");

      var second = type.on(system, "2").start("second");
      awaitWaiting("COMMIT");
      var _ = sql("select pg_cancel_backend(pid)" + WAITING + " and query like '%COMMIT%'");
      Await.until(
          "the step waits again",
          WorkflowTestBase.PATIENCE,
          () -> !sql("select 1" + WAITING + " and query like '%commit'").isEmpty());
      assertEquals("2", sql("select count(*) from talma_step"));
      assertEquals(Phase.RUNNING, second.status().phase());

      var _ = sql("alter system reset synchronous_standby_names");
      var _ = sql("select pg_reload_conf()");
      assertEquals("second", second.result(WorkflowTestBase.PATIENCE));
      probe.join();
    }
  }

  /// After a cancelled wait, the attempt itself looks for its result. After a terminated one, the
  /// next attempt does, and its first connection still reaches the replaced primary.
  @ParameterizedTest
  @CsvSource({"cancel, 0", "terminate, 1"})
  void resultOnAReplacedPrimaryIsNotConfirmedByTheNewOne(String end, int staleConnections)
      throws Exception {
    PGSimpleDataSource promoted = TestPostgres.newSchema();
    var failover = new Failover(source, promoted);
    var type =
        WorkflowType.resilient(
            "pay",
            String.class,
            String.class,
            (input, flow) ->
                flow.transaction("book", String.class, failover, it -> book(it, input)));
    try (PostgresServer primary = TestPostgres.start();
        var system =
            ActorSystem.create(
                "shop", s -> s.withStore(new MemoryStore()).withTypes(type.actors()))) {
      source.setUrl(primary.url());
      for (var each : List.of(promoted, source)) {
        var _ = sql(each, "create table booked (id text)");
      }
      failover.leaveAfter(0);
      assertEquals("first", type.on(system, "1").start("first").result(WorkflowTestBase.PATIENCE));
      failover.leaveAfter(Integer.MAX_VALUE);
      assertEquals("first", type.on(system, "2").start("first").result(WorkflowTestBase.PATIENCE));
      var _ = sql("alter system set synchronous_standby_names = '*'");
      primary.restartAfterKill();
      Thread probe = Thread.startVirtualThread(this::commitUntilOneWaits);
      awaitWaiting("create");

      var second = type.on(system, "3").start("second");
      awaitWaiting("COMMIT");
      failover.leaveAfter(staleConnections);
      var _ = sql("select pg_" + end + "_backend(pid)" + WAITING + " and query like '%COMMIT%'");
      assertEquals("second", second.result(WorkflowTestBase.PATIENCE));
      assertEquals("1", sql(promoted, "select count(*) from booked where id = 'second'"));

      var _ = sql("alter system reset synchronous_standby_names");
      var _ = sql("select pg_reload_conf()");
      probe.join();
    }
  }

  private static String book(Connection connection, String id) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("insert into booked values ('" + id + "')");
      return id;
    }
  }

  /// Leads to one server, and later to another one.
  private static final class Failover extends PGSimpleDataSource {
    private static final long serialVersionUID = 1L;

    private final PGSimpleDataSource former;
    private final PGSimpleDataSource promoted;
    private final AtomicInteger toFormer = new AtomicInteger();

    Failover(PGSimpleDataSource former, PGSimpleDataSource promoted) {
      this.former = former;
      this.promoted = promoted;
    }

    /// The sweep of old results must not use up these connections.
    void leaveAfter(int connections) {
      toFormer.set(connections);
    }

    @Override
    public Connection getConnection() throws SQLException {
      boolean isSweep = Thread.currentThread().getName().equals("talma-steps");
      return (!isSweep && toFormer.getAndDecrement() > 0 ? former : promoted).getConnection();
    }
  }

  /// The server takes up the setting a moment after its start.
  private void commitUntilOneWaits() {
    for (int i = 0; !sql("show synchronous_standby_names").isEmpty(); i++) {
      var _ = sql("create table probe" + i + " (n int)");
    }
  }

  private void awaitWaiting(String statement) {
    Await.until(
        statement + " waits",
        WorkflowTestBase.PATIENCE,
        () -> !sql("select 1" + WAITING + " and query like '%" + statement + "%'").isEmpty());
  }
}
