package dev.talma.store.internal.sql.sqlite;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.sqlite.SQLiteConfig.TransactionMode;
import org.sqlite.SQLiteConnection;

/// A connection to a file of SQLite. A statement for a group runs once for each row, which is fast,
/// because SQLite runs in the same process. Only a statement with `$values` takes several rows.
final class SqliteSession extends JdbcSession {
  /// How many rows one run of a statement with `$values` takes.
  private static final int ROWS_OF_RUN = 32;

  SqliteSession(Connection connection, SqliteDialect database) {
    super(connection, database);
  }

  @Override
  public void begin(Mode mode, Duration limit) throws SQLException {
    // Reads have a transaction, too: without one, each row of a group would lock the file anew.
    connection
        .unwrap(SQLiteConnection.class)
        .getConnectionConfig()
        .setTransactionMode(
            mode == Mode.READ ? TransactionMode.DEFERRED : TransactionMode.IMMEDIATE);
    connection.setAutoCommit(false);
  }

  @Override
  public void commit() throws SQLException {
    connection.setAutoCommit(true); // commits, and unlike commit() begins no new transaction
  }

  @Override
  public void rollBack() throws SQLException {
    closeStatements();
    if (!connection.getAutoCommit()) {
      connection.rollback();
      connection.setAutoCommit(true);
    }
  }

  @Override
  public int run(String sql, @Nullable Object[] parameters, @Nullable RowReader reader)
      throws SQLException {
    PreparedStatement statement = prepared(sql);
    bind(statement, parameters);
    int changed = 0;
    if (reader == null) {
      changed = statement.executeUpdate();
    } else {
      readAll(statement.executeQuery(), reader);
    }
    statement.clearParameters(); // so that large parameters do not stay in memory
    return changed;
  }

  /// A program may bring its own version of the driver, as Spring Boot does. Version 3.53 takes a
  /// prepared `add column` with a `check` for a query, and refuses it.
  @Override
  public void migrate(String sql) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      int _ = statement.executeUpdate(sql);
    }
  }

  @Override
  public int[] runEach(String sql, List<@Nullable Object[]> parameters) throws SQLException {
    PreparedStatement statement = prepared(sql);
    for (@Nullable Object[] each : parameters) {
      bind(statement, each);
      statement.addBatch();
    }
    int[] changed = statement.executeBatch();
    statement.clearParameters();
    return changed;
  }

  @Override
  public List<@Nullable Object[]> parameters(ParameterTable rows) {
    return rows.values;
  }

  @Override
  public List<Runs> runs(String sql, ParameterTable rows) throws SQLException {
    int size = rows.values.size();
    if (size < ROWS_OF_RUN || !sql.contains("$values")) {
      return super.runs(sql, rows);
    }
    int width = rows.columns.size();
    int whole = size - size % ROWS_OF_RUN;
    List<@Nullable Object[]> joined = new ArrayList<>();
    for (int i = 0; i < whole; i++) {
      if (i % ROWS_OF_RUN == 0) {
        joined.add(new Object[ROWS_OF_RUN * width]);
      }
      System.arraycopy(rows.values.get(i), 0, joined.getLast(), i % ROWS_OF_RUN * width, width);
    }
    String further = (", (" + "?, ".repeat(width - 1) + "?)").repeat(ROWS_OF_RUN - 1);
    Runs many = new Runs(sql.replace("$values", "$values" + further), joined);
    return List.of(many, new Runs(sql, rows.values.subList(whole, size)));
  }

  @Override
  public boolean isAlive() {
    return true;
  }

  @Override
  public void close() throws SQLException {
    connection.close();
  }
}
