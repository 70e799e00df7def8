package dev.talma.store.internal.sql.jdbc;

import java.sql.SQLException;

/// Takes the statements that write the parts of changes. A [JdbcSession] runs each of them at
/// once, and a `GroupCommit` collects them for one round trip. So the caller cannot use their
/// results.
public interface StatementSink {
  /// Writes rows, after all earlier statements on the same table. Does nothing without rows.
  /// Call this method without rows, too: the [common shape][dev.talma.store.internal.sql.postgres.CommitShapes] needs the order of all statements.
  ///
  /// @param sql names the table that it changes before any other table
  void write(String sql, ParameterTable rows) throws SQLException;
}
