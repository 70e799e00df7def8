package dev.talma.store.internal.rehearsal;

import dev.talma.admin.ReservedNames;
import dev.talma.durable.ActorId;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.StoreException;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.MarkKind;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.tables.ActorReadQueries;
import dev.talma.store.internal.sql.tables.EndedRows;
import dev.talma.store.internal.sql.tables.JournalRows;
import dev.talma.store.internal.sql.tables.Migrations;
import dev.talma.store.internal.sql.tables.RecentWorkflowsQuery;
import dev.talma.store.internal.sql.tables.TypeSchemaRows;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;

/// Reads the values in the tables of any released version. Each page is a short transaction, which
/// has ended before the code of the program sees a row.
public final class StoredValueScanner {
  private static final int PAGE = 1_000;
  private static final int PAGE_OF_SAMPLE = 100;
  private static final int JOURNALS = 200;

  private static final String JOURNAL_SIZES =
      """
      select r.type, r.name, (select sum(length(cast(e.body as text)) + length(e.tag) + 100)
        from talma_entry as e where e.type = r.type and e.name = r.name)
      from $rows as r\
      """;

  /// One statement, so that the state and the journal fit together while the service runs.
  private static final String JOURNAL =
      """
      select e.number, e.tag, e.body, e.times, e.next, s.name,
        case when coalesce(e.number, 1) = 1 then s.body end
      from $rows as r join talma_state as s on s.type = r.type and s.name = r.name
      left join talma_entry as e on e.type = s.type and e.name = s.name
      order by e.number\
      """;

  /// A table with values of the program.
  public enum Table {
    STATE("states", "name", "body", "type, name, expires"),
    TIMER("reminders", "name, key", "message", "type, name, key"),
    MESSAGE("messages", "name, number", "message", "target_type, target_name, null"),
    INBOX("messages", "name, id", "message", "type, name, null"),
    // Work that is only failing still has its message or its timer.
    FAILURE(
        "parked items",
        "name, number, id",
        "case when status <> 'FAILING' then message end",
        "target_type, target_name, reminder"),
    REPLY(
        "replies", "name, request", "case when message is null then reply end", "type, name, kind"),
    EVENT("events", "name, number", "body", "type, name, null"),
    ROW("rows", "name, map, key", "body", "type, name, map");

    final String kind;
    private final String key;
    private final String value;
    private final String receiverAndNote;

    Table(String kind, String key, String value, String receiverAndNote) {
      this.kind = kind;
      this.key = key;
      this.value = value;
      this.receiverAndNote = receiverAndNote;
    }

    private String sql() {
      return "talma_" + name().toLowerCase(Locale.ROOT);
    }
  }

  /// A stored value.
  ///
  /// @param receiver the actor whose classes have to read the value
  /// @param note the key of a reminder, the kind of the request of a reply, or the map of a row
  /// @param example the receiver, as a report names it. For a row, the name also has the key, which no
  ///   log shows
  public record Item(
      ActorId owner, ActorId receiver, String text, Optional<String> note, ActorId example) {}

  /// An actor at one instant.
  record Journalled(ActorId actor, String state, List<JournalEntry> journal) {}

  private final Sessions sessions;
  private final SqlDialect dialect;
  private final Set<String> tables = new HashSet<>();
  private final String journalSql;
  private final Instant now = Instant.now();

  public StoredValueScanner(Sessions sessions, SqlDialect dialect, Set<String> types) {
    this.sessions = sessions;
    this.dialect = dialect;
    boolean _ =
        sessions.read("find its tables", session -> dialect.chooseTables(session, types, true));
    for (Table table : Table.values()) {
      if (sessions.read("find its tables", session -> session.finds("$exists", table.sql()))) {
        tables.add(table.sql());
      }
    }
    if (tables.isEmpty()) {
      throw new StoreException(
          "The database %s has no tables of Talma, so nothing was rehearsed. In PostgreSQL, name their schema in the URL, and grant the role usage on it"
              .formatted(dialect.name()));
    }
    int _ = Migrations.requireKnown(sessions, dialect);
    String sql =
        sessions.read("read its tables", Migrations::hasNextSteps)
            ? JOURNAL
            : JOURNAL.replace("e.next", "null");
    journalSql =
        sessions.read("read its tables", Migrations::hasEntryTimes)
            ? sql
            : sql.replace("e.times", "null");
  }

  /// A reader of one row.
  private interface Mapper<T> {
    T map(ResultSet row) throws SQLException;
  }

