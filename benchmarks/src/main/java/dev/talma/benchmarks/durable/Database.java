package dev.talma.benchmarks.durable;

import dev.talma.ActorType;
import dev.talma.durable.Store;
import dev.talma.store.Rehearsal;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

/// The database of a measurement. Each commit waits for the disk.
interface Database extends AutoCloseable {

  /// The new state of an account.
  ///
  /// @param name the name of the account
  /// @param epoch the epoch that the store gave out when it loaded the account
  /// @param revision the number of the change
  /// @param body the state as JSON
  record Row(String name, long epoch, long revision, String body) {}

  /// {@return a new, empty database}
  ///
  /// @param name `sqlite` or `postgres`
  static Database open(String name) throws IOException, SQLException {
    return name.equals("sqlite") ? new SqliteDatabase() : new PostgresDatabase();
  }

  /// {@return a new store}
  Store store();

  Rehearsal rehearsal(ActorType<?>... types);

  /// {@return a new connection}
  Connection connect() throws SQLException;

  default void execute(String sql) throws SQLException {
    try (var connection = connect();
        var statement = connection.createStatement()) {
      statement.execute(sql);
    }
  }

  /// {@return the usual number of connections in a pool for this database}
  int pool();

  /// {@return the part of an SQL statement that turns the parameters into a table}
  String table();

  /// {@return the parameters of the SQL statement that writes a group of changes} The list has one
  /// array for each execution of the statement.
  List<Object[]> parameters(Connection connection, List<Row> group) throws SQLException;

  @Override
  void close() throws IOException;
}
