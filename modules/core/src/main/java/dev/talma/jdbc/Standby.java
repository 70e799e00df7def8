package dev.talma.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;

/// Waits until the synchronous standbys of PostgreSQL have all commits that are visible now.
///
/// A commit is invisible while it waits for a standby. If its session ends or is cancelled during
/// that wait, or if the server restarts, the commit becomes visible although no standby has it. The
/// log is replicated in order. So a later commit that has waited for a standby covers that commit.
///
/// Each read of another transaction's data pays for such a commit, which only locks a row. Waiting
/// only after a failure of this process is not enough, because the failed commit may be another
/// node's. Comparing the positions in `pg_stat_replication` would need the role `pg_monitor`.
///
/// *Threading*: any thread.
public final class Standby {
  /// The SQL state of a wait that has failed. PostgreSQL has no such class of states.
  public static final String UNCONFIRMED = "TS001";

  /// The SQL for whether commits wait for a standby.
  public static final String IS_AWAITED =
      "current_setting('synchronous_standby_names') <> '' and current_setting('synchronous_commit') <> 'local'";

  /// Only a transaction that has written to the log waits. The lock of a row does that, and leaves
  /// no dead row.
  ///
  /// A process of the server that waits for a standby does not notice the end of its connection.
  /// The advisory lock limits these processes to one for each of the [#SLOTS].
  public static final String WRITE = writeTo("talma_version");

  private static final String BEGIN =
      "begin isolation level read committed; set local idle_in_transaction_session_timeout = '60s'";

  private static final int SLOTS = 4;
  private static final int LONGEST_WAIT_MS = 15_000;

  private final long firstSlot = ThreadLocalRandom.current().nextLong();
  private final AtomicInteger waits = new AtomicInteger();

  /// Reads rows in a transaction that is open.
  ///
  /// @param <T> the type of the result
  public interface Read<T> {
    /// {@return what was read}
    ///
    /// @param connection has the transaction
    /// @throws SQLException if a statement fails
    T from(Connection connection) throws SQLException;
  }

  /// Creates the waits of one user, such as a store.
  public Standby() {}

  private static String writeTo(String table) {
    return "select set_config('lock_timeout', '5s', true); select pg_advisory_xact_lock(?); select 1 from %s limit 1 for key share"
        .formatted(table);
  }

  /// {@return whether commits wait for a standby} Only those of PostgreSQL can.
  ///
  /// @param connection leads to any database
  /// @throws SQLException if the connection is broken
  public static boolean isAwaited(Connection connection) throws SQLException {
    if (!connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      return false;
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select " + IS_AWAITED)) {
      return row.next() && row.getBoolean(1);
    }
  }

  /// Reads from a database of the program, and waits for up to 15 s until the standbys have what
  /// was read. Both happen in one transaction, because the next connection can lead to another
  /// server. For example, a replaced primary still shows a row that the promoted standby has never
  /// received, and a wait on the new primary says nothing about that row.
  ///
  /// @param source leads to a PostgreSQL whose standbys [are awaited][#isAwaited]
  /// @param table the table that the code reads
  /// @param read the code
  /// @param <T> the type of the result
  /// @return the result of the code. It replaces what the caller has read before
  /// @throws SQLException if no standby has confirmed the data
  public <T> T confirmed(DataSource source, RecordTable table, Read<T> read) throws SQLException {
    String wait = "select %s; %s; commit".formatted(CommitWarnings.SHOW, writeTo(table.table));
    try (Connection connection = source.getConnection()) {
      boolean hadAutoCommit = connection.getAutoCommit();
      int timeout = connection.getNetworkTimeout();
      connection.setAutoCommit(true);
      connection.setNetworkTimeout(Runnable::run, timeout == 0 ? LONGEST_WAIT_MS : timeout);
      T result;
      try (Statement begin = connection.createStatement();
          PreparedStatement commit = connection.prepareStatement(wait)) {
        begin.execute(BEGIN);
        result = read.from(connection);
        commit.setLong(1, nextSlot());
        commit.execute();
        Optional<SQLWarning> cancelled = CommitWarnings.of(commit);
        if (cancelled.isPresent()) {
          throw cancelled.get();
        }
      } catch (SQLException failure) {
        connection.abort(Runnable::run); // a pool does not know of the open transaction
        throw unconfirmed(failure);
      } catch (RuntimeException | Error failure) {
        connection.abort(Runnable::run);
        throw failure;
      }
      connection.setNetworkTimeout(Runnable::run, timeout);
      connection.setAutoCommit(hadAutoCommit);
      return result;
    }
  }

  /// {@return the parameter of [#WRITE]}
  public long nextSlot() {
    return firstSlot + Math.floorMod(waits.incrementAndGet(), SLOTS);
  }

  /// {@return the exception for a wait that has failed}
  ///
  /// @param cause the failure or the warning
  public static SQLException unconfirmed(SQLException cause) {
    return new SQLException(
        "No synchronous standby has confirmed the data: " + cause.getMessage(), UNCONFIRMED, cause);
  }
}
