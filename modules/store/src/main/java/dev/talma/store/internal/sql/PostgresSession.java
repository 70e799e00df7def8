package dev.talma.store.internal.sql;

import dev.talma.jdbc.CommitWarnings;
import dev.talma.jdbc.Standby;
import dev.talma.jdbc.WriteLimit;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLWarning;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// A connection to PostgreSQL. A statement gets the parameters of a whole group as arrays.
///
/// The connection may belong to a pool of the program, and behind PgBouncer each transaction may
/// reach another session of the server. So this class changes no setting of the session. Each
/// transaction makes its own settings, in the round trip of its first statement.
final class PostgresSession extends Session {
  /// How much longer than for a statement the connection may be silent.
  private static final Duration LATE_ANSWER = Duration.ofSeconds(5);

  /// More characters than the names of a group have.
  private static final int LARGE = 512 * 1024;

  private static final int ALIVE_WITHIN_SECONDS = 2;

  /// A kept plan from the time when a table was small reads the whole table, until the server
  /// analyzes the table again. So only groups with fewer rows than this, for which planning takes
  /// most of the time, use a kept plan.
  private static final int FEW_ROWS = 8;

  /// The default costs make the server read 100,000 rows to find 1,000 of them by their keys.
  private static final String PLAN_AGAIN =
      "set_config('plan_cache_mode', 'force_custom_plan', true),"
          + " set_config('random_page_cost', '1', true)";

  /// Marks a statement that can reach its rows only by their keys, or by a sequential scan. Without
  /// such scans, one plan fits tables and groups of all sizes, and the server can keep it.
  static final String BY_KEY = "/* by key */ ";

  private static final String KEEP_PLAN =
      ", set_config('plan_cache_mode', 'force_generic_plan', true)";

  /// Marks a statement that needs a new plan each time, also for few rows.
  static final String PLANNED = "/* planned */ ";

  /// Ends [#KEEP_PLAN] for the further statements of a transaction.
  private static final String PLAN_AS_USUAL = "set_config('plan_cache_mode', null, true)";

  private final Postgres postgres;
  private final PostgresSettings settings;
  private final Optional<PostgresDriver> driver;

  // The properties of the connection as the program has set them.
  private final boolean hadAutoCommit;
  private final int networkTimeout;
  private final int prepareThreshold;
  private final boolean forcedBinary;

  private Mode mode = Mode.READ;
  private String opening = "";
  private Duration limit = Duration.ZERO;
  private boolean isInTransaction;

  /// Whether commits wait for a standby, as the last transaction has seen it.
  private boolean hasStandby;

  /// Whether the call has to end with [#awaitStandby()].
  private boolean mayBeUnsafe;

  /// Whether the next statement is for a group with few rows.
  private boolean hasFewRows;

  /// About how many characters the arrays of the next statement have.
  private long sizeOfRows;

  /// Whether the last statement has set [#KEEP_PLAN].
  private boolean keepsPlan;

  PostgresSession(
      Connection connection,
      Postgres postgres,
      PostgresSettings settings,
      Optional<PostgresDriver> driver)
      throws SQLException {
    super(connection, postgres);
    this.postgres = postgres;
    this.settings = settings;
    this.driver = driver;
    this.hadAutoCommit = connection.getAutoCommit();
    this.networkTimeout = connection.getNetworkTimeout();
    this.prepareThreshold = driver.map(PostgresDriver::prepareThreshold).orElse(0);
    this.forcedBinary = driver.filter(PostgresDriver::forcesBinary).isPresent();
    if (forcedBinary) {
      driver.orElseThrow().forceBinary(false);
    }
    if (prepareThreshold < 0) { // which also forces the binary format
      driver.orElseThrow().setPrepareThreshold(1);
    }
    connection.setAutoCommit(true);
    if (settings.isBehindPooler()) { // another session would not know a prepared statement
      driver.ifPresent(known -> known.setPrepareThreshold(0));
    }
  }

  @Override
  void begin(Mode next, Duration limit) throws SQLException {
    this.limit = limit;
    mode = next;
    hasStandby = false;
    mayBeUnsafe = false;
    opening = settings.opening(next != Mode.READ, limit, postgres.searchPath.chosen());
    if (next == Mode.WRITE_UNFLUSHED) {
      opening += ", set_config('synchronous_commit', 'off', true)";
    }
    if (networkTimeout == 0) {
      connection.setNetworkTimeout(
          Runnable::run, Math.clamp(silence().toMillis(), 1, Integer.MAX_VALUE));
    }
  }

  @Override
  int run(String sql, @Nullable Object[] parameters, @Nullable RowReader reader)
      throws SQLException {
    hasFewRows &= !sql.startsWith(PLANNED);
    boolean isFirst = !isInTransaction;
    boolean isLast = mode != Mode.WRITE;
    String before;
    int skipped;
    if (isFirst) {
      keepsPlan = sql.startsWith(BY_KEY);
      before = opening + (keepsPlan ? KEEP_PLAN : hasFewRows ? "" : ", " + PLAN_AGAIN) + "; ";
      skipped = PostgresSettings.OPENING_STATEMENTS;
    } else if (keepsPlan) {
      keepsPlan = false;
      before = "select " + PLAN_AS_USUAL + (hasFewRows ? "" : ", " + PLAN_AGAIN) + "; ";
      skipped = 1;
    } else {
      before = hasFewRows ? "" : "select " + PLAN_AGAIN + "; ";
      skipped = hasFewRows ? 0 : 1;
    }
    hasFewRows = false;
    PreparedStatement statement = prepared(before + sql + (isLast ? "; " + closing() : ""));
    bind(statement, parameters);
    isInTransaction = true;
    long size = sizeOfRows + sizeOf(parameters);
    sizeOfRows = 0;
    boolean hasRows = WriteLimit.execute(connection, size, longestCall(size), statement::execute);
    isInTransaction = !isLast;
    for (int i = 0; i < skipped; i++) {
      if (isFirst && hasRows) {
        readAll(statement.getResultSet(), row -> hasStandby = row.getBoolean(1));
      }
      hasRows = statement.getMoreResults();
    }
    int changed = hasRows ? 0 : statement.getUpdateCount();
    if (hasRows) {
      readAll(statement.getResultSet(), reader);
    }
    if (isLast) {
      watch(statement, statement.getMoreResults());
    }
    statement.clearParameters(); // so that large parameters do not stay in memory
    return changed;
  }

