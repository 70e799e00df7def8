package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.postgres.PgBouncer;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.Limit;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.ds.PGSimpleDataSource;

/// Workflows run on PostgreSQL with restricted roles, and after a crash behind PgBouncer.
@Tag("gate")
class RolesAndPoolersTest {
  private static final Duration PATIENCE = Duration.ofSeconds(40);
  private static final WorkflowType<String, String> ECHO =
      WorkflowType.resilient("echo", String.class, String.class, (input, _) -> input);
  private static final WorkflowType<String, String> BILLING =
      WorkflowType.resilient(
              "billing", String.class, String.class, (_, flow) -> flow.receive(String.class))
          .withMessages(String.class);
  private static final Limit BANK = Limit.of("bank").withMaxRunning(3);

  private PGSimpleDataSource owner;
  private PGSimpleDataSource restricted;
  private String role;

  @BeforeEach
  void createDatabaseAndRole() throws SQLException {
    owner = TestPostgres.newDatabase("select 1");
    role = "role_" + owner.getDatabaseName();
    sql(owner, "create role " + role + " login");
    restricted = source(owner.getUrl());
    restricted.setUser(role);
  }

  private static PGSimpleDataSource source(String url) {
    var source = new PGSimpleDataSource();
    source.setUrl(url);
    source.setUser("postgres");
    return source;
  }

  private static ActorSystem open(PGSimpleDataSource source, ActorType<?>... types) {
    return ActorSystem.create(
        "shop",
        s -> s.withStore(Stores.postgres(source)).withTypes(types).withAskTimeout(PATIENCE));
  }

  private static List<String> sql(PGSimpleDataSource source, String text) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      if (statement.execute(text)) {
        for (ResultSet row = statement.getResultSet(); row.next(); ) {
          values.add(row.getString(1));
        }
      }
    }
    return values;
  }

  @ParameterizedTest
  @Tag("long")
  @ValueSource(
      strings = {
        "grant select on all tables in schema public to %s",
        // The grant is older than the tables of the instances.
        "grant select on all tables in schema public to %1$s; revoke all on talma_instance, talma_relay from %1$s",
        "grant all on all tables in schema public to %1$s; alter role %1$s set default_transaction_read_only = on"
      })
  void dashboardThatMayOnlyReadHasAWorkingStore(String rights) throws SQLException {
    try (var shop = open(owner, ECHO.actors())) {
      assertEquals("tea", ECHO.on(shop, "1").start("tea").result(PATIENCE));
    }
    sql(owner, rights.formatted(role));
    String searches =
        "select idx_scan from pg_stat_user_indexes where indexrelname = 'talma_state_wake'";
    Await.until(
        "the sessions of the shop have reported their statistics",
        PATIENCE,
        () ->
            sql(
                        owner,
                        "select 1 from pg_stat_activity where datname = current_database() and backend_type = 'client backend'")
                    .size()
                == 1);
    sql(owner, "select pg_stat_reset()");
    try (var dashboard = open(restricted, ECHO.actors())) {
      Await.until(
          "the dashboard has searched for due actors",
          PATIENCE,
          () -> !sql(owner, searches).equals(List.of("0")));
      assertEquals(List.of("1"), ECHO.list(dashboard, Phase.DONE, "", 9));
      assertEquals(List.of(), dashboard.problems().now());
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"select on pg_stat_activity", "execute on function pg_stat_get_activity"})
  void roleThatCannotSeeSessionsRunsWorkflows(String right) throws SQLException {
    sql(owner, "grant create on schema public to %s; revoke %s from public".formatted(role, right));
    try (var shop = open(restricted, ECHO.actors())) {
      assertEquals("tea", ECHO.on(shop, "1").start("tea").result(PATIENCE));
    }
  }

  @Test
  @Tag("SQ-8")
  void failedCastShowsNoHiddenWorkflow() throws SQLException {
    var checkout =
        WorkflowType.resilient("checkout", String.class, String.class, (it, _) -> it)
            .withSqlStart();
    try (var shop = open(owner, checkout.actors(), ECHO.actors())) {
      for (int i = 1; i <= 20; i++) {
        assertEquals("" + i, checkout.on(shop, "" + i).start("" + i).result(PATIENCE));
      }
      assertEquals("secret", ECHO.on(shop, "hidden").start("secret").result(PATIENCE));
    }
    sql(
        owner,
        "create table orders as select generate_series(1, 20) as id; grant select on orders, talma_workflows to %s; analyze"
            .formatted(role));
    for (String number : List.of("name::int", "(result #>> '{}')::int")) {
      String report =
          """
          select count(*) from orders left join (
            select phase, coalesce(%s, 0) as number from talma_workflows) as w on number = id
          where phase = 'DONE' and number is not null\
          """
              .formatted(number);
      assertEquals(List.of("20"), sql(restricted, report));
    }
  }

  /// Holds a workflow and a limit, and dies.
  static final class Crashing {
    private Crashing() {}

    public static void main(String[] url) {
      ActorSystem system = open(source(url[0]), BILLING.actors(), BANK.actors());
      BILLING.on(system, "1").start("monthly");
      BANK.applyTo(system);
      Runtime.getRuntime().halt(0);
    }
  }

  @Test
  @Tag("long")
  void callsWithTheDefaultTimeoutSucceedAfterACrashBehindPgBouncer() throws Exception {
    try (PgBouncer bouncer = TestPostgres.pgBouncerBefore(owner)) {
      owner.setPortNumbers(new int[] {bouncer.port()});
      assertEquals(
          0,
          JavaProcess.start(Crashing.class, ProcessBuilder.Redirect.INHERIT, owner.getUrl())
              .waitFor());
      try (var system =
          ActorSystem.create(
              "shop",
              s ->
                  s.withStore(Stores.postgres(owner)).withTypes(BILLING.actors(), BANK.actors()))) {
        var limit =
            CompletableFuture.runAsync(() -> BANK.applyTo(system), Thread::startVirtualThread);
        BILLING.on(system, "1").start("monthly").deliver("1", "paid");
        limit.join();
        assertEquals("paid", BILLING.on(system, "1").result(PATIENCE));
      }
    }
  }
}
