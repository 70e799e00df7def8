package dev.talma.store;

import dev.talma.codec.JsonTranslator;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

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
        or exists (select 1 from talma_failure where target_type = ?)\
      """;
  private static final String FORGET_SCHEMAS = "delete from talma_schema where type = ?";
  private static final String ADD_SCHEMA =
      """
      insert into talma_schema (type, number, since, body)
      select r.type, r.number, r.since, r.body from $rows as r\
      """;

  private Schemas() {}

  /// Compares the present schema of an actor type with each schema under which values of the type
  /// were stored. Stores the present schema if it is new.
  ///
  /// @return a sentence that says why some stored values cannot be read; empty if all values can be
  ///   read
  static Optional<String> compare(
      Session session, Database database, String type, JsonTranslator translator)
      throws SQLException {
    session.read("$lock", _ -> {});
    NavigableMap<Long, String> schemas = new TreeMap<>();
    session.read(SCHEMAS, row -> schemas.put(row.getLong(1), row.getString(2)), type);
    for (Map.Entry<Long, String> schema : schemas.entrySet()) {
      Optional<String> mismatch = translator.mismatch(schema.getValue());
      if (mismatch.isEmpty()) {
        continue;
      }
      AtomicBoolean hasValues = new AtomicBoolean();
      session.read(HAS_VALUES, _ -> hasValues.set(true), type, type, type, type, type);
      if (hasValues.get()) {
        return Optional.of(
            """
            The store %s has values of the type %s that the present classes cannot read: %s. \
            If you do not need any value of this store, delete the database. \
            If no such value is left, delete row %d of this type in talma_schema\
            """
                .formatted(database.name(), type, mismatch.get(), schema.getKey()));
      }
      session.write(FORGET_SCHEMAS, type);
      schemas.clear();
      break;
    }
    if (!schemas.containsValue(translator.schema())) {
      Rows rows = new Rows("type text", "number bigint", "since timestamptz", "body json");
      long number = schemas.isEmpty() ? 1 : schemas.lastKey() + 1;
      rows.add(type, number, Instant.now(), translator.schema());
      session.write(ADD_SCHEMA, rows);
    }
    return Optional.empty();
  }
}
