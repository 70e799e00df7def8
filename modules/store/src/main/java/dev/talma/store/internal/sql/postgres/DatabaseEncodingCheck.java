package dev.talma.store.internal.sql.postgres;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import org.slf4j.LoggerFactory;

/// Warns once if a PostgreSQL database cannot store each character.
///
/// *Threading*: any thread.
final class DatabaseEncodingCheck {
  /// `SQL_ASCII` keeps the bytes of UTF-8 as they come.
  private static final Set<String> COMPLETE = Set.of("UTF8", "SQL_ASCII");

  private boolean isChecked;

  /// @param database names the database in the log
  synchronized void check(Connection connection, String database) throws SQLException {
    if (isChecked) {
      return;
    }
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery("select current_setting('server_encoding')")) {
      row.next();
      String encoding = row.getString(1);
      isChecked = true;
      if (!COMPLETE.contains(encoding)) {
        LoggerFactory.getLogger("dev.talma")
            .warn(
                "The database {} has the encoding {}, which cannot store all text. It rejects each commit with another character, also in the message of an exception. Use a database with the encoding UTF8",
                database,
                encoding);
      }
    }
  }
}
