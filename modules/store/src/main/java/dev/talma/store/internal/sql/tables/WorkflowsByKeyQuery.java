package dev.talma.store.internal.sql.tables;

import dev.talma.Selection;
import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.IndexStore;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.MarkKind;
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
import java.util.function.LongFunction;
import java.util.function.UnaryOperator;

/// Finds workflows in the rows of [WorkflowInputIndexRows]. Each query follows one index, and
/// checks all other conditions in subqueries with a value, which are never planned as a join.
///
/// @param filling empty for a tool
public record WorkflowsByKeyQuery(
    Sessions sessions, BooleanSupplier hasTables, Optional<IndexStore> filling)
    implements InputIndexes {
  /// The rows of the first round of a [#page].
  private static final int FEW = 200;

  private static final int GROWTH = 4;
  private static final long ALL = Long.MAX_VALUE;

  private static final String KEYS =
      "select c.type, c.name, c.key from talma_index as c where c.type = ? and c.index_name = ?";
  private static final String PHASE = "select 1 from talma_state where type = ? and label = ?";

  private static final String START =
      "(select $startText from talma_entry as e where e.type = c.type and e.name = c.name and e.number = 1)";

  /// A plan that was kept while the tables were empty would read the entries of all workflows.
  private static final String CONTENTS =
      PostgresSession.PLANNED
          + """
          select e.name, e.tag, e.body, e.times, e.next, e.type,
            (select s.body from talma_state as s where s.type = e.type and s.name = e.name)
          from $rows as r join talma_entry as e on e.type = $type and e.name = r.name and e.number = 1\
          """;

  private static final String HEADS =
      PostgresSession.PLANNED
          + """
          select e.name, e.tag, e.type, times, next,
            (select s.body from talma_state as s where s.type = e.type and s.name = e.name)
          from $rows as r cross join talma_entry as e where e.type = $type and e.name = r.name and e.number =
            (select l.number from talma_entry as l where l.type = r.type and l.name = r.name order by l.number desc limit 1)\
          """;

  private static final String PAIRS =
      PostgresSession.PLANNED
          + "select c.index_name from talma_index as c where c.type = ? and c.name = ? and c.index_name like '%=%' and c.key = "
          + START;

  /// A statement with its parameters.
  private record Query(StringJoiner sql, List<Object> parameters) {
    Query() {
      this(new StringJoiner(" "), new ArrayList<>());
    }

    static Query ofPage(String start) {
      return new Query()
          .add(
              PostgresSession.PLANNED
                  + "select s.type, s.name, s.label, "
                  + AdminRows.CHANGED
                  + ",")
          .add("substr(cast(s.body as text), 1, " + AdminRows.LONGEST_STATE + "), r.started")
          .add("from (select c.type, c.name, " + start + " as started");
    }

    Query add(String part, Object... values) {
      sql.add(part);
      parameters.addAll(List.of(values));
      return this;
    }

    boolean hasMoreThan(JdbcSession session, long rows) throws SQLException {
      return session.finds(
          PostgresSession.PLANNED + sql + " limit 1 offset " + rows, parameters.toArray());
    }
  }

  private <T> List<T> list(Sessions.Work<List<T>> work) {
    return hasTables.getAsBoolean() ? sessions.list("list workflows", work) : List.of();
  }

  @Override
  public IndexStore forFilling() {
    return filling.orElseThrow();
  }

  @Override
  public Set<String> filled(String type) {
    return new TreeSet<>(
        this.<String>list(session ->
            session.finds("$exists", "talma_mark")
                ? List.copyOf(MarkKind.INDEX.all(session, ColumnText.write(type)).keySet())
                : List.of()));
  }

  @Override
  public List<Match> newest(Selection selection, Period started, String below, int limit) {
    List<String> pairs = selection.pairs();
    String range = "and %1$s >= ? and (%1$s, c.name) < (?, ?)";
    Object[] bounds = {
      ColumnText.write(started.since()), ColumnText.write(started.before()), ColumnText.write(below)
    };
    Query keys =
        new Query()
            .add(KEYS, selection.type(), ColumnText.write(pairs.getFirst()))
            .add(range.formatted("c.key"), bounds)
            .add("order by c.key desc, c.name desc");
    String order = "order by started desc, c.name desc limit ?";
    Query byPhase = fromPhases(selection).add(range.formatted(START), bounds);
    addConditions(byPhase, selection, pairs, START).add(order, limit);
    LongFunction<Query> byKey =
        rows -> {
          // With a plain comparison, PostgreSQL would expect too few rows, and sort all of them.
          Query query = fromKeys("c.key", keys, rows).add("and (select c.key = " + START + ")");
          return addConditions(query, selection, pairs.subList(1, pairs.size()), "c.key")
              .add(order, limit);
        };
    return page(selection, limit, new Routes(byPhase, keys, byKey, "r.started desc, r.name desc"));
  }

  @Override
  public List<Row> byName(Selection selection, String after, int limit) {
    String[] pair = ColumnText.write(selection.pairs().getFirst()).split(SEPARATOR, 2);
    Query keys =
        new Query()
            .add(KEYS, selection.type(), pair[0])
            .add("and c.key = ? and c.name > ? order by c.name", pair[1], ColumnText.write(after));
    UnaryOperator<Query> complete =
        it ->
            addConditions(it, selection, selection.pairs(), START)
                .add("order by c.name limit ?", limit);
    var routes =
        new Routes(
            complete.apply(fromPhases(selection).add("and c.name > ?", ColumnText.write(after))),
            keys,
            rows -> complete.apply(fromKeys(START, keys, rows)),
            "r.name");
    return page(selection, limit, routes).stream().map(Match::row).toList();
  }

  /// The two ways to read one page.
  ///
  /// @param byPhase reads all workflows in the selected phases
  /// @param keys the rows of the first key, in the order of the page
  /// @param byKey reads at most a given number of these rows, and ends when the page is full
  private record Routes(Query byPhase, Query keys, LongFunction<Query> byKey, String order) {}

  /// Tries both routes with a growing number of rows, so the smaller set decides the cost. A tenant
  /// has a million finished orders, and 300 orders of all tenants wait: the second round reads those 300.
  private List<Match> page(Selection selection, int limit, Routes routes) {
    return list(session -> {
      if (selection.labels().isEmpty()) {
        return run(session, routes.byKey.apply(ALL), routes.order);
      }
      for (long rows = FEW; !phasesHaveAtMost(session, selection, rows); rows *= GROWTH) {
        List<Match> found = run(session, routes.byKey.apply(rows), routes.order);
        if (found.size() == limit || !routes.keys.hasMoreThan(session, rows)) {
          return found;
        }
      }
      return run(session, routes.byPhase, routes.order);
    });
  }

  private static boolean phasesHaveAtMost(JdbcSession session, Selection selection, long rows)
      throws SQLException {
    for (String label : selection.labels()) {
      if (new Query()
          .add(PHASE, selection.type(), ColumnText.write(label))
          .hasMoreThan(session, rows)) {
        return false;
      }
    }
    return true;
  }

  private static Query fromKeys(String start, Query keys, long rows) {
    return Query.ofPage(start)
        .add("from (" + keys.sql, keys.parameters.toArray())
        .add((rows == ALL ? "" : "limit " + rows) + ") as c where true");
  }

  /// The limit is never reached. It keeps the database from following the order of the names instead.
  private static Query fromPhases(Selection selection) {
    Query query = Query.ofPage(START);
    query.add("from (select type, name from talma_state as s where type = ?", selection.type());
    addLabels(query, selection);
    return query.add("limit " + Integer.MAX_VALUE + ") as c where true");
  }

  private static void addLabels(Query query, Selection selection) {
    Object[] labels = selection.labels().stream().map(ColumnText::write).toArray();
    query.add(
        labels.length == 0
            ? "and s.label is not null"
            : "and s.label in (?" + ", ?".repeat(labels.length - 1) + ")",
        labels);
  }

  private static Query addConditions(
      Query query, Selection selection, List<String> pairs, String start) {
    String prefix = ColumnText.write(selection.prefix());
    if (!prefix.isEmpty()) {
      query.add("and substr(c.name, 1, length(?)) = ?", prefix, prefix);
    }
    query.add(
        "and (select %1$s >= ? and %1$s < ?".formatted(AdminRows.CHANGED),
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
    return query;
  }

  private static List<Match> run(JdbcSession session, Query query, String order)
      throws SQLException {
    List<Match> matches = new ArrayList<>();
    session.read(
        query.sql
            + ") as r cross join talma_state as s where s.type = $type and s.name = r.name order by "
            + order,
        row ->
            matches.add(
                new Match(AdminRows.row(session, row), ColumnText.readInstant(row.getString(6)))),
        query.parameters.toArray());
    return matches;
  }

  @Override
  public List<Row> lastChanged(List<StoreAdmin.Search> searches, int limit) {
    return list(session -> NewestWorkflowsQuery.pages(session, searches, limit));
  }

  @Override
  public Map<ActorId, Contents> contents(List<ActorId> workflows) {
    return sessions.list(
        "read workflows",
        session -> {
          Map<ActorId, Contents> found = new HashMap<>();
          JdbcSession.RowReader reader =
              row -> {
                String state = row.getString(7);
                if (state != null) {
                  var input = new JournalEntry(1, JournalRows.tagOf(row), row.getString(3));
                  found.put(
                      new ActorId(row.getString(6), ColumnText.read(row.getString(1))),
                      new Contents(state, input));
                }
              };
          session.read(CONTENTS, ActorReadQueries.names(workflows), reader);
          return found;
        });
  }

  @Override
  public Map<ActorId, Head> heads(List<ActorId> workflows) {
    return sessions.list(
        "read workflows",
        session -> {
          Map<ActorId, Head> found = new HashMap<>();
          JdbcSession.RowReader reader =
              row -> {
                String state = row.getString(6);
                if (state != null) {
                  found.put(
                      new ActorId(row.getString(3), ColumnText.read(row.getString(1))),
                      new Head(state, JournalRows.tagOf(row)));
                }
              };
          session.read(
              JournalRows.forTool(session, HEADS), ActorReadQueries.names(workflows), reader);
          return found;
        });
  }

  @Override
  public List<String> pairsOf(ActorId workflow) {
    return list(session -> {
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
