package dev.talma.store.internal.sql.jdbc;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Contains the code that is different for SQLite and PostgreSQL. They share most SQL statements.
/// In these statements, a word that begins with `$` is a placeholder. Each database replaces the
/// placeholders by its own SQL.
public interface SqlDialect extends AutoCloseable {
  /// Keeps a node whose type does not declare the rows from loading an actor with rows. The name
  /// must stay, because existing tables have it, and Talma looks for it in the database's error.
  String ROWS_CONSTRAINT = "actor_has_rows_so_deploy_a_newer_node_with_withrows";

  String ROWS_CHECK = "constraint " + ROWS_CONSTRAINT + " check (rows_epoch in (epoch, 0))";

  /// The columns of a message `m`.
  String MESSAGE_COLUMNS =
      "m.type, m.name, m.number, m.target_type, m.target_name, m.sent, m.message";

  /// Why a call has failed.
  enum Trouble {
    /// The database can never accept a row of the call.
    REFUSED,
    /// Another transaction holds a lock that the call needs.
    LOCKED,
    /// The database has cancelled a statement, because it took too long.
    SLOW,
    /// The database cannot read a row from its disk.
    DAMAGED,
    /// The database has not answered in time.
    SILENT,
    /// The database or the connection has failed.
    BROKEN
  }

  /// {@return a new connection without an open transaction}
  JdbcSession connect() throws SQLException;

  /// {@return a new connection beside the program's pool, if that is exhausted}
  default Optional<JdbcSession> connectBesidePool() throws SQLException {
    return Optional.empty();
  }

  /// See [dev.talma.jdbc.PoolBypass#isPoolTooSmall()].
  default Optional<Boolean> isPoolTooSmall() {
    return Optional.empty();
  }

  /// {@return the name of the database for error messages}
  String name();

  /// {@return the SQL that replaces a placeholder} The SQL may contain further placeholders.
  String word(String name);

  /// {@return the SQL that replaces `$rows`: a query that returns the parameters as a table}
  String table(ParameterTable rows);

  /// {@return the SQL that replaces `$values`: the parameters as the rows of an `insert` or a
  /// `with`}
  String values(ParameterTable rows);

  /// {@return the SQL that replaces `$keys`: the condition that the columns have the parameters'
  /// values}
  String keys(ParameterTable rows);

  /// {@return the SQL that replaces `$matching`: the end of a `delete` whose table is named `t`} It
  /// deletes the same rows as `where $keys`. The columns must be the first ones of the table's only
  /// index with them, and begin with `type`. Then no statistics lead to a plan that reads other rows.
  String matching(ParameterTable rows);

  /// {@return whether the connections come from a data source of the program}
  default boolean usesDataSource() {
    return false;
  }

  /// {@return whether a statement that contains `$rows` runs only once for a group of rows}
  boolean writesGroupsAtOnce();

  /// Creates the next [epoch][dev.talma.durable.Store], if a database needs a separate statement
  /// for this. Called in the same transaction, before the statement with the placeholder `$epoch`.
  default void nextEpoch(JdbcSession session) throws SQLException {}

  /// {@return a query for the first messages of each actor in `$rows`}
  String firstMessages(int most);

  /// {@return an instant as a parameter of a statement}
  Object parameter(Instant instant);

  /// Reads an instant from a column.
  Instant instant(ResultSet row, int column) throws SQLException;

  /// Chooses the tables that all later calls use, if the connection can see several sets of them.
  ///
  /// @param types the types that the system is known to run
  /// @param mustChoose false if the choice can wait, as long as no tables hold one of the types
  /// @return whether tables are chosen
  default boolean chooseTables(JdbcSession session, Set<String> types, boolean mustChoose)
      throws SQLException {
    return true;
  }

  /// {@return the schemas whose tables hold a type that the chosen tables do not hold}
  default List<String> otherHolders(JdbcSession session, String type) throws SQLException {
    return List.of();
  }

  Trouble trouble(SQLException failure);

  /// {@return whether a statement has failed because its table or schema does not exist}
  boolean lacksTable(SQLException failure);

  /// {@return a sentence for the user that says what to do about a failure}
  String advice(SQLException failure);

  /// {@return whether other processes can use the database}
  boolean isShared();

  /// {@return how many calls can run at the same time}
  int maxConnections();

  /// Removes the former versions of deleted rows from the files, as far as the database can do that at
  /// once. Called after an erasure.
  default void dropFormerVersions(Sessions sessions) {}

  /// Called when all connections are closed.
  @Override
  void close();
}
