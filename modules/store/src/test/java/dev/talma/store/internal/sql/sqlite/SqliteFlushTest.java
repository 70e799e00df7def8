package dev.talma.store.internal.sql.sqlite;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SqliteFlushTest {
  @Test
  void sharedFileWaitsForTheDiskUnlessThatIsSwitchedOff(@TempDir Path place) throws SQLException {
    Path shared = place.resolve("shared.db");
    List<Integer> modes = new ArrayList<>();
    for (SqliteDialect each :
        List.of(new SqliteDialect(shared, true, true), new SqliteDialect(shared, true, false))) {
      try (Connection connection = each.connect().connection;
          Statement statement = connection.createStatement();
          ResultSet row = statement.executeQuery("pragma synchronous")) {
        modes.add(row.getInt(1));
      }
    }
    assertEquals(List.of(2, 1), modes); // FULL and NORMAL
  }
}
