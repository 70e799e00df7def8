package dev.talma.store;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// Runs the SQL of a test on a connection of its own.
final class Sql {
  private Sql() {}

  /// {@return the first column of all rows; empty for a statement without a result}
  static List<String> run(DataSource source, String sql) throws SQLException {
    try (Connection connection = source.getConnection()) {
      return run(connection, sql);
    }
  }

  static List<String> run(Connection connection, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        ResultSet rows = statement.getResultSet();
        while (rows.next()) {
          values.add(rows.getString(1));
        }
      }
    }
    return values;
  }

  /// Lets each later change of a state add a row to the table `seen`, at the moment of its commit.
  ///
  /// @param settings the row has the values of these settings
  static void watchSettings(DataSource source, String... settings) throws SQLException {
    run(
        source,
        """
        create table seen (settings text);
        create function note() returns trigger language plpgsql as
        $$ begin insert into seen values (concat_ws(' ', %s)); return null; end $$;
        create constraint trigger note after update on talma_state initially deferred
        for each row execute function note()\
        """
            .formatted(
                Stream.of(settings)
                    .map("current_setting('%s')"::formatted)
                    .collect(Collectors.joining(", "))));
  }
}
