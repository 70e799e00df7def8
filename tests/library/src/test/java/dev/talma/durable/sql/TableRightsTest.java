package dev.talma.durable.sql;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Done;
import dev.talma.cluster.Cluster;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// The database has the default privileges of a web API, which open each new table to its visitors.
@Tag("gate")
class TableRightsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  private static final String WEB_API =
      """
      do $$ declare name text; begin
        foreach name in array array['anon', 'anonymous', 'web_anon', 'authenticated', 'rights_app'] loop
          if to_regrole(name) is null then execute format('create role %I login', name); end if;
        end loop;
      end $$;
      alter default privileges grant all on tables to public, anon, anonymous, web_anon, authenticated, rights_app;
      alter default privileges grant all on sequences to public, anon, anonymous, web_anon, authenticated, rights_app;
      create table talma_notes (text text)\
      """;

  private static final String OPEN =
      """
      select coalesce(string_agg(distinct relname, ' '), '') from pg_class, unnest(array['anon', 'anonymous', 'web_anon', 'authenticated']) as visitor
      where relname like 'talma%' and case when relkind = 'S' then has_sequence_privilege(visitor, oid, 'usage, select, update')
        when relkind in ('r', 'v') then has_any_column_privilege(visitor, oid, 'select, insert, update')
          or has_table_privilege(visitor, oid, 'delete, truncate, trigger') end\
      """;

  private static String run(PGSimpleDataSource database, String sql) throws SQLException {
    try (var connection = database.getConnection();
        var statement = connection.createStatement()) {
      return statement.execute(sql) && statement.getResultSet().next()
          ? statement.getResultSet().getString(1)
          : "";
    }
  }

  /// Runs a node, and a workflow whose step writes to the table `talma_step` in another database.
  private static void runProgram(PGSimpleDataSource database, PGSimpleDataSource other, String id)
      throws InterruptedException {
    var orders =
        WorkflowType.resilient(
            "order",
            String.class,
            Done.class,
            (_, flow) -> flow.transaction("book", Done.class, other, _ -> Done.DONE));
    try (Cluster node =
        Cluster.join(c ->
            c.withPostgres(database)
                .withSystem(s -> s.withStore(Stores.postgres(database)))
                .withTypes(orders.actors()))) {
      assertTrue(node.awaitReady(PATIENCE));
      assertEquals(Done.DONE, orders.on(node, id).start("lamp").result(PATIENCE));
    }
  }

  private static PGSimpleDataSource as(String role, PGSimpleDataSource database) {
    var source = new PGSimpleDataSource();
    source.setUrl(database.getUrl());
    source.setUser(role);
    return source;
  }

  @Test
  @Tag("DA-34")
  void eachStartClosesTheTablesToVisitorsAndOtherRolesKeepTheirRights() throws Exception {
    PGSimpleDataSource database = TestPostgres.newDatabase(WEB_API);
    PGSimpleDataSource other = TestPostgres.newDatabase(WEB_API);
    runProgram(database, other, "1");
    assertEquals("talma_notes", run(database, OPEN));
    assertEquals("talma_notes", run(other, OPEN));

    run(database, "grant select on talma_all_workflows to anon, rights_app");
    run(database, "grant select (body) on talma_state to authenticated");
    run(database, "grant all on talma_node to public");
    run(other, "grant all on talma_step to anon");
    runProgram(database, as("postgres", other), "2");
    assertEquals("talma_notes", run(database, OPEN));
    assertEquals("talma_notes", run(other, OPEN));
    assertEquals("2", run(as("rights_app", database), "select count(*) from talma_all_workflows"));
  }

  @Test
  @Tag("DA-34")
  void scriptsCloseTheTablesAndARoleThatDoesNotOwnThemStarts() throws Exception {
    PGSimpleDataSource database = TestPostgres.newDatabase(WEB_API);
    run(database, Stores.postgresSql());
    assertEquals("talma_notes", run(database, OPEN));
    run(database, Cluster.postgresSql());
    assertEquals("talma_notes", run(database, OPEN));

    run(database, "grant select on talma_state to anon");
    try (var log = new LoggedErrors(Level.WARN)) {
      runProgram(as("rights_app", database), as("rights_app", database), "1");
      log.next("usually the owner, run: revoke all on talma_state from anon");

      run(database, "grant select on talma_row to rights_app with grant option");
      run(as("rights_app", database), "grant select on talma_row to anon");
      runProgram(database, database, "2");
      log.next("run: revoke all on talma_row from anon");
    }
  }
}
