package dev.talma.store.internal.sql.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Notices that PostgreSQL has lost commits of this store.
///
/// Just before each commit, the store reads the position of the write-ahead log, and where the last
/// recovery of the server has ended. A promotion ends a recovery. If it has ended before the
/// position of a confirmed commit, that commit is gone. Positions of the log only count within one
/// *lineage*: a server and its physical copies.
///
/// *Threading*: any thread.
public final class WalRewindDetector {
  /// A transaction without an id has written nothing, so its position need not be on a disk.
  static final String QUERY =
      "select pg_last_wal_replay_lsn() - '0/0', case when txid_current_if_assigned() is not null"
          + " then pg_current_wal_insert_lsn() - '0/0' end";

  /// The server catches its own refusal, because a pool closes a connection after some errors.
  private static final String PROBE =
      """
      do $$ begin
        perform pg_last_wal_replay_lsn(), pg_current_wal_insert_lsn(), txid_current_if_assigned();
        perform set_config('talma.lineage', system_identifier::text, true) from pg_control_system();
      exception when others then null;
      end $$;
      select current_setting('talma.lineage', true)\
      """;

  private volatile Consumer<String> listener = _ -> {};

  // The lock of this object guards the fields below.
  private final Set<Run> former = new HashSet<>();
  private @Nullable Run present;
  private long confirmed;

  /// A server between two recoveries.
  ///
  /// @param recovered where the last recovery has ended; 0 if the server has started without one
  record Run(long lineage, long recovered) {}

  /// {@return the lineage of a server; empty if it does not show its log, as some managed services}
  static OptionalLong lineage(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute(PROBE);
      statement.getMoreResults();
      try (ResultSet row = statement.getResultSet()) {
        String found = row.next() ? row.getString(1) : null;
        return found == null || found.isEmpty()
            ? OptionalLong.empty()
            : OptionalLong.of(Long.parseLong(found));
      }
    } catch (SQLException e) {
      if (connection.isClosed()) {
        throw e;
      }
      return OptionalLong.empty(); // the role may not use PL/pgSQL
    }
  }

  public void listen(Consumer<String> next) {
    listener = next;
  }

  /// Called after a commit, with the result of [#QUERY].
  void committed(Run run, long position) {
    if (hasLost(run, position)) {
      listener.accept(
          "The database has lost commits that it had confirmed to this store. Probably a backup or a"
              + " standby that lagged behind has replaced it. All work after the position %X/%X of its log is gone"
                  .formatted(run.recovered >>> Integer.SIZE, (int) run.recovered));
    }
  }

  private synchronized boolean hasLost(Run run, long position) {
    Run last = present;
    if (last == null || run.equals(last)) {
      present = run;
      confirmed = Math.max(confirmed, position);
      return false;
    }
    if (former.contains(run) && position <= confirmed) {
      return false; // a late answer of a former server
    }
    boolean isLost =
        !former.contains(run)
            && run.lineage == last.lineage
            && run.recovered > 0
            && run.recovered <= confirmed;
    former.add(last);
    present = run;
    confirmed = position;
    return isLost;
  }
}
