package dev.talma.store.internal.sql.tables;

import dev.talma.spi.PlainText;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.jdbc.SqlDialect.Trouble;
import dev.talma.store.internal.sql.postgres.PostgresDialect;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;

/// Keeps a migration from queueing behind a long transaction, such as a dump. While the migration
/// waits for its lock, the writes of all other nodes wait behind it. So after one short wait, this
/// class only looks whether the transactions in the way still run.
///
/// *Threading*: [TableProvisioner] lets one thread at a time migrate.
final class MigrationLockWait {
  /// The known transactions may lock only tables that the migration does not need.
  private static final long NEXT_WAIT = Duration.ofSeconds(30).toNanos();

  /// Takes the place of `pg_stat_activity` for a role that may not read it.
  private static final String NO_SESSIONS =
      "(select 0 as pid, '' as usename, '' as application_name where false)";

  private final Sessions sessions;
  private final SqlDialect dialect;

  /// The sessions that have held locks during the whole last wait, by their transactions.
  private Map<String, String> inTheWay = Map.of();

  private long waited;

  MigrationLockWait(Sessions sessions, SqlDialect dialect) {
    this.sessions = sessions;
    this.dialect = dialect;
  }

  /// Runs a migration, unless it would wait in vain.
  void attempt(Runnable migration) {
    if (!(dialect instanceof PostgresDialect)) {
      migration.run();
      return;
    }
    Map<String, String> holders = holders();
    if (!inTheWay.isEmpty()
        && holders.keySet().containsAll(inTheWay.keySet())
        && System.nanoTime() - waited < NEXT_WAIT) {
      throw blocked(new SQLException("The tables are still locked", "55P03"));
    }
    try {
      migration.run();
    } catch (Sessions.FailedException failure) {
      if (failure.trouble != Trouble.LOCKED) {
        throw failure;
      }
      holders.keySet().retainAll(holders().keySet());
      inTheWay = holders;
      waited = System.nanoTime();
      throw holders.isEmpty() ? failure : blocked(failure);
    }
  }

  private Map<String, String> holders() {
    return sessions.read(
        "read the locks of its tables",
        session -> {
          Map<String, String> found = new TreeMap<>();
          String names =
              session.finds("select 1 where $seesSessions") ? "pg_stat_activity" : NO_SESSIONS;
          session.read(holdersQuery(names), row -> found.put(row.getString(1), row.getString(2)));
          return found;
        });
  }

  private static String holdersQuery(String sessions) {
    return """
    select distinct l.virtualtransaction, coalesce('pid ' || l.pid, 'a prepared transaction')
      || coalesce(' (' || concat_ws(', ', a.usename, nullif(a.application_name, '')) || ')', '')
    from pg_locks as l join pg_class as c on c.oid = l.relation
      join pg_namespace as n on n.oid = c.relnamespace
      left join %s as a on a.pid = l.pid
    where l.granted and l.pid is distinct from pg_backend_pid()
      and l.database = (select oid from pg_database where datname = current_database())
      and n.nspname = current_schema and starts_with(c.relname, 'talma_')\
    """
        .formatted(sessions);
  }

  private Sessions.FailedException blocked(Exception cause) {
    return new Sessions.FailedException(
        "The store %s cannot migrate its tables while these sessions use them: %s. Wait for their end, or end them with pg_terminate_backend"
            .formatted(dialect.name(), PlainText.of(String.join("; ", inTheWay.values()))),
        cause,
        Trouble.LOCKED);
  }
}
