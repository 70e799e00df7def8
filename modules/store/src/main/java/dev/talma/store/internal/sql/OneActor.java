package dev.talma.store.internal.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Gives a statement for a group the form for a single actor: plain parameters instead of arrays.
/// PostgreSQL then has nothing to unpack, sort or join, which is a quarter of its work for one row.
final class OneActor {
  private static final Map<String, String> FORMS = new ConcurrentHashMap<>();

  private OneActor() {}

  /// As [Session#read(String, List, Session.RowReader)], in that form if there is one actor, and each table has one row.
  ///
  /// @param actors how many actors the tables name together
  static void read(
      Session session, int actors, String sql, List<Rows> tables, Session.RowReader reader)
      throws SQLException {
    List<Object> parameters = new ArrayList<>();
    for (Rows table : tables) {
      if (actors != 1 || table.values.size() != 1) {
        session.read(sql, tables, reader);
        return;
      }
      for (Object value : table.values.getFirst()) {
        parameters.add(value == null ? Session.NO_TEXT : value.toString());
      }
    }
    session.read(
        FORMS.computeIfAbsent(sql, _ -> form(sql, tables.iterator())),
        reader,
        parameters.toArray());
  }

  private static String form(String sql, Iterator<Rows> tables) {
    return Session.WORD
        .matcher(sql)
        .replaceAll(
            word ->
                switch (word.group(1)) {
                  case "rows" -> row(tables.next());
                  case "order" -> "";
                  case "type" -> "r.type";
                  case "isChanged" -> "exists (select from changed)";
                  default -> "$0";
                });
  }

  private static String row(Rows table) {
    return table.columns.stream()
        .map(column -> "?::text::" + column.type() + " as " + column.name())
        .collect(Collectors.joining(", ", "(select ", ")"));
  }
}
