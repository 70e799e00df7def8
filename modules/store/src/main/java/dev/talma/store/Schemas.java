package dev.talma.store;

import dev.talma.codec.JsonTranslator;
import java.sql.SQLException;
import java.time.Instant;
import java.util.List;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/// The table `talma_schema`: the classes under which the values of each actor type were stored.
final class Schemas {
  private static final String SCHEMAS =
      "select number, body from talma_schema where type = ? order by number";
  private static final String HAS_VALUES =
      """
      select 1
      where exists (select 1 from talma_state where type = ? and body is not null)
        or exists (select 1 from talma_timer where type = ?)
        or exists (select 1 from talma_message where target_type = ?)
        or exists (select 1 from talma_reply where type = ?)
        or exists (select 1 from talma_event where type = ? and body is not null)
        or exists (select 1 from talma_inbox where type = ?)
        or exists (select 1 from talma_failure where target_type = ?)\
      """;
  private static final String FORGET_SCHEMAS = "delete from talma_schema where type = ?";
  private static final String ADD_SCHEMA =
      """
      insert into talma_schema (type, number, since, body)
      select r.type, r.number, r.since, r.body from $rows as r\
      """;

  private Schemas() {}

  /// {@return the key for the classes of single values} The name of an actor type has no space.
  static String keyOfValues(String type, String storedAs) {
    return type + " " + storedAs;
  }

  /// The result of a comparison.
  ///
  /// @param translator knows the stored schemas
  /// @param problem why the present classes must not run; empty if they may run
  record Comparison(JsonTranslator translator, Optional<String> problem) {}

  /// Compares the present schema of an actor type with the schemas under which values of the type
  /// were stored. Stores the present schema if it is new, and not refused.
  ///
  /// @param type the name of the actor type
  /// @param key the value of the column `type`: the name of the actor type, or a [#keyOfValues]
  static Comparison compare(
      Session session, Database database, String type, String key, JsonTranslator translator)
      throws SQLException {
    session.read("$impatient", _ -> {});
    session.read("$lock", _ -> {});
    NavigableMap<Long, String> schemas = new TreeMap<>();
    session.read(SCHEMAS, row -> schemas.put(row.getLong(1), row.getString(2)), key);
    JsonTranslator informed = translator.withHistory(List.copyOf(schemas.values()));
    JsonTranslator.Refusal refusal = informed.refusal().orElse(null);
    if (refusal != null) {
      if (session.finds(HAS_VALUES, type, type, type, type, type, type, type)) {
        long row = List.copyOf(schemas.keySet()).get(refusal.schema());
        String problem =
            """
            The store %s has values of the type %s that the present classes cannot read: %s. \
            If you do not need any value of this store, delete the database. \
            If no such value is left, delete row %d of this type in talma_schema\
            """
                .formatted(database.name(), key, refusal.reason(), row);
        return new Comparison(informed, Optional.of(problem));
      }
      session.write(FORGET_SCHEMAS, key);
      schemas.clear();
      informed = translator.withHistory(List.of());
    }
    if (!schemas.containsValue(translator.schema())) {
      Rows rows = new Rows("type text", "number bigint", "since timestamptz", "body json");
      long number = schemas.isEmpty() ? 1 : schemas.lastKey() + 1;
      rows.add(key, number, Instant.now(), translator.schema());
      session.write(ADD_SCHEMA, rows);
    }
    return new Comparison(informed, Optional.empty());
  }
}