  private <T> List<T> list(String sql, List<?> parameters, Mapper<T> mapper) {
    return sessions.read(
        "be read for a rehearsal",
        session -> {
          List<T> found = new ArrayList<>();
          session.read(sql, row -> found.add(mapper.map(row)), parameters.toArray());
          return found;
        });
  }

  /// {@return a store with the schemas of the database}
  public SchemaCheckingStubStore schemas() {
    return sessions.read(
        "read its schemas",
        session -> {
          Map<String, NavigableMap<Long, String>> schemas = new HashMap<>();
          session.read(
              "select type, number, body from talma_schema",
              row ->
                  schemas
                      .computeIfAbsent(row.getString(1), _ -> new TreeMap<>())
                      .put(row.getLong(2), row.getString(3)));
          Set<String> withValues = new HashSet<>();
          for (String key : schemas.keySet()) {
            if (!key.contains(" ") && TypeSchemaRows.hasValues(session, key, tables::contains)) {
              withValues.add(key);
            }
          }
          return new SchemaCheckingStubStore(dialect.name(), schemas, withValues);
        });
  }

  /// {@return the positions of the projections that have run on the events of a type}
  Map<String, Long> readers(String type) {
    return tables.contains(Table.EVENT.sql())
        ? sessions.read("read its projections", session -> MarkKind.READER.all(session, type))
        : Map.of();
  }

  /// {@return how many events of a type come after a position}
  long eventsAfter(String type, long position) {
    String sql =
        """
        select sum(case when last - size < ? then last - ? else size end) from talma_batch
        where type = ? and (last is null or last > ?)\
        """;
    return list(sql, List.of(position, position, type, position), row -> row.getLong(1)).getFirst();
  }

  /// Gives a reader the name of each actor that has ended longer ago than a time.
  void endedLongerAgo(String type, Duration time, Consumer<String> names) {
    if (time.compareTo(Duration.between(Instant.EPOCH, now)) < 0) {
      boolean _ =
          sessions.read(
              "read its ended workflows",
              session -> {
                EndedRows.list(session, type, now.minus(time), names);
                return true;
              });
    }
  }

  /// Gives a reader the name of each open workflow of a type. That needs none of its classes.
  void openWorkflows(String type, Consumer<String> names) {
    // The column `label` and the table of journals came with the same migration.
    if (!sessions.read("find its tables", session -> session.finds("$exists", "talma_entry"))) {
      return;
    }
    String sql =
        "select name from talma_state where type = ? and label = ? and name > ? order by name limit "
            + PAGE;
    for (String label : RecentWorkflowsQuery.OPEN_LABELS) {
      List<String> page = List.of("");
      while (!page.isEmpty()) {
        page = list(sql, List.of(type, label, page.getLast()), row -> row.getString(1));
        page.forEach(name -> names.accept(ColumnText.read(name)));
      }
    }
  }

  /// {@return the types of programs that own rows of a table}
  public List<String> types(Table table) {
    List<String> types = new ArrayList<>();
    String next = "select type from " + table.sql() + " where type > ? order by type limit 1";
    boolean hasMore = tables.contains(table.sql());
    while (hasMore) {
      hasMore =
          types.addAll(
              list(next, List.of(types.isEmpty() ? "" : types.getLast()), row -> row.getString(1)));
    }
    types.removeIf(ReservedNames::contains);
    return types;
  }

  /// Reads the values that a type owns in a table.
  ///
  /// @param share below 1, rows are skipped after each page
  public void scan(Table table, String type, double share, Consumer<List<Item>> pages) {
    record Found(List<Object> key, Optional<Item> item) {}
    // The column `kind` and the table of failures came with the same migration.
    String more =
        tables.contains(Table.FAILURE.sql())
            ? table.receiverAndNote
            : table.receiverAndNote.replace("kind", "null");
    int width = table.key.split(",", -1).length;
    int most = share < 1 ? PAGE_OF_SAMPLE : PAGE;
    int limit = PAGE_OF_SAMPLE;
    List<Object> after = List.of();
    while (true) {
      int count =
          ActorReadQueries.fitting(
              list(
                  select("length(cast(" + table.value + " as text))", table, after),
                  parameters(type, after, limit, 0),
                  row -> row.getLong(1)));
      List<Found> page =
          list(
              select(table.value + ", " + more + ", " + table.key, table, after),
              parameters(type, after, count, 0),
              row -> new Found(key(row, 5, width), item(table, type, row)));
      if (page.isEmpty()) {
        return;
      }
      pages.accept(page.stream().flatMap(it -> it.item().stream()).toList());
      after = page.getLast().key();
      limit = Math.min(most, 2 * count);
      long skipped = Math.round(page.size() * (1 / share - 1));
      if (skipped > 0) {
        List<List<Object>> last =
            list(
                select(table.key, table, after),
                parameters(type, after, 1, skipped - 1),
                row -> key(row, 1, width));
        if (last.isEmpty()) {
          return;
        }
        after = last.getFirst();
      }
    }
  }

