package dev.talma.jdbc;

import java.sql.SQLException;
import java.sql.SQLWarning;
import java.sql.Statement;
import java.util.Optional;

/// If an operator cancels a commit that waits for a synchronous standby, PostgreSQL reports a
/// success, and only adds a warning.
public final class CommitWarnings {
  /// An SQL expression that lets the warning of a transaction reach the client.
  public static final String SHOW =
      "case current_setting('client_min_messages') when 'error' then set_config('client_min_messages', 'warning', true) else '' end";

  private CommitWarnings() {}

  /// {@return a warning that may say that no standby has the commit} The text depends on the
  /// language of the server, so the result can also be the warning of a trigger.
  ///
  /// @param statement has run the commit
  /// @throws SQLException if the statement is closed
  public static Optional<SQLWarning> of(Statement statement) throws SQLException {
    for (SQLWarning each = statement.getWarnings(); each != null; each = each.getNextWarning()) {
      if ("01000".equals(each.getSQLState())) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }
}
