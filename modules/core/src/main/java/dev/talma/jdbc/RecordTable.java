package dev.talma.jdbc;

import dev.talma.durable.OwnTransaction.Work;
import dev.talma.jdbc.TransactionRunner.Manager;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.util.Collections;
import java.util.Set;
import java.util.WeakHashMap;
import javax.sql.DataSource;

/// A table of Talma in the program's database. It records which SQL of the program has taken
/// effect.
public enum RecordTable {
  /// The positions of projections.
  PROJECTION("talma_projection", "name varchar(600) primary key, applied bigint not null"),

  /// The results of `flow.transaction`.
  STEP(
      "talma_step",
      "id varchar(36) primary key, done timestamp not null, result text, workflow text");

  /// The databases whose [TableRights] this process has checked. They may differ from that of the store.
  private static final Set<DataSource> USED =
      Collections.synchronizedSet(Collections.newSetFromMap(new WeakHashMap<>()));

  final String table;
  private final String columns;

  RecordTable(String table, String columns) {
    this.table = table;
    this.columns = columns;
  }

  /// {@return the result of code that reads this table} Creates the table if it is missing.
  ///
  /// @param manager runs the transactions
  /// @param source gives the connections
  /// @param work the code, which may run twice
  /// @param <T> the type of the result
  /// @throws Exception of the code or the database; also if the table has no transactions
  public <T> T read(Manager manager, DataSource source, Work<T> work) throws Exception {
    try {
      boolean isFirstUse = !USED.contains(source);
      T result =
          createIfMissing(
              manager,
              source,
              this::create,
              connection -> {
                requireTransactions(connection);
                if (isFirstUse) {
                  closeToVisitors(connection);
                }
                return work.run(connection);
              });
      if (isFirstUse) {
        USED.add(source);
      }
      return result;
    } catch (SQLException failure) {
      throw withRemedy(failure);
    }
  }

  /// {@return a failure of a statement on this table, with the remedy if PostgreSQL lacks the table
  /// or a right on it}
  ///
  /// @param failure the exception of the driver
  public SQLException withRemedy(SQLException failure) {
    String remedy =
        switch (String.valueOf(failure.getSQLState())) {
          case "42P01" ->
              "%s; grant select, insert, update, delete on %s"
                  .formatted(standardDefinition(), table);
          case "42501" -> "grant select, insert, update, delete on " + table;
          default -> "";
        };
    String reason = String.valueOf(failure.getMessage()).lines().findFirst().orElse("");
    return remedy.isEmpty() || !reason.contains(table)
        ? failure
        : new SQLException(
            "%s. Let the owner of the schema run: %s to <the role of the program>"
                .formatted(reason, remedy),
            failure.getSQLState(),
            failure.getErrorCode(),
            failure);
  }

  /// {@return the statement that creates this table in the owner's script for PostgreSQL}
  ///
  /// A new, empty table must not hide one that is in use, or projections would apply their events
  /// again. For example, the store is in `shop`, the program's search path is `shop, public`, and
  /// its own migration has created `public.talma_projection`. Then the statement does nothing. A
  /// table beside another store belongs to that store's program.
  public String postgresScript() {
    return "do $$ begin if to_regclass('%1$s') is null and not exists (select schemaname from pg_tables where tablename = '%1$s' except select schemaname from pg_tables where tablename = 'talma_state') then %2$s; end if; end $$"
        .formatted(table, standardDefinition());
  }

  private String standardDefinition() {
    return "create table if not exists %s (%s)".formatted(table, columns);
  }

  /// Runs code in a transaction. If that fails with an `SQLException`, creates a table, and runs the
  /// code once more.
  ///
  /// @param manager runs the transactions
  /// @param source gives the connections
  /// @param create creates the table if it does not exist
  /// @param work the code, which may run twice
  /// @param <T> the type of the result
  /// @return the result of the code
  /// @throws Exception of the code or the database
  public static <T> T createIfMissing(
      Manager manager, DataSource source, Work<Boolean> create, Work<T> work) throws Exception {
    try {
      return TransactionRunner.run(manager, source, work);
    } catch (SQLException missing) {
      try {
        boolean _ = TransactionRunner.run(manager, source, create);
      } catch (SQLException refused) { // another process may have created the table meanwhile
        missing.addSuppressed(refused);
      }
      try {
        return TransactionRunner.run(manager, source, work);
      } catch (SQLException again) {
        again.addSuppressed(missing);
        throw again;
      }
    }
  }

  /// {@return the statement that creates this table} In MariaDB, a `text` ends at 64 kB, and a
  /// `timestamp` in 2038. Its defaults can also lack transactions, Unicode, and the case of names.
  ///
  /// @param connection leads to the database
  /// @throws SQLException if the connection is broken
  public String definition(Connection connection) throws SQLException {
    String sql = standardDefinition();
    return hasEngines(connection)
        ? sql.replace(" text", " longtext").replace(" timestamp", " datetime")
            + " engine=InnoDB row_format=dynamic collate=utf8mb4_bin"
        : sql;
  }

  private boolean create(Connection connection) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      boolean hasResult = statement.execute(definition(connection));
      closeToVisitors(connection);
      return hasResult;
    }
  }

  private static void closeToVisitors(Connection connection) throws SQLException {
    if (connection.getMetaData().getDatabaseProductName().equals("PostgreSQL")) {
      TableRights.close(connection);
    }
  }

  /// The driver of MySQL gives that name to a MariaDB, too.
  private static boolean hasEngines(Connection connection) throws SQLException {
    String product = connection.getMetaData().getDatabaseProductName();
    return product.equals("MariaDB") || product.equals("MySQL");
  }

  private void requireTransactions(Connection connection) throws SQLException {
    if (!connection.getMetaData().supportsTransactions()) {
      throw new SQLFeatureNotSupportedException(
          "The database of the table %s has no transactions, so SQL could take effect twice. Use another database"
              .formatted(table));
    }
    if (!hasEngines(connection)) {
      return;
    }
    try (PreparedStatement select =
        connection.prepareStatement(
            """
            select engine from information_schema.tables join information_schema.engines using (engine)
            where table_schema = database() and table_name = ? and transactions <> 'YES'
            """)) {
      select.setString(1, table);
      try (ResultSet row = select.executeQuery()) {
        if (row.next()) {
          throw new SQLFeatureNotSupportedException(
              "The table %s has the engine %s, without transactions, so SQL could take effect twice. Run: alter table %s engine=InnoDB"
                  .formatted(table, row.getString(1), table));
        }
      }
    }
  }
}
