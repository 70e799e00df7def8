package dev.talma.store;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/// A connection and its prepared statements. Only one thread at a time uses a session.
final class Session {
  private static final Pattern WORD = Pattern.compile("\\$(\\w+)");

  /// Reads one row of a result.
  interface RowReader {
    void read(ResultSet row) throws SQLException;
  }

  final Connection connection;
  private final Database database;
  private final Map<String, PreparedStatement> statements = new HashMap<>();

  Session(Connection connection, Database database) {
    this.connection = connection;
    this.database = database;
  }

  /// Runs a statement that reads rows. The statement refers to its parameters as the table `$rows`.
  void read(String sql, Rows rows, RowReader reader) throws SQLException {
    if (rows.values.isEmpty()) {
      return;
    }
    PreparedStatement statement = prepared(sql, rows);
    for (@Nullable Object[] parameters : database.parameters(connection, rows)) {
      read(statement, parameters, reader);
    }
  }

  /// Runs a statement that reads rows.
  void read(String sql, RowReader reader, Object... parameters) throws SQLException {
    read(prepared(sql, null), parameters, reader);
  }

  /// Runs a statement that changes rows. The statement refers to its parameters as the table
  /// `$rows`.
  void write(String sql, Rows rows) throws SQLException {
    if (rows.values.isEmpty()) {
      return;
    }
    PreparedStatement statement = prepared(sql, rows);
    for (@Nullable Object[] parameters : database.parameters(connection, rows)) {
      bind(statement, parameters);
      statement.addBatch();
    }
    statement.executeBatch();
    statement.clearParameters();
  }

  /// Runs a statement that changes rows. {@return the number of changed rows}
  int write(String sql, Object... parameters) throws SQLException {
    PreparedStatement statement = prepared(sql, null);
    bind(statement, parameters);
    return statement.executeUpdate();
  }

  private void read(PreparedStatement statement, @Nullable Object[] parameters, RowReader reader)
      throws SQLException {
    bind(statement, parameters);
    try (ResultSet result = statement.executeQuery()) {
      while (result.next()) {
        reader.read(result);
      }
    }
    statement.clearParameters(); // so that large parameters do not stay in memory
  }

  private void bind(PreparedStatement statement, @Nullable Object[] parameters)
      throws SQLException {
    for (int i = 0; i < parameters.length; i++) {
      Object value = parameters[i];
      statement.setObject(i + 1, value instanceof Instant at ? database.parameter(at) : value);
    }
  }

  private PreparedStatement prepared(String sql, @Nullable Rows rows) throws SQLException {
    PreparedStatement known = statements.get(sql);
    if (known == null) {
      known =
          connection.prepareStatement(
              translated(
                  word ->
                      rows != null && word.equals("rows")
                          ? database.table(rows)
                          : database.word(word),
                  sql));
      statements.put(sql, known);
    }
    return known;
  }

  /// Replaces the placeholders in a statement. The replacement may contain further placeholders.
  static String translated(UnaryOperator<String> words, String sql) {
    return WORD.matcher(sql)
        .replaceAll(
            word -> Matcher.quoteReplacement(translated(words, words.apply(word.group(1)))));
  }
}
