package dev.talma.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// Contains the code that is different for SQLite and PostgreSQL. [JdbcStore] contains the SQL
/// statements that both databases use. In these statements, a word that begins with `$` is a
/// placeholder. Each database replaces the placeholders by its own SQL.
interface Database extends AutoCloseable {

  /// {@return a new connection without an open transaction}
  Connection connect() throws SQLException;

  /// {@return the name of the database for error messages}
  String name();

  /// {@return the SQL that replaces a placeholder} The SQL may contain further placeholders.
  /// [#table(Rows)] replaces the placeholder `$rows`.
  String word(String name);

  /// {@return the SQL that replaces `$rows`: a query that returns the parameters as a table}
  String table(Rows rows);

  /// {@return the parameters of a statement that contains `$rows`; the statement runs once for each
  /// element of the list}
  List<@Nullable Object[]> parameters(Connection connection, Rows rows) throws SQLException;

  /// {@return whether a statement that contains `$rows` runs only once for a group of rows}
  boolean writesGroupsAtOnce();

  /// Creates the next [epoch][dev.talma.durable.Store], if a database needs a separate statement
  /// for this. [JdbcStore] calls this method in the same transaction, before the statement that
  /// contains the placeholder `$epoch`.
  default void nextEpoch(Session session) throws SQLException {}

  /// {@return an instant as a parameter of a statement}
  Object parameter(Instant instant);

  /// Reads an instant from a column.
  Instant instant(ResultSet row, int column) throws SQLException;

  /// {@return whether the database has refused the written rows; false if the database or the
  /// connection has failed}
  boolean refusesRows(SQLException failure);

  /// {@return whether the database has ended a transaction because two transactions waited for each
  /// other} The transaction has changed nothing, and can run again.
  default boolean isDeadlock(SQLException failure) {
    return false;
  }

  /// {@return a sentence for the user that says what to do about a failure}
  String advice(SQLException failure);

  /// {@return whether other processes can use the database}
  boolean isShared();

  /// {@return how many calls can run at the same time}
  int lanes();

  /// Called when all connections are closed.
  @Override
  void close();
}
