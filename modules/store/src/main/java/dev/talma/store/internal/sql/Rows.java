package dev.talma.store.internal.sql;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/// The parameters of a statement: a small table. The statement refers to this table as `$rows`.
final class Rows {
  /// A column.
  ///
  /// @param name the name of the column
  /// @param type the type of the column in PostgreSQL: `text`, `json`, `bigint`, `boolean` or
  ///   `timestamptz`
  record Column(String name, String type) {}

  final List<Column> columns = new ArrayList<>();
  final List<@Nullable Object[]> values = new ArrayList<>();

  /// The last instant in each column. Many rows of a group have the same instants.
  private final @Nullable Instant[] instants;

  /// @param columns for each column, its name and its type, such as `name text`
  Rows(String... columns) {
    instants = new Instant[columns.length];
    for (String column : columns) {
      String[] parts = column.split(" ");
      this.columns.add(new Column(parts[0], parts[1]));
    }
  }

  /// Adds a row. Converts each instant to text.
  void add(@Nullable Object... row) {
    for (int i = 0; i < row.length; i++) {
      if (row[i] instanceof Instant at) {
        boolean isSame = at.equals(instants[i]) && values.getLast()[i] != null;
        row[i] = isSame ? values.getLast()[i] : Texts.write(at);
        instants[i] = at;
      }
    }
    values.add(row);
  }
}