  private static String select(String columns, Table table, List<Object> after) {
    String later =
        after.isEmpty()
            ? ""
            : " and (%s) > (%s)".formatted(table.key, table.key.replaceAll("\\w+", "?"));
    return "select %s from %s as t where type = ?%s order by %s limit ? offset ?"
        .formatted(columns, table.sql(), later, table.key.replaceAll("\\w+", "t.$0"));
  }

  private static List<Object> parameters(String type, List<Object> after, long limit, long offset) {
    List<Object> all = new ArrayList<>(after);
    all.addFirst(type);
    Collections.addAll(all, limit, offset);
    return all;
  }

  private static List<Object> key(ResultSet row, int first, int width) throws SQLException {
    List<Object> key = new ArrayList<>(width);
    for (int i = 0; i < width; i++) {
      key.add(row.getObject(first + i));
    }
    return key;
  }

  private Optional<Item> item(Table table, String type, ResultSet row) throws SQLException {
    String text = row.getString(1);
    Optional<String> note = Optional.ofNullable(row.getString(4)).map(ColumnText::read);
    if (text == null
        || (table == Table.STATE && note.isPresent() && !dialect.instant(row, 4).isAfter(now))) {
      return Optional.empty(); // deleted or expired
    }
    var receiver = new ActorId(row.getString(2), ColumnText.read(row.getString(3)));
    return Optional.of(
        new Item(
            new ActorId(type, ColumnText.read(row.getString(5))),
            receiver,
            text,
            note,
            table == Table.ROW
                ? new ActorId(
                    type, receiver.name() + " [" + ColumnText.read(row.getString(7)) + "]")
                : receiver));
  }

  /// Reads the journals of actors of one type, and their states again.
  void journals(List<Item> states, Consumer<Journalled> each) {
    for (int done = 0; done < states.size(); ) {
      List<Item> next = states.subList(done, Math.min(states.size(), done + JOURNALS));
      List<Journalled> page =
          sessions.read("be read for a rehearsal", session -> firstJournals(session, next));
      page.stream().filter(it -> !it.state().isEmpty()).forEach(each);
      done += page.size();
    }
  }

  /// {@return a page of the actors} An actor that was deleted meanwhile has an empty text as its
  /// state.
  private List<Journalled> firstJournals(JdbcSession session, List<Item> items)
      throws SQLException {
    List<ActorId> actors = items.stream().map(Item::owner).toList();
    Map<ActorId, Long> sizes = new HashMap<>();
    session.read(
        JOURNAL_SIZES,
        ActorReadQueries.names(actors),
        row -> sizes.put(ActorReadQueries.actor(row), row.getLong(3)));
    int count =
        ActorReadQueries.fitting(actors.stream().map(it -> sizes.getOrDefault(it, 0L)).toList());
    Map<String, String> states = new HashMap<>();
    Map<String, List<JournalEntry>> journals = new HashMap<>();
    session.read(
        journalSql,
        ActorReadQueries.names(actors.subList(0, count)),
        row -> {
          String name = ColumnText.read(row.getString(6));
          Optional.ofNullable(row.getString(7)).ifPresent(state -> states.put(name, state));
          if (row.getLong(1) > 0) {
            journals
                .computeIfAbsent(name, _ -> new ArrayList<>())
                .add(new JournalEntry(row.getLong(1), JournalRows.tagOf(row), row.getString(3)));
          }
        });
    List<Journalled> page = new ArrayList<>();
    for (Item item : items.subList(0, count)) {
      List<JournalEntry> journal = journals.getOrDefault(item.owner().name(), List.of());
      // A damaged journal without its first entry brings no state.
      String state = states.getOrDefault(item.owner().name(), journal.isEmpty() ? "" : item.text());
      page.add(new Journalled(item.owner(), state, journal));
    }
    return page;
  }
}
