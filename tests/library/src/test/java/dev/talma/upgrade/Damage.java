package dev.talma.upgrade;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Base64;
import java.util.Set;
import javax.sql.DataSource;

/// Changes one stored fact in a copy of a fixture, to show that a check depends on that fact.
///
/// @param intact the string in the column that is replaced by `damaged`
/// @param rows an SQL condition that selects the rows
/// @param isEncoded whether the string is in the Base64 that ends a stored failure
record Damage(
    String table, String column, String intact, String damaged, String rows, boolean isEncoded) {
  private static final String BEFORE_BASE64 = "dev.talma.codec.Fields: ";

  static Damage in(String table, String column, String intact, String damaged) {
    return new Damage(table, column, intact, damaged, "1 = 1", false);
  }

  /// {@return a damage of the JSON of an exception that is the answer to a request}
  static Damage inException(String intact, String damaged) {
    String rows = "failure like '%" + BEFORE_BASE64 + "%'";
    return new Damage("talma_reply", "failure", intact, damaged, rows, true);
  }

  Damage where(String condition) {
    return new Damage(table, column, intact, damaged, rows + " and " + condition, isEncoded);
  }

  /// Fails if no row has the intact fact.
  void applyTo(DataSource source) throws SQLException {
    int changed = 0;
    if (isEncoded) {
      for (String failure : Shelves.select(source, column + " from " + table + " where " + rows)) {
        String base64 = failure.split(BEFORE_BASE64, 2)[1];
        String json = new String(Base64.getDecoder().decode(base64), UTF_8);
        byte[] other = json.replace(intact, damaged).getBytes(UTF_8);
        changed += replace(source, base64, Base64.getEncoder().encodeToString(other));
      }
    } else {
      changed = replace(source, intact, damaged);
    }
    assertNotEquals(0, changed, () -> "no row has the fact of " + this);
  }

  private int replace(DataSource source, String before, String after) throws SQLException {
    try (Connection connection = source.getConnection();
        Statement sql = connection.createStatement()) {
      String replaced = "replace(cast(%s as text), '%s', '%s')".formatted(column, before, after);
      return sql.executeUpdate(
          "update %s set %s = cast(%s as %s) where cast(%2$s as text) <> %3$s and %5$s"
              .formatted(table, column, replaced, typeOfColumn(connection), rows));
    }
  }

  private String typeOfColumn(Connection connection) throws SQLException {
    if (column.equals("number")) {
      return "bigint";
    }
    boolean isPostgres = connection.getMetaData().getDatabaseProductName().equals("PostgreSQL");
    return isPostgres && Set.of("body", "message").contains(column) ? "json" : "text";
  }
}
