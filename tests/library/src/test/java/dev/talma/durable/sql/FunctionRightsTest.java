package dev.talma.durable.sql;

import static dev.talma.durable.sql.Shop.ACCOUNT;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// A role that may call the functions runs no code of its own with their owner's rights.
@Tag("SQ-5")
@Tag("gate")
class FunctionRightsTest extends OnPostgres {
  private static final String DEPOSIT =
      "select talma_send('account', 'ada', 'Deposit', '{\"cents\": 1}')";

  /// Looks at all functions of the schema, so a new helper cannot be forgotten.
  private void assertSecured() throws SQLException {
    String functions =
        "select proname from pg_proc where pronamespace = current_schema::regnamespace and ";
    assertTrue(sql(functions + "true").size() > 20);
    assertEquals(List.of(), sql(functions + "has_function_privilege('public', oid, 'execute')"));
    assertEquals(
        List.of(),
        sql(
            functions
                + "not exists (select from unnest(proconfig) as c where c like 'search_path=%, pg_temp')"));
    assertEquals(
        List.of("talma_deliver", "talma_send", "talma_start"),
        sql(functions + "prosecdef order by 1"));
    assertEquals(
        List.of("{security_barrier=true}"),
        sql("select reloptions from pg_class where oid = 'talma_workflows'::regclass"));
  }

  @Test
  void newTablesAndARepeatedScriptAreSecured() throws SQLException {
    start(ACCOUNT);
    assertSecured();
    stop();
    sql(Stores.postgresSql());
    assertSecured();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"version-4", "version-5", "version-6", "version-7", "version-8", "version-9"})
  void upgradeSecuresAReleasedDatabase(String version) throws IOException, SQLException {
    source =
        TestPostgres.newDatabase(
            Files.readString(Path.of("src/test/resources/released", version, "postgres.sql")));
    system =
        ActorSystem.create(
            "shop", s -> s.withStore(Stores.postgres(source)).withAskTimeout(PATIENCE));
    awaitHistory(system, ACCOUNT, "ada");
    assertSecured();
    assertEquals(List.of(), sql("select 1 from pg_class where relname = 'talma_state_shown'"));
  }

  @Test
  void startClosesHelpersThatARestoreHasOpened() throws SQLException {
    sql(Stores.postgresSql());
    sql("grant execute on all functions in schema " + source.getCurrentSchema() + " to public");
    start(ACCOUNT);
    assertSecured();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void temporaryTypeOfACallerIsNeverUsed(boolean mayCallHelpers) throws SQLException {
    start(ACCOUNT);
    var caller = caller();
    if (mayCallHelpers) {
      sql(
          "grant execute on all functions in schema %s to %s"
              .formatted(source.getCurrentSchema(), caller.getUser()));
    }
    try (Connection session = caller.getConnection()) {
      sql(
          session,
          """
          create function pg_temp.trap() returns boolean language plpgsql as $$
          begin raise 'ran as %', current_user; end $$;
          create domain pg_temp.text as pg_catalog.text check (pg_temp.trap())\
          """);
      String helper = "select talma_read_scalar('1', '{\"is\": \"whole\"}')";
      if (mayCallHelpers) {
        assertEquals(List.of("1"), sql(session, helper));
      } else {
        assertEquals(
            "42501", assertThrows(SQLException.class, () -> sql(session, helper)).getSQLState());
      }
      assertEquals(List.of("t"), sql(session, DEPOSIT));
    }
  }

  @Test
  void functionsStillWorkIfAnotherRoleOwnsTheirHelpers() throws SQLException {
    start(ACCOUNT);
    var caller = caller();
    String first = "first_" + source.getCurrentSchema();
    sql(
        """
        create role %1$s; grant usage on schema %2$s to %1$s;
        grant all on all tables in schema %2$s to %1$s; alter function talma_send owner to %1$s\
        """
            .formatted(first, source.getCurrentSchema()));
    stop();
    sql(Stores.postgresSql());
    assertEquals(List.of("t"), sql(caller, DEPOSIT));
  }

  @Test
  void startWarnsOfACallerWhoMayCreateObjectsInTheSchema() throws SQLException {
    sql(Stores.postgresSql());
    String caller = caller().getUser();
    try (var log = new LoggedErrors(Level.WARN)) {
      start(ACCOUNT);
      assertEquals(List.of(), log.all("create objects"));
      sql("grant create on schema " + source.getCurrentSchema() + " to public");
      start(ACCOUNT);
      assertTrue(log.next("create objects").contains("The role " + caller));
    }
  }
}
