package dev.talma.store;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Collectors;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/// Connects a [JdbcStore] with PostgreSQL.
final class Postgres implements Database {
  /// How long to wait for an answer of the database. After this time without an answer, the
  /// connection counts as broken.
  private static final int PATIENCE_MS = 60_000;

  private static final int OLDEST = 12;

  private final DataSource source;
  private volatile String name = "PostgreSQL";

  Postgres(DataSource source) {
    this.source = source;
  }

  @Override
  public Connection connect() throws SQLException {
    Connection connection = source.getConnection();
    try {
      DatabaseMetaData about = connection.getMetaData();
      if (!about.getDatabaseProductName().equals("PostgreSQL")
          || about.getDatabaseMajorVersion() < OLDEST) {
        throw new IllegalStateException(
            "The store needs PostgreSQL %d or newer, but the data source leads to %s %s"
                .formatted(
                    OLDEST, about.getDatabaseProductName(), about.getDatabaseProductVersion()));
      }
      name = about.getURL().replaceFirst("\\?.*", ""); // the rest may contain the password
      connection.setNetworkTimeout(Runnable::run, PATIENCE_MS);
      connection.setAutoCommit(true);
      connection.setTransactionIsolation(Connection.TRANSACTION_READ_COMMITTED);
      try (Statement statement = connection.createStatement()) {
        // The server may be configured to confirm a commit before the data are on disk. A store
        // must not lose confirmed changes, so this statement changes the setting.
        statement.execute(
            """
            select set_config('synchronous_commit', 'on', false)
            where current_setting('synchronous_commit') = 'off'\
            """);
      }
      return connection;
    } catch (SQLException | RuntimeException e) {
      connection.close();
      throw e;
    }
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String word(String word) {
    return sqlOf(word);
  }

  /// See [#word].
  static String sqlOf(String word) {
    return switch (word) {
      case "name" -> "text collate \"C\"";
      case "json" -> "json";
      case "instant" -> "timestamptz";
      // the fill factor leaves room in each page for the next version of a row
      case "hot" -> " with (fillfactor = 80)";
      case "skip" -> "for update skip locked";
      case "lock" -> "select pg_advisory_xact_lock(hashtext('talma'))";
      // All calls lock the rows in the same order, which avoids almost all deadlocks (see
      // isDeadlock). The collation "C" makes that order the same in every database.
      case "order" -> "order by r.type collate \"C\", r.name collate \"C\"";
      case "epoch" -> "nextval('talma_epoch')";
      case "epochs" -> "create sequence if not exists talma_epoch";
      case "column" -> "column if not exists";
      // a waiting change of a table would block all other nodes
      case "impatient" -> "set local lock_timeout = '5s'";
      case "exists" -> "select 1 where to_regclass(?) is not null";
      default -> throw new IllegalArgumentException(word);
    };
  }

  @Override
  public String table(Rows rows) {
    String arrays =
        rows.columns.stream()
            .map(
                column ->
                    isText(column)
                        ? "?::text[]::" + column.type() + "[]"
                        : "?::" + column.type() + "[]")
            .collect(Collectors.joining(", "));
    String names = rows.columns.stream().map(Rows.Column::name).collect(Collectors.joining(", "));
    return "(select * from unnest(" + arrays + ") as a(" + names + "))";
  }

  /// {@return whether the values of a column are sent as text}
  private static boolean isText(Rows.Column column) {
    return switch (column.type()) {
      case "bigint", "boolean" -> false;
      default -> true;
    };
  }

  @Override
  public List<@Nullable Object[]> parameters(Connection connection, Rows rows) throws SQLException {
    @Nullable Object[] arrays = new Object[rows.columns.size()];
    for (int i = 0; i < arrays.length; i++) {
      int column = i;
      boolean text = isText(rows.columns.get(i));
      @Nullable Object[] values =
          rows.values.stream()
              .map(row -> row[column])
              .toArray(size -> text ? new String[size] : new Object[size]);
      arrays[i] = connection.createArrayOf(text ? "text" : rows.columns.get(i).type(), values);
    }
    return List.<@Nullable Object[]>of(arrays);
  }

  @Override
  public boolean writesGroupsAtOnce() {
    return true;
  }

  @Override
  public Object parameter(Instant instant) {
    return Texts.kept(instant).atOffset(ZoneOffset.UTC);
  }

  @Override
  public Instant instant(ResultSet row, int column) throws SQLException {
    return row.getObject(column, OffsetDateTime.class).toInstant();
  }

  @Override
  public boolean refusesRows(SQLException failure) {
    return switch (kind(failure)) {
      case "21", "22", "23", "54" -> true; // the rows violate a type, a constraint or a limit
      case "P0" -> true; // a trigger that somebody has added has raised an exception
      default -> false;
    };
  }

  /// Two transactions can still lock their rows in different orders, because PostgreSQL decides in
  /// which order an update visits its rows.
  @Override
  public boolean isDeadlock(SQLException failure) {
    return "40P01".equals(failure.getSQLState());
  }

  @Override
  public String advice(SQLException failure) {
    return switch (kind(failure)) {
      case "08" -> "Check that the database runs, and that this process can reach it";
      case "28" -> "Check the user and the password of the data source";
      case "3D" -> "Create the database, or correct its name in the data source";
      case "25" -> "Check that the data source leads to the primary server, which can write";
      case "42" ->
          "42501".equals(failure.getSQLState())
              ? "Check the rights of the user. If the user may not create or change tables, let their owner run the SQL of Stores.postgresSql()"
              : "A table of the store is missing or was altered: restore it as it was";
      case "53" -> "The server has too few resources: check its disk, memory and connections";
      case "55" -> "Another program locks a table or a row of the store: end its transaction";
      case "57" -> "The server was stopped or has cancelled the call";
      case "23", "P0" -> "Check the constraints and triggers that were added to the tables";
      default -> "Check the log of the server";
    };
  }

  /// {@return the first two characters of the SQL state, which name the kind of a failure}
  private static String kind(SQLException failure) {
    String state = failure.getSQLState();
    return state == null ? "" : state.substring(0, 2);
  }

  @Override
  public boolean isShared() {
    return true;
  }

  @Override
  public int lanes() {
    return 4;
  }

  @Override
  public void close() {}
}