  private static long sizeOf(@Nullable Object[] values) {
    long size = 0;
    for (Object value : values) {
      size += Long.BYTES + (value instanceof String text ? text.length() : 0);
    }
    return size;
  }

  private Duration silence() {
    return settings.statementLimit(limit).plus(LATE_ANSWER);
  }

  /// The user's `socketTimeout` does not limit an answer that keeps arriving. Only a large statement
  /// is known to have a short answer.
  private Duration longestCall(long size) {
    Duration users = Duration.ofMillis(networkTimeout);
    return users.compareTo(silence()) > 0 || (networkTimeout > 0 && size > LARGE)
        ? users
        : silence();
  }

  @Override
  void commit() throws SQLException {
    if (isInTransaction) {
      PreparedStatement statement = prepared(closing());
      boolean hasRows = statement.execute();
      isInTransaction = false;
      watch(statement, hasRows);
    }
    if (mayBeUnsafe && hasStandby) {
      awaitStandby();
    }
  }

  @Override
  void awaitSafety() {
    mayBeUnsafe = true;
  }

  private void awaitStandby() throws SQLException {
    PreparedStatement statement =
        prepared(
            settings.opening(true, limit, postgres.searchPath.chosen())
                + "; "
                + Standby.WRITE
                + "; commit");
    statement.setLong(1, postgres.standby.nextSlot());
    isInTransaction = true;
    try {
      statement.execute();
    } catch (SQLException failure) {
      if (postgres.mayOnlyLook(failure)) {
        rollBack();
        return;
      }
      throw postgres.trouble(failure) == Database.Trouble.SILENT
          ? failure
          : Standby.unconfirmed(failure);
    }
    isInTransaction = false;
    Optional<SQLWarning> cancelled = CommitWarnings.of(statement);
    if (cancelled.isPresent()) {
      throw Standby.unconfirmed(cancelled.get());
    }
  }

  private boolean isWatched() {
    return mode != Mode.READ && mode != Mode.WRITE_UNFLUSHED && settings.lineage().isPresent();
  }

  private String closing() {
    return isWatched() ? WalWatch.QUERY + "; commit" : "commit";
  }

  /// Called after a commit. Passes on the result of [WalWatch#QUERY], if it is the present result of a statement.
  private void watch(PreparedStatement statement, boolean hasRows) throws SQLException {
    boolean isCancelled = hasStandby && CommitWarnings.of(statement).isPresent();
    mayBeUnsafe |= isCancelled;
    if (isWatched() && hasRows) {
      long lineage = settings.lineage().orElseThrow();
      readAll(
          statement.getResultSet(),
          row ->
              postgres.wal.committed(
                  new WalWatch.Run(lineage, row.getLong(1)), isCancelled ? 0 : row.getLong(2)));
    }
  }

  @Override
  void rollBack() throws SQLException {
    if (isInTransaction) {
      prepared("rollback").execute();
      isInTransaction = false;
    }
  }

  @Override
  List<@Nullable Object[]> parameters(Rows rows) throws SQLException {
    hasFewRows = rows.values.size() < FEW_ROWS;
    @Nullable Object[] arrays = new Object[rows.columns.size()];
    for (int i = 0; i < arrays.length; i++) {
      int column = i;
      boolean text = Postgres.isText(rows.columns.get(i));
      @Nullable Object[] values =
          rows.values.stream()
              .map(row -> row[column])
              .toArray(size -> text ? new String[size] : new Object[size]);
      sizeOfRows += sizeOf(values);
      arrays[i] = connection.createArrayOf(text ? "text" : rows.columns.get(i).type(), values);
    }
    return List.<@Nullable Object[]>of(arrays);
  }

  @Override
  boolean isAlive() {
    try {
      return connection.isValid(ALIVE_WITHIN_SECONDS);
    } catch (SQLException _) {
      return false;
    }
  }

  @Override
  boolean isBorrowed() {
    return driver.filter(known -> known.isWrappedBy(connection)).isPresent()
        && postgres.mayBePool();
  }

  /// A pool must never get a connection with an open transaction, because the pool does not know of
  /// it. Such a connection is ended, and the pool replaces it.
  @Override
  void close() throws SQLException {
    try (connection) {
      if (isInTransaction) {
        postgres.forgetSettings();
        connection.abort(Runnable::run);
        return;
      }
      closeStatements();
      driver.ifPresent(known -> known.setPrepareThreshold(prepareThreshold));
      if (forcedBinary) {
        driver.orElseThrow().forceBinary(true);
      }
      connection.setNetworkTimeout(Runnable::run, networkTimeout);
      connection.setAutoCommit(hadAutoCommit);
    }
    if (driver.isPresent()) {
      postgres.gaveBack(driver.get().isClosed());
    }
  }
}
