package dev.talma.store.internal.sql.postgres;

import dev.talma.jdbc.CommitWarnings;
import dev.talma.jdbc.Standby;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// What a transaction of the store sets, given the user's settings on the server.
///
/// @param isBehindPooler whether a program such as PgBouncer stands before the server
/// @param lock the user's `lock_timeout`; zero for none
/// @param statement the user's `statement_timeout`; zero for none
/// @param idle the user's `idle_in_transaction_session_timeout`; zero for none
/// @param lineage see [WalRewindDetector#lineage]
/// @param prefersLz4 whether the server has lz4, and the user has not chosen a compression
record PostgresTransactionSettings(
    boolean isBehindPooler,
    Duration lock,
    Duration statement,
    Duration idle,
    OptionalLong lineage,
    boolean prefersLz4) {
  /// Begins a transaction. The [#opening] follows.
  static final String BEGIN = "begin isolation level read committed";

  /// How long a write waits for a lock. All actors of its group wait as long.
  private static final Duration LOCK = Duration.ofMillis(250);

  private static final String QUERY =
      "select pg_backend_pid(), %s, %s, %s, exists (select from pg_settings where name = 'default_toast_compression' and source = 'default' and 'lz4' = any(enumvals))"
          .formatted(
              millis("lock_timeout"),
              millis("statement_timeout"),
              millis("idle_in_transaction_session_timeout"));

  /// The server may be set up to confirm a commit before the data are on disk.
  private static final String WAIT_FOR_DISK =
      ", case when current_setting('synchronous_commit') = 'off'"
          + " then set_config('synchronous_commit', 'on', true) end";

  /// Each statement of the store is written to follow an index. With statistics or a kept plan from
  /// the time when a table was small, the server would read the whole table instead. A disabled
  /// plan node looks expensive enough for the JIT compiler, which takes longer than the statement.
  private static final String FOLLOW_INDEXES =
      Stream.of("enable_seqscan", "enable_bitmapscan", "enable_hashjoin", "enable_mergejoin", "jit")
          .map("set_config('%s', 'off', true), "::formatted)
          .collect(Collectors.joining());

  private static String millis(String setting) {
    return "(extract(epoch from current_setting('" + setting + "')::interval) * 1000)::bigint";
  }

  /// Asks the server. A pooler makes up the process id that it tells at the login.
  static PostgresTransactionSettings read(
      Connection connection, Optional<PgConnectionAccess> driver) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(QUERY)) {
      row.next();
      int process = row.getInt(1);
      return new PostgresTransactionSettings(
          driver.filter(known -> known.backendPid() != process).isPresent(),
          Duration.ofMillis(row.getLong(2)),
          Duration.ofMillis(row.getLong(3)),
          Duration.ofMillis(row.getLong(4)),
          WalRewindDetector.lineage(connection),
          row.getBoolean(5));
    }
  }

  /// {@return the user's limit for a statement, or else the given one}
  Duration statementLimit(Duration limit) {
    return statement.isZero() ? limit : statement;
  }

  /// {@return the first statement of a transaction} It is a `select` of settings, to which the caller
  /// may add. Its first column is [Standby#IS_AWAITED]. A shorter limit of the user stays.
  ///
  /// @param limit how long a statement may take, and how long the server waits for the next one
  /// @param schema an SQL literal with the schema of the tables; empty for the first one in the
  ///   path
  String opening(boolean writes, Duration limit, Optional<String> schema) {
    StringBuilder sql = new StringBuilder("select ");
    sql.append(Standby.IS_AWAITED).append(", ");
    sql.append(FOLLOW_INDEXES);
    sql.append(set("statement_timeout", statementLimit(limit)));
    if (writes) {
      sql.append(", ").append(set("lock_timeout", shorter(lock, LOCK)));
      sql.append(", ").append(set("idle_in_transaction_session_timeout", shorter(idle, limit)));
      sql.append(WAIT_FOR_DISK).append(", ").append(CommitWarnings.SHOW);
      sql.append(prefersLz4 ? ", set_config('default_toast_compression', 'lz4', true)" : "");
    }
    schema.ifPresent(literal ->
        sql.append(", set_config('search_path', ")
            .append(literal)
            .append(" || ',' || current_setting('search_path'), true)"));
    return sql.toString();
  }

  private static Duration shorter(Duration users, Duration own) {
    return users.isZero() || users.compareTo(own) > 0 ? own : users;
  }

  private static String set(String setting, Duration value) {
    return "set_config('" + setting + "', '" + value.toMillis() + "', true)";
  }
}
