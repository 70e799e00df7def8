package dev.talma.store.internal.sql.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/// The kinds of rows in the table `talma_mark`. Each row has one number.
public enum MarkKind {
  /// A random number, by which a connection of the program shows that it leads to these tables.
  STORE,
  /// An index that was filled.
  INDEX,
  /// The highest position of a type's events.
  HEAD,
  /// The position of a projection, as it has last reported it.
  READER,
  /// A further number of a projection. The column `type` also has the name of the projection.
  NOTE,
  /// The position and the stamp of the last batch that the retention has deleted.
  DELETED,
  /// A system has had the type in `withTypes`, so only such systems change its SQL calls, and other
  /// systems may store work for it.
  CALLS,
  /// The cluster that runs a type. The column `name` has the name of the cluster.
  CLUSTER,
  /// How often an actor was erased. The column `name` has the hash of its type and name.
  ERASED,
  /// See [dev.talma.durable.CrashMarks].
  CRASH;

  private final String kind = name().toLowerCase(Locale.ROOT);

  public Optional<Long> read(JdbcSession session, String type, String name) throws SQLException {
    return first(
        session,
        "select value from talma_mark where kind = ? and type = ? and name = ?",
        kind,
        type,
        name);
  }

  /// {@return the numbers of a type, by their names}
  public Map<String, Long> all(JdbcSession session, String type) throws SQLException {
    Map<String, Long> all = new HashMap<>();
    session.read(
        "select name, value from talma_mark where kind = ? and type = ?",
        row -> all.put(row.getString(1), row.getLong(2)),
        kind,
        type);
    return all;
  }

  /// Locks the row of a type until the end of the transaction. {@return its number; 0 for a new
  /// row}
  public long lock(JdbcSession session, String type) throws SQLException {
    String sql =
        """
        insert into talma_mark values (?, ?, '', 0)
        on conflict (kind, type, name) do update set value = talma_mark.value returning value\
        """;
    return first(session, sql, kind, type).orElseThrow();
  }

  /// {@return the number of written rows}
  public int write(JdbcSession session, String type, String name, long value) throws SQLException {
    String sql =
        "insert into talma_mark values (?, ?, ?, ?) on conflict (kind, type, name) do update set value = excluded.value";
    return session.write(sql, kind, type, name, value);
  }

  /// Gives a type its row, unless it has one. {@return true}
  public boolean writeIfAbsent(JdbcSession session, String type) throws SQLException {
    return read(session, type, "").isPresent() || write(session, type, "", 1) > 0;
  }

  /// {@return the number of deleted rows}
  public int delete(JdbcSession session, String type, String name) throws SQLException {
    return session.write(
        "delete from talma_mark where kind = ? and type = ? and name = ?", kind, type, name);
  }

  private static Optional<Long> first(JdbcSession session, String sql, Object... parameters)
      throws SQLException {
    List<Long> values = new ArrayList<>();
    session.read(sql, row -> values.add(row.getLong(1)), parameters);
    return values.stream().findFirst();
  }
}
