package dev.talma.store.internal.sql.tables;

import dev.talma.Selection;
import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.IndexStore;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.Marks;
import dev.talma.store.internal.sql.jdbc.Session;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.SQLException;
import java.time.Period;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/// Finds workflows in the rows of [InputIndexRows]. Each query follows one index, and checks all other
/// conditions in subqueries with a value, which are never planned as a join.
///
/// @param filling empty for a tool
public record KeyedWorkflows(
    Sessions sessions, BooleanSupplier hasTables, Optional<IndexStore> filling)
    implements InputIndexes {
  /// With so few workflows in the selected phases, a query reads these, and not all with the key.
  /// So the three stuck orders of a tenant are found without reading its million finished orders.
  private static final int FEW = 200;

  private static final String START =
      "(select $startText from talma_entry as e where e.type = c.type and e.name = c.name and e.number = 1)";

  private static final String CONTENTS =
      """
      select e.name, e.tag, e.body, e.times, e.next, e.type,
        (select s.body from talma_state as s where s.type = e.type and s.name = e.name)
      from $rows as r join talma_entry as e on e.type = $type and e.name = r.name and e.number = 1""";

  private static final String PAIRS =
      PostgresSession.PLANNED
          + "select c.index_name from talma_index as c where c.type = ? and c.name = ? and c.index_name like '%=%' and c.key = "
          + START;

  /// A statement with its parameters.
  private record Query(StringJoiner sql, List<Object> parameters) {
    Query(String start) {
      this(new StringJoiner(" "), new ArrayList<>());
      sql.add(PostgresSession.PLANNED + "select s.type, s.name, s.label, s.changed,")
          .add("substr(cast(s.body as text), 1, " + AdminRows.LONGEST_STATE + "), r.started")
          .add("from (select c.type, c.name, " + start + " as started");
    }

    void add(String part, Object... values) {
      sql.add(part);
      parameters.addAll(List.of(values));
    }
  }

  private <T> List<T> list(Sessions.Work<List<T>> work) {
    return hasTables.getAsBoolean() ? sessions.show("list workflows", work) : List.of();
  }

  @Override
  public IndexStore forFilling() {
    return filling.orElseThrow();
  }

  @Override
  public Set<String> filled(String type) {
    return new TreeSet<>(
        this.<String>list(
            session ->
                session.finds("$exists", "talma_mark")
                    ? List.copyOf(Marks.INDEX.all(session, ColumnText.write(type)).keySet())
                    : List.of()));
  }

  @Override
  public List<Match> newest(Selection selection, Period started, String below, int limit) {
    return list(
        session -> {
          boolean byPhase = hasRarePhases(session, selection);
          String start = byPhase ? START : "c.key";
          var query = new Query(start);
          List<String> pairs = selection.pairs();
          if (byPhase) {
            fromPhases(query, selection);
          } else {
            query.add(
                "from talma_index as c where c.type = ? and c.index_name = ?",
                selection.type(),
                ColumnText.write(pairs.getFirst()));
            // With a plain comparison, PostgreSQL would expect too few rows, and sort all of them.
            query.add("and (select c.key = " + START + ")");
            pairs = pairs.subList(1, pairs.size());
          }
          query.add(
              "and " + start + " >= ? and (" + start + ", c.name) < (?, ?)",
              ColumnText.write(started.since()),
              ColumnText.write(started.before()),
              ColumnText.write(below));
          addConditions(query, selection, pairs, start);
          query.add("order by started desc, c.name desc limit ?", limit);
          return run(session, query, "r.started desc, r.name desc");
        });
  }

  @Override
  public List<Row> byName(Selection selection, String after, int limit) {
    return list(
        session -> {
          var query = new Query(START);
          if (hasRarePhases(session, selection)) {
            fromPhases(query, selection);
          } else {
            String[] pair = ColumnText.write(selection.pairs().getFirst()).split(SEPARATOR, 2);
            query.add(
                "from talma_index as c where c.type = ? and c.index_name = ? and c.key = ?",
                selection.type(),
                pair[0],
                pair[1]);
          }
          query.add("and c.name > ?", ColumnText.write(after));
          addConditions(query, selection, selection.pairs(), START);
          query.add("order by c.name limit ?", limit);
          return run(session, query, "r.name").stream().map(Match::row).toList();
        });
  }

  private static boolean hasRarePhases(Session session, Selection selection) throws SQLException {
    for (String label : selection.labels()) {
      if (session.finds(
          PostgresSession.PLANNED
              + "select 1 from talma_state where type = ? and label = ? limit 1 offset "
              + FEW,
          selection.type(),
          ColumnText.write(label))) {
        return false;
      }
    }
    return !selection.labels().isEmpty();
  }

  /// The limit is never reached. It keeps the database from following the order of the names instead.
  private static void fromPhases(Query query, Selection selection) {
    query.add("from (select type, name from talma_state as s where type = ?", selection.type());
    addLabels(query, selection);
    query.add("limit " + Integer.MAX_VALUE + ") as c where true");
  }

  private static void addLabels(Query query, Selection selection) {
    Object[] labels = selection.labels().stream().map(ColumnText::write).toArray();
    query.add(
        labels.length == 0
            ? "and s.label is not null"
            : "and s.label in (?" + ", ?".repeat(labels.length - 1) + ")",
        labels);
  }

  private static void addConditions(
      Query query, Selection selection, List<String> pairs, String start) {
    String prefix = ColumnText.write(selection.prefix());
    if (!prefix.isEmpty()) {
      query.add("and substr(c.name, 1, length(?)) = ?", prefix, prefix);
    }
    query.add(
        "and (select s.changed >= ? and s.changed < ?",
        selection.changed().since(),
        selection.changed().before());
    addLabels(query, selection);
    query.add("from talma_state as s where s.type = c.type and s.name = c.name)");
    for (String pair : pairs) {
      query.add(
          "and (select true from talma_index as k where k.type = c.type and k.name = c.name and k.index_name = ? and k.key = "
              + start
              + ")",
          ColumnText.write(pair));
    }
  }

  private static List<Match> run(Session session, Query query, String order) throws SQLException {
    query.add(
        ") as r cross join talma_state as s where s.type = $type and s.name = r.name order by "
            + order);
    List<Match> matches = new ArrayList<>();
    session.read(
        query.sql.toString(),
        row ->
            matches.add(
                new Match(AdminRows.row(session, row), ColumnText.readInstant(row.getString(6)))),
        query.parameters.toArray());
    return matches;
  }

  @Override
  public List<Row> lastChanged(List<StoreAdmin.Search> searches, int limit) {
    return list(session -> NewestWorkflows.pages(session, searches, limit));
  }

  @Override
  public Map<ActorId, Contents> contents(List<ActorId> workflows) {
    return sessions.show(
        "read workflows",
        session -> {
          Map<ActorId, Contents> found = new HashMap<>();
          Session.RowReader reader =
              row -> {
                String state = row.getString(7);
                if (state != null) {
                  var input = new JournalEntry(1, JournalRows.tagOf(row), row.getString(3));
                  found.put(
                      new ActorId(row.getString(6), ColumnText.read(row.getString(1))),
                      new Contents(state, input));
                }
              };
          session.read(CONTENTS, ActorRows.names(workflows), reader);
          return found;
        });
  }

  @Override
  public List<String> pairsOf(ActorId workflow) {
    return list(
        session -> {
          Set<String> pairs = new TreeSet<>();
          if (Migrations.hasEntryTimes(session)) {
            session.read(
                PAIRS,
                row -> pairs.add(ColumnText.read(row.getString(1))),
                workflow.type(),
                ColumnText.write(workflow.name()));
          }
          return List.copyOf(pairs);
        });
  }
}
