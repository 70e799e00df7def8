package dev.talma.workflow.internal.tx;

import dev.talma.durable.OwnTransaction;
import dev.talma.jdbc.DatabaseCalls;
import dev.talma.jdbc.TransactionRunner;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.TreeMap;
import javax.sql.DataSource;

/// The statements with which the [StepRowSweep] reads and changes one table `talma_step`. Each is a
/// transaction of its own, and keeps its connection no longer.
///
/// @param calls once they are closed, no statement begins
record StepTable(DataSource source, DatabaseCalls calls) {
  static final int PAGE = 1_000;
  private static final int LONGEST_SECONDS = 10;

  /// With `select *`, a prepared statement of PostgreSQL would fail when the column is added.
  private static final String LOOK_IN_POSTGRES =
      """
      select result, id, (select relnamespace::regnamespace::text from pg_class where oid = 'talma_step'::regclass),
        exists (select from pg_attribute where attrelid = 'talma_step'::regclass and attname = 'workflow')
      from (select 1) as one left join talma_step on id = ?\
      """;

  /// What one statement shows of a table and of one key.
  ///
  /// @param place names the database and the schema, without a password
  /// @param hasOwners whether the table has the column `workflow`, which a table of format 4 can
  ///   lack
  record Look(String place, boolean hasOwners, boolean hasRow, Optional<String> result) {}

  static Look look(Connection connection, String key) throws SQLException {
    boolean isPostgres = isPostgres(connection);
    String url = String.valueOf(connection.getMetaData().getURL()).split("[?;]", 2)[0];
    String database = url.substring(url.lastIndexOf('@') + 1);
    try (PreparedStatement select =
        connection.prepareStatement(
            isPostgres ? LOOK_IN_POSTGRES : "select * from talma_step where id = ?")) {
      select.setString(1, key);
      try (ResultSet row = select.executeQuery()) {
        if (isPostgres && row.next()) {
          return new Look(
              database + " " + row.getString(3),
              row.getBoolean(4),
              row.getString(2) != null,
              Optional.ofNullable(row.getString(1)));
        }
        ResultSetMetaData columns = row.getMetaData();
        boolean hasOwners = false;
        for (int i = 1; i <= columns.getColumnCount(); i++) {
          hasOwners |= columns.getColumnName(i).equalsIgnoreCase("workflow");
        }
        String place = database + " " + columns.getCatalogName(1) + " " + columns.getSchemaName(1);
        boolean hasRow = row.next();
        return new Look(
            place.strip(),
            hasOwners,
            hasRow,
            hasRow ? Optional.ofNullable(row.getString("result")) : Optional.empty());
      }
    }
  }

  private static boolean isPostgres(Connection connection) throws SQLException {
    return connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
  }

  Look look() throws Exception {
    return run(connection -> look(connection, ""));
  }

  /// The steps wait behind this change, so it waits for its lock only briefly.
  void addOwners() throws Exception {
    boolean _ =
        run(connection -> {
          try (Statement statement = connection.createStatement()) {
            statement.setQueryTimeout(1);
            return statement.execute("alter table talma_step add column workflow text");
          }
        });
  }

  /// {@return the owners of a page of rows, by their keys; the empty text for a row without one}
  SequencedMap<String, String> page(String after) throws Exception {
    return run(connection -> {
      try (PreparedStatement select =
          connection.prepareStatement(
              "select id, workflow from talma_step where id > ? order by id limit " + PAGE)) {
        select.setQueryTimeout(LONGEST_SECONDS);
        select.setString(1, after);
        SequencedMap<String, String> page = new LinkedHashMap<>();
        try (ResultSet row = select.executeQuery()) {
          while (row.next()) {
            page.put(row.getString(1), Objects.requireNonNullElse(row.getString(2), ""));
          }
        }
        return page;
      }
    });
  }

  void label(Map<String, String> owners) throws Exception {
    write("update talma_step set workflow = ? where id = ?", owners);
  }

  void delete(Map<String, String> owners) throws Exception {
    write("delete from talma_step where workflow = ? and id = ?", owners);
  }

  /// Sorts the keys, so that two nodes lock the rows in the same order.
  private void write(String sql, Map<String, String> owners) throws Exception {
    if (owners.isEmpty()) {
      return;
    }
    requireOpen();
    int[] _ =
        TransactionRunner.run(
            source,
            connection -> {
              requireOpen();
              try (PreparedStatement statement = connection.prepareStatement(sql)) {
                statement.setQueryTimeout(LONGEST_SECONDS);
                for (Map.Entry<String, String> each : new TreeMap<>(owners).entrySet()) {
                  statement.setString(1, each.getValue());
                  statement.setString(2, each.getKey());
                  statement.addBatch();
                }
                return statement.executeBatch();
              }
            });
  }

  /// Called before and after the wait for a connection, which can outlast the shutdown.
  private void requireOpen() {
    if (calls.isClosed()) {
      throw new IllegalStateException("The system has shut down");
    }
  }

  private <T> T run(OwnTransaction.Work<T> work) throws Exception {
    requireOpen();
    try (Connection connection = source.getConnection()) {
      requireOpen();
      boolean hadAutoCommit = connection.getAutoCommit();
      connection.setAutoCommit(true);
      try {
        return work.run(connection);
      } finally {
        connection.setAutoCommit(hadAutoCommit);
      }
    }
  }
}
