package dev.talma.store.internal.sql.tables;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.PostgresDialect;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// The table `talma_schema`: the classes under which the values of each actor type were stored.
public final class TypeSchemaRows {
  private static final String SCHEMAS =
      "select number, body from talma_schema where type = ? order by number";

  /// The rows that have values of a type. Each text begins with the name of its table.
  private static final List<String> VALUES =
      List.of(
          "talma_state where type = ? and body is not null",
          "talma_timer where type = ?",
          "talma_message where target_type = ?",
          "talma_reply where type = ?",
          "talma_event where type = ? and body is not null",
          "talma_row where type = ?",
          "talma_inbox where type = ?",
          "talma_failure where target_type = ?");

  private static final String FORGET_SCHEMAS = "delete from talma_schema where type = ?";
  private static final String ADD_SCHEMA =
      """
      insert into talma_schema (type, number, since, body)
      select r.type, r.number, r.since, r.body from $rows as r\
      """;

  private TypeSchemaRows() {}

  /// {@return the key for the classes of single values} The name of an actor type has no space.
  public static String keyOfValues(String type, String storedAs) {
    return type + " " + storedAs;
  }

  /// {@return the key for the classes of a stored map}
  public static String keyOfRows(ActorType<?> owner, String map) {
    return keyOfValues(owner.name(), "rows:" + map);
  }

  /// {@return the names of the stored maps that a type declares}
  public static Set<String> namesOfMaps(ActorType<?> type) {
    return type.rows().stream().map(it -> it.name()).collect(Collectors.toUnmodifiableSet());
  }

  /// The result of a comparison.
  ///
  /// @param translator knows the stored schemas
  /// @param problem why the present classes must not run; empty if they may run
  public record Comparison(JsonTranslator translator, Optional<String> problem) {
    /// {@return the translator} Throws an exception if the present classes must not run.
    public JsonTranslator accepted() {
      if (problem.isPresent()) {
        throw new UnreadableStateException(problem.get());
      }
      return translator;
    }
  }

  /// Compares the present schema of an actor type with the schemas under which values of the type
  /// were stored. Stores the present schema if it is new, and not refused.
  ///
  /// @param type the name of the actor type
  /// @param key the value of the column `type`: the name of the actor type, or a [#keyOfValues]
  public static Comparison compare(
      JdbcSession session, SqlDialect dialect, String type, String key, JsonTranslator translator)
      throws SQLException {
    session.read("$impatient", _ -> {});
    session.read("$lock", _ -> {});
    NavigableMap<Long, String> schemas = new TreeMap<>();
    session.read(SCHEMAS, row -> schemas.put(row.getLong(1), row.getString(2)), key);
    JsonTranslator informed = translator.withHistory(List.copyOf(schemas.values()));
    JsonTranslator.Refusal refusal = informed.refusal().orElse(null);
    if (refusal != null) {
      if (hasValues(session, type, _ -> true)) {
        // A PostgreSQL database has other tables, and is often that of production.
        String forFile =
            dialect instanceof PostgresDialect
                ? ""
                : ". If you do not need any value of this store, delete the database";
        return new Comparison(
            informed, Optional.of(problem(dialect.name(), key, schemas, refusal) + forFile));
      }
      session.write(FORGET_SCHEMAS, key);
      schemas.clear();
      informed = translator.withHistory(List.of());
    }
    if (!schemas.containsValue(translator.schema())) {
      ParameterTable rows =
          new ParameterTable("type text", "number bigint", "since timestamptz", "body json");
      long number = schemas.isEmpty() ? 1 : schemas.lastKey() + 1;
      rows.add(key, number, Instant.now(), translator.schema());
      session.write(ADD_SCHEMA, rows);
    }
    return new Comparison(informed, Optional.empty());
  }

  /// Whether the store has a value of a type. Only then does a refusal count.
  public static boolean hasValues(JdbcSession session, String type, Predicate<String> hasTable)
      throws SQLException {
    List<String> tests =
        VALUES.stream()
            .filter(rows -> hasTable.test(rows.substring(0, rows.indexOf(' '))))
            .map(rows -> "exists (select 1 from " + rows + ")")
            .toList();
    return session.finds(
        "select 1 where " + String.join(" or ", tests),
        Collections.nCopies(tests.size(), type).toArray());
  }

  /// {@return a refusal in words}
  public static String problem(
      String store,
      String key,
      NavigableMap<Long, String> schemas,
      JsonTranslator.Refusal refusal) {
    long row = List.copyOf(schemas.keySet()).get(refusal.schema());
    return """
    The store %s has values of the type %s that the current classes cannot read: %s. \
    If no such value is left, delete row %d of this type in talma_schema\
    """
        .formatted(store, key, refusal.reason(), row);
  }
}
