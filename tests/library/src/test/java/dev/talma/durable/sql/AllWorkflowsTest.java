package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.internal.model.PhaseLabels;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// The view `talma_all_workflows`.
@Tag("gate")
class AllWorkflowsTest extends OnPostgres {
  private static final String NAMES = "select name from talma_all_workflows order by 1";
  private static final String VIEWS =
      "select 1 from pg_views where schemaname = current_schema and viewname = 'talma_all_workflows'";
  private static final Limit TILL = Limit.of("till").withMaxRunning(1);
  private static final WorkflowType<String, String> CHECKOUT =
      WorkflowType.resilient(
          "checkout",
          String.class,
          String.class,
          (item, flow) -> flow.step("pay", String.class, _ -> item, StepOptions.limit(TILL)));

  /// Starts a system, runs one workflow, and closes the system.
  private static void checkOut(DataSource as, String name) {
    try (var shop =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(as))
                    .withTypes(CHECKOUT.actors(), TILL.actors())
                    .withAskTimeout(PATIENCE))) {
      assertEquals("tea", CHECKOUT.on(shop, name).start("tea").result(PATIENCE));
    }
  }

  /// Replaces the schema by a database of format 6. {@return a new role without rights}
  private String restoreRelease6() throws IOException, SQLException {
    Path dump = Path.of("src/test/resources/released/version-6/postgres.sql");
    source = TestPostgres.newDatabase(Files.readString(dump));
    String role = "role_" + source.getDatabaseName();
    sql("create role " + role + " login");
    return role;
  }

  @Test
  @Tag("SQ-9")
  void viewShowsEachPhaseWithoutSqlSettingsAndNoLimit() throws SQLException {
    checkOut(source, "1");
    assertEquals(List.of("2"), sql("select count(label) from talma_state"));
    assertEquals(List.of(), sql("select name from talma_workflows"));
    assertEquals(
        List.of("checkout 1 DONE \"tea\""),
        sql("select concat_ws(' ', type, name, phase, result) from talma_all_workflows"));
    for (Phase phase : PhaseLabels.STORED) {
      sql("update talma_state set label = '" + phase + "' where type = 'checkout'");
      assertEquals(List.of(phase.name()), sql("select phase from talma_all_workflows"));
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void bothViewsShowTheSameValuesOfUnusualTexts(boolean isFromScript) throws SQLException {
    if (isFromScript) {
      sql(Stores.postgresSql());
    }
    var type = CHECKOUT.withSqlStart();
    start(type.actors(), TILL.actors());
    String _ = type.on(system, "a\\b").start("it's \\ \0").result(PATIENCE);
    stop();
    sql(
        "update talma_state set body = replace(body::text, '\"detail\":\"', '\"detail\":\"\\u0000')::json");
    List<String> rows = sql("select to_json(w) from talma_workflows as w");
    assertEquals(1, rows.size());
    assertEquals(rows, sql("select to_json(w) from talma_all_workflows as w"));
  }

  @Test
  @Tag("SQ-9")
  void joinsAndPagesOfTheManualReadFewStates() throws IOException, SQLException {
    checkOut(source, "0");
    sql(
        """
        insert into talma_state (type, name, epoch, revision, changed, body, label)
        select type, n, epoch, revision, changed, body, case n % 100 when 0 then 'STUCK' else label end
        from talma_state, generate_series(1, 3000) as n where type = 'checkout';
        create table orders as select n as id, n / 10 as customer from generate_series(1, 3000) as n;
        analyze talma_state, orders\
        """);
    List<String> queries =
        Stream.of(Files.readString(Path.of("../../docs/reference/sql.md")).split("```(sql\n)?"))
            .filter(it -> it.startsWith("select") && it.contains("talma_all_workflows"))
            .toList();
    assertReadsFewStates(queries.get(0), 10);
    assertReadsFewStates(queries.get(0).replace("left join", "join"), 10);
    assertReadsFewStates(queries.get(1), 20);
    assertReadsFewStates(queries.get(1).replace("where", "where phase = 'STUCK' and"), 20);
  }

  private void assertReadsFewStates(String query, int rows) throws SQLException {
    try (Connection session = source.getConnection()) {
      session.setAutoCommit(false);
      assertEquals(rows, sql(session, query).size(), query);
      String count =
          "select seq_tup_read + idx_tup_fetch from pg_stat_xact_user_tables where relid = 'talma_state'::regclass";
      int read = Integer.parseInt(sql(session, count).getFirst());
      assertTrue(read >= rows && read <= 2 * rows, query + " has read " + read);
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("SQ-9")
  void upgradeIgnoresDefaultPrivilegesAndKeepsAGrant(boolean isFromScript) throws Exception {
    String role = restoreRelease6();
    sql("alter default privileges grant all on tables to public, " + role);
    if (isFromScript) {
      sql(Stores.postgresSql());
    }
    checkOut(source, "1");
    assertRefused(as(role), NAMES, "permission denied");

    sql("grant all on talma_all_workflows to " + role);
    sql(Stores.postgresSql());
    checkOut(source, "2");
    assertTrue(sql(as(role), NAMES).containsAll(List.of("1", "2", "halted")));
    assertRefused(as(role), "delete from talma_all_workflows", "cannot delete from view");
  }

  @Test
  @Tag("SQ-9")
  void restrictedRoleUpgradesWithoutTheView() throws Exception {
    String role = restoreRelease6();
    sql(
        """
        grant select, insert, update, delete on all tables in schema public to %1$s;
        grant usage, update on all sequences in schema public to %1$s\
        """
            .formatted(role));
    checkOut(as(role), "1");
    assertEquals(List.of(), sql(VIEWS));
  }

  @Test
  void ownerOfTheTablesGetsTheViewEvenDuringADump() throws Exception {
    String role = restoreRelease6();
    sql("alter table talma_state owner to " + role);
    try (Connection dump = source.getConnection()) {
      sql(dump, "begin; lock talma_state, talma_workflows in access share mode");
      checkOut(source, "1");
    }
    assertTrue(sql(as(role), NAMES).contains("1"));
  }
}
