package dev.talma.store.internal.sql.postgres;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Chooses the schema of a store's tables in PostgreSQL. That is the first schema of the search
/// path, unless the tables in a later one already hold a type of the system.
///
/// *Threading*: `TableProvisioner` lets one thread at a time choose.
final class SearchPath {
  private static final String SCHEMAS =
      """
      select quote_ident(s.name), quote_literal(quote_ident(s.name)),
        coalesce(has_table_privilege(to_regclass(quote_ident(s.name) || '.talma_schema'), 'select'), false),
        has_schema_privilege(s.name, 'create'),
        to_regclass(quote_ident(s.name) || '.talma_migration') is not null
      from unnest(current_schemas(false)::text[]) with ordinality as s(name, place) order by s.place\
      """;

  /// @param name the name as SQL needs it
  /// @param literal that name as a text in SQL
  private record Schema(
      String name, String literal, boolean hasTables, boolean mayCreate, boolean isMigrated) {}

  private volatile Optional<String> chosen = Optional.empty();
  private Optional<Schema> own = Optional.empty();
  private List<Schema> others = List.of();

  /// {@return the chosen schema as an SQL literal; empty for the first schema of the path}
  Optional<String> chosen() {
    return chosen;
  }

  /// See `SqlDialect.chooseTables`.
  boolean choose(JdbcSession session, Set<String> types, boolean mustChoose) throws SQLException {
    List<Schema> path = new ArrayList<>();
    session.read(
        SCHEMAS,
        row ->
            path.add(
                new Schema(
                    row.getString(1),
                    row.getString(2),
                    row.getBoolean(3),
                    row.getBoolean(4),
                    row.getBoolean(5))));
    if (path.stream().skip(1).noneMatch(Schema::hasTables)) {
      return true;
    }
    List<Schema> withTables = path.stream().filter(Schema::hasTables).toList();
    Optional<Schema> holder = firstHolder(session, withTables, types);
    if (holder.isEmpty() && !mustChoose) {
      return false;
    }
    Schema first = path.getFirst();
    // Format 1 has used the first tables in sight, and may have stored types that come later.
    Schema visible = withTables.getFirst();
    Schema choice = holder.orElse(first.mayCreate && visible.isMigrated ? first : visible);
    own = Optional.of(choice);
    others = withTables.stream().filter(each -> !each.equals(choice)).toList();
    chosen = own.filter(each -> !each.equals(first)).map(Schema::literal);
    return true;
  }

  private static Optional<Schema> firstHolder(
      JdbcSession session, List<Schema> schemas, Set<String> types) throws SQLException {
    for (Schema schema : schemas) {
      for (String type : types) {
        if (holds(session, schema, type)) {
          return Optional.of(schema);
        }
      }
    }
    return Optional.empty();
  }

  /// See `SqlDialect.otherHolders`.
  List<String> otherHolders(JdbcSession session, String type) throws SQLException {
    List<String> holders = new ArrayList<>();
    if (own.isPresent() && !holds(session, own.get(), type)) {
      for (Schema other : others) {
        if (holds(session, other, type)) {
          holders.add(other.name);
        }
      }
    }
    return holders;
  }

  private static boolean holds(JdbcSession session, Schema schema, String type)
      throws SQLException {
    String sql =
        """
        select 1 where exists (select 1 from %1$s.talma_schema where type = ?)
          or exists (select 1 from %1$s.talma_state where type = ?)\
        """
            .formatted(schema.name);
    boolean[] holds = {false};
    int _ = session.run(sql, new Object[] {type, type}, _ -> holds[0] = true);
    return holds[0];
  }
}
