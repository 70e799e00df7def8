package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.RowStore;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.StatementSink;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The table `talma_row`: the entries of stored maps. Keys are not escaped, so that the database
/// sorts them as [RowStore#ORDER] does.
public final class MapRows {
  private static final String PUT =
      """
      insert into talma_row (type, name, map, key, body) $values
      on conflict (type, name, map, key) do update set body = excluded.body\
      """;

  private static final String REMOVE =
      PostgresSession.BY_KEY + "delete from talma_row as t $matching";

  /// This is another text than [#REMOVE], because a session keeps one translation for each text.
  private static final String CLEAR = REMOVE + " /* whole maps */";

  private static final String GET =
      PostgresSession.BY_KEY
          + """
          select r.place, (select m.body from talma_row as m
            where m.type = r.type and m.name = r.name and m.map = r.map and m.key = r.key)
          from $rows as r\
          """;
  private static final String OF_ACTOR =
      "select map, key, body from talma_row where type = ? and name = ?";
  private static final String HAS_EXPIRED =
      "select 1 from talma_state where type = ? and name = ? and rows_expire and (body is null or expires <= ?)";

  private MapRows() {}

  /// Whether the tables have rows at all. A tool may look at tables of format 3 or earlier.
  public static boolean hasTable(JdbcSession session) throws SQLException {
    return session.finds("$exists", "talma_row");
  }

  static boolean puts(CommitWriter.Entry entry) {
    return entry.rows().stream().anyMatch(update -> !update.put().isEmpty());
  }

  /// {@return the rows that some changes put}
  private static ParameterTable put(List<CommitWriter.Entry> entries) {
    ParameterTable rows =
        new ParameterTable("type text", "name text", "map text", "key text", "body json");
    for (CommitWriter.Entry entry : entries) {
      ActorId actor = entry.change().actor();
      String name = ColumnText.write(actor.name());
      for (RowStore.Update update : entry.rows()) {
        update.put().forEach((key, json) -> rows.add(actor.type(), name, update.map(), key, json));
      }
    }
    return rows;
  }

  /// Writes the rows of changes.
  static void write(StatementSink sink, List<CommitWriter.Entry> all) throws SQLException {
    List<CommitWriter.Entry> entries = all.stream().filter(it -> !it.rows().isEmpty()).toList();
    ParameterTable cleared = new ParameterTable("type text", "name text", "map text");
    ParameterTable removed = new ParameterTable("type text", "name text", "map text", "key text");
    for (CommitWriter.Entry entry : entries) {
      ActorId actor = entry.change().actor();
      String name = ColumnText.write(actor.name());
      for (RowStore.Update update : entry.rows()) {
        if (update.clears()) {
          cleared.add(actor.type(), name, update.map());
        }
        update.removed().forEach(key -> removed.add(actor.type(), name, update.map(), key));
      }
    }
    sink.write(CLEAR, cleared);
    sink.write(REMOVE, removed);
    sink.write(PUT, put(entries));
    StoredMapMarkerColumns.unmark(sink, actors(entries.stream().filter(it -> !puts(it))));
  }

  static List<ActorId> actors(Stream<CommitWriter.Entry> entries) {
    return entries.map(entry -> entry.change().actor()).toList();
  }

  /// See [RowStore#get].
  public static List<Optional<String>> get(JdbcSession session, List<RowStore.Key> keys)
      throws SQLException {
    ParameterTable rows =
        new ParameterTable("type text", "name text", "map text", "key text", "place bigint");
    for (RowStore.Key each : keys) {
      ActorId actor = each.actor();
      rows.add(
          actor.type(),
          ColumnText.write(actor.name()),
          each.map(),
          each.key(),
          (long) rows.values.size());
    }
    @Nullable String[] found = new String[keys.size()];
    session.read(GET, rows, row -> found[row.getInt(1)] = row.getString(2));
    return Stream.of(found).map(Optional::ofNullable).toList();
  }

  /// See [RowStore#page].
  public static List<RowStore.Row> page(
      JdbcSession session, RowStore.Key first, Optional<String> end, int limit)
      throws SQLException {
    String range = " and map = ? and key >= ?" + (end.isPresent() ? " and key < ?" : "");
    return select(session, range + " order by key limit ?", first, end, limit);
  }

  /// See [dev.talma.durable.StoreAdmin#rows].
  public static List<RowStore.Row> pageForTool(JdbcSession session, RowStore.Key after, int limit)
      throws SQLException {
    ActorId actor = after.actor();
    if (!hasTable(session)
        || session.finds(
            HAS_EXPIRED, actor.type(), ColumnText.write(actor.name()), Instant.now())) {
      return List.of();
    }
    return select(
        session,
        " and (map, key) > (?, ?) order by map, key limit ?",
        after,
        Optional.empty(),
        limit);
  }

  private static List<RowStore.Row> select(
      JdbcSession session, String range, RowStore.Key from, Optional<String> end, int limit)
      throws SQLException {
    ActorId actor = from.actor();
    List<Object> parameters =
        new ArrayList<>(
            List.of(actor.type(), ColumnText.write(actor.name()), from.map(), from.key()));
    end.ifPresent(parameters::add);
    parameters.add(limit);
    List<RowStore.Row> rows = new ArrayList<>();
    session.read(
        OF_ACTOR + range,
        row -> rows.add(new RowStore.Row(row.getString(1), row.getString(2), row.getString(3))),
        parameters.toArray());
    return rows;
  }
}
