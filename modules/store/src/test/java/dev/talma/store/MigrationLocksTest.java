package dev.talma.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.StoreException;
import dev.talma.support.TestPostgres;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// A store changes its tables while a dump reads them.
@Tag("DU-34")
@Tag("gate")
class MigrationLocksTest extends StoreFixture {
  private static final String IDENTITY =
      "select relreplident from pg_class where oid = 'talma_version'::regclass";

  private final PGSimpleDataSource source;

  MigrationLocksTest() throws SQLException {
    source = TestPostgres.newDatabase("select 1");
  }

  @Override
  Store open() {
    return Stores.postgres(source);
  }

  private void reopenAfter(String sql) throws SQLException {
    Loaded _ = load(ANN);
    store.close();
    Sql.run(source, sql);
    store = open();
  }

  private Connection dump() throws SQLException {
    Connection connection = source.getConnection();
    Sql.run(
        connection,
        "set application_name = pg_dump; begin; lock talma_entry, talma_version in access share mode");
    return connection;
  }

  @Test
  void migrationWaitsOnlyOnceAndNamesTheDump() throws SQLException {
    reopenAfter(
        """
        delete from talma_migration where number >= 5;
        alter table talma_entry drop column times;
        create sequence waits;
        create function count_wait() returns event_trigger language plpgsql as
        $$ begin perform nextval('waits'); end $$;
        create event trigger count_wait on ddl_command_start when tag in ('ALTER TABLE')
        execute function count_wait()\
        """);
    try (Connection dump = dump()) {
      String session = "pid " + Sql.run(dump, "select pg_backend_pid()").getFirst();
      for (int i = 0; i < 3; i++) {
        String message = assertThrows(StoreException.class, () -> load(ANN)).getMessage();
        assertTrue(message.contains(session + " (postgres, pg_dump)"), message);
      }
      assertEquals(List.of("1"), Sql.run(source, "select last_value from waits"));
      Sql.run(dump, "commit");
    }
    assertEquals(STORED, commit(Draft.after(ANN, load(ANN), 1).state("1")));
  }

  /// In another order, the migration and a commit would each wait for a table of the other.
  @Test
  void migrationAndScriptLockTheStatesFirstAsCommitsDo() throws SQLException {
    reopenAfter(
        """
        delete from talma_migration where number >= 5;
        create table seen (has_lock boolean);
        create function look() returns event_trigger language plpgsql as
        $$ begin insert into seen select exists (select 1 from pg_locks where pid = pg_backend_pid()
          and relation = 'talma_state'::regclass and mode = 'AccessExclusiveLock'); end $$;
        create event trigger look on ddl_command_start when tag in ('ALTER TABLE', 'CREATE INDEX')
        execute function look()\
        """);
    Loaded _ = load(ANN);
    assertEquals(List.of("t"), Sql.run(source, "select distinct has_lock from seen"));
    Sql.run(source, "truncate seen");
    Sql.run(source, Stores.postgresSql());
    assertEquals(List.of("t"), Sql.run(source, "select distinct has_lock from seen"));
  }

  @Test
  void versionGetsReplicaIdentityButDumpDelaysNoStart() throws SQLException {
    reopenAfter("alter table talma_version replica identity default");
    try (Connection dump = dump()) {
      Loaded _ = load(ANN);
      assertEquals(List.of("d"), Sql.run(source, IDENTITY));
      Sql.run(dump, "commit");
    }
    reopenAfter("select 1");
    Loaded _ = load(ANN);
    assertEquals(List.of("f"), Sql.run(source, IDENTITY));
  }

  @Test
  void scriptGivesVersionItsReplicaIdentity() throws SQLException {
    Sql.run(source, Stores.postgresSql());
    assertEquals(List.of("f"), Sql.run(source, IDENTITY));
  }
}
