package dev.talma.store.internal.sql.postgres;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/// Replaces the placeholders of a statement whose parameters are tables.
///
/// *Threading*: any thread.
final class TableParameterExpander {
  /// The setting in which a [GroupCommit] names the accepted changes, until its transaction ends.
  static final String CHANGED = "talma.changed";

  /// The value of that setting if all changes are accepted, as an SQL literal. This is the usual case,
  /// and saves the server from writing and parsing a list of actors.
  static final String ALL = "'all'";

  /// Which rows of its table a statement gets to see.
  enum Guard {
    NONE,
    /// Those of the actors in the table `changed` of the same statement.
    WITH_FENCE,
    /// Those of the actors in the setting [#CHANGED].
    AFTER_FENCE
  }

  /// @param isScalar whether there is one actor, and each table has one row of plain parameters.
  ///   PostgreSQL then has nothing to unpack, sort or join, which is a quarter of its work for a row
  record Form(String sql, boolean isScalar, Guard guard) {}

  private final PostgresDialect postgres;
  private final Map<Form, String> known = new ConcurrentHashMap<>();

  TableParameterExpander(PostgresDialect postgres) {
    this.postgres = postgres;
  }

  /// {@return the SQL for the server} One text must always come with the same columns.
  ///
  /// @param tables one for each placeholder of a table, in their order
  String of(Form form, List<ParameterTable> tables) {
    return known.computeIfAbsent(
        form,
        _ -> {
          Iterator<ParameterTable> next = tables.iterator();
          return JdbcSession.translated(word -> word(word, form, next), form.sql);
        });
  }

  private String word(String word, Form form, Iterator<ParameterTable> tables) {
    return switch (word) {
      case "rows", "values" -> table(form, tables.next());
      case "keys" -> {
        ParameterTable rows = tables.next();
        yield PostgresDialect.keys(rows, table(form, rows));
      }
      case "matching" -> {
        ParameterTable rows = tables.next();
        yield PostgresDialect.matching(rows, table(form, rows));
      }
      case "order" -> form.isScalar ? "" : postgres.word(word);
      case "type" -> form.isScalar ? "r.type" : postgres.word(word);
      case "isChanged" -> form.isScalar ? "exists (select from changed)" : postgres.word(word);
      default -> postgres.word(word);
    };
  }

  private String table(Form form, ParameterTable rows) {
    if (form.guard == Guard.NONE) {
      return form.isScalar ? row(rows) : postgres.table(rows);
    }
    ParameterTable all = rows.withOwners();
    return "(select %s from %s as r where %s)"
        .formatted(
            PostgresDialect.names(rows),
            form.isScalar ? row(all) : postgres.table(all),
            isAccepted(form, rows.hasOwners() ? "r.owner_type, r.owner_name" : "r.type, r.name"));
  }

  /// With "is true", the server hashes the names, instead of comparing each pair.
  private static String isAccepted(Form form, String actor) {
    String setting = "current_setting('" + CHANGED + "')";
    String isIn = "((" + actor + ") in (select type, name from %s)) is true";
    if (form.guard == Guard.WITH_FENCE) {
      return form.isScalar ? "exists (select from changed)" : isIn.formatted("changed");
    }
    String areAll = setting + " = " + ALL;
    String listed =
        "json_to_recordset(nullif(%s, %s)::json) as c(type text, name text)"
            .formatted(setting, ALL);
    return form.isScalar ? areAll : "(select %s) or %s".formatted(areAll, isIn.formatted(listed));
  }

  private static String row(ParameterTable table) {
    return table.columns.stream()
        .map(column -> "?::text::" + column.type() + " as " + column.name())
        .collect(Collectors.joining(", ", "(select ", ")"));
  }
}
