package dev.talma.store.internal.sql.tables;

import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Backlog;
import dev.talma.durable.StoreAdmin.Group;
import dev.talma.durable.StoreAdmin.Reminder;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import dev.talma.store.internal.sql.postgres.VacuumBlockerDetector;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The lists and counts of a [StoreAdmin]. A page asks for them every few seconds, so each
/// statement on `talma_state` follows an index, and stops at a limit.
public final class AdminRows {
  public static final int LONGEST_STATE = 2_000;

  /// The last change of the state `s`. For an ended workflow, that is its end: a new start or a discarded signal
  /// also writes its row.
  static final String CHANGED =
      "coalesce((select m.at from talma_ended as m where m.type = s.type and m.name = s.name and m.label = s.label), s.changed)";

  private static final String NEXT_TYPE =
      "select type from talma_state where type > ? order by type limit 1";
  private static final String NEXT_LABEL =
      "select label from talma_state where type = ? and label > ? order by label limit 1";
  private static final String COUNT =
      "select count(*) from (select 1 from talma_state where type = ? and %s %s limit ?) as counted";
  private static final String REMINDERS =
      """
      select t.type, t.name, t.key, t.due, t.period, t.message
      from (select type, name from talma_state where type = ? and wake is not null
        order by wake limit ?) as s
      join talma_timer as t on t.type = s.type and t.name = s.name order by t.due limit ?\
      """;
  private static final String PARKED =
      """
      select target_type, count(*) from talma_failure
      where type = ? and status in ('PARKED', 'PARTLY_DONE') group by target_type\
      """;

  /// A reminder that waits for its next attempt has an old `due`, but its actor has a later `wake`.
  private static final String LATE =
      """
      select r.type,
        (select sum((select count(*) from talma_timer as t
            where t.type = late.type and t.name = late.name and t.due <= late.overdue))
          from (select s.type, s.name, r.overdue from talma_state as s
            where s.type = r.type and s.wake between r.since and r.overdue order by s.wake limit 10000) as late),
        (select count(*) from (select 1 from talma_state as s
          where s.type = r.type and s.label = r.label limit 10000) as stuck)
      from $rows as r\
      """;

  private AdminRows() {}

  /// An actor that was only read has a row for some minutes, but no data.
  private static String hasData(JdbcSession session) throws SQLException {
    return "(body is not null or wake is not null or label is not null%s)"
        .formatted(MapRows.hasTable(session) ? " or not rows_expire" : "");
  }

  /// As [#CHANGED], also for a tool that looks at the tables of format 3 or earlier.
  static String changed(JdbcSession session) throws SQLException {
    return session.finds("$exists", "talma_ended") ? CHANGED : "s.changed";
  }

  /// See [StoreAdmin#groups].
  public static List<Group> groups(JdbcSession session, int most) throws SQLException {
    List<Group> groups = new ArrayList<>();
    String hasData = hasData(session);
    // Without an order, PostgreSQL may scan a million rows of another type for the first row of
    // this one.
    String order = most == Integer.MAX_VALUE ? "" : "order by name";
    for (String type : distinct(session, NEXT_TYPE)) {
      List<String> labels = distinct(session, NEXT_LABEL, type);
      // Among workflows, a search for rows without a label would read all rows of the type.
      if (labels.isEmpty() || most == Integer.MAX_VALUE) {
        session.read(
            COUNT.formatted("label is null and " + hasData, order),
            row -> groups.add(new Group(type, Optional.empty(), row.getLong(1))),
            type,
            most);
      }
      for (String label : labels) {
        session.read(
            COUNT.formatted("label = ?", order),
            row -> groups.add(new Group(type, Optional.of(ColumnText.read(label)), row.getLong(1))),
            type,
            label,
            most);
      }
    }
    return groups.stream().filter(group -> group.count() > 0).toList();
  }

  /// {@return the values of a column} Jumps from value to value in an index, whereas `select
  /// distinct` would read all rows.
  private static List<String> distinct(JdbcSession session, String next, String... parameters)
      throws SQLException {
    List<String> values = new ArrayList<>(List.of(""));
    for (int asked = 0; asked < values.size(); asked++) {
      List<Object> all = new ArrayList<>(List.of(parameters));
      all.add(values.getLast());
      session.read(
          next, row -> Optional.ofNullable(row.getString(1)).ifPresent(values::add), all.toArray());
    }
    return values.subList(1, values.size());
  }

  /// See [StoreAdmin#actors].
  public static List<Row> actors(
      JdbcSession session, String type, Optional<String> label, String after, int limit)
      throws SQLException {
    List<Object> parameters = new ArrayList<>(List.of(Instant.now(), ColumnText.write(type)));
    label.map(ColumnText::write).ifPresent(parameters::add);
    // A search by prefix ends its bound with the last character, which the database has to supply.
    String head = after.replaceFirst("\\x{10ffff}\\z", "");
    parameters.addAll(List.of(ColumnText.write(head), limit));
    List<Row> rows = new ArrayList<>();
    session.read(
        PostgresSession.PLANNED
            + """
            select type, name, label, %s,
              case when expires <= ? then null else substr(cast(body as text), 1, %d) end
            from talma_state as s where type = ? and %s and name > %s order by name limit ?\
            """
                .formatted(
                    changed(session),
                    LONGEST_STATE,
                    label.isPresent() ? "label = ?" : hasData(session),
                    head.equals(after) ? "?" : "? || $lastText"),
        row -> rows.add(row(session, row)),
        parameters.toArray());
    return rows;
  }

  /// {@return the actor in the first five columns}
  static Row row(JdbcSession session, ResultSet row) throws SQLException {
    return new Row(
        ActorReadQueries.actor(row),
        Optional.ofNullable(row.getString(3)).map(ColumnText::read),
        Optional.ofNullable(row.getString(5)),
        Optional.of(session.dialect.instant(row, 4)));
  }

  /// See [StoreAdmin#reminders].
  public static List<Reminder> reminders(JdbcSession session, int limit) throws SQLException {
    List<Reminder> all = new ArrayList<>();
    for (String type : distinct(session, NEXT_TYPE)) {
      session.read(
          REMINDERS,
          row ->
              all.add(
                  new Reminder(
                      ActorReadQueries.actor(row), ActorReadQueries.timer(session.dialect, row))),
          type,
          limit,
          limit);
    }
    return all.stream().sorted(Comparator.comparing(it -> it.timer().due())).limit(limit).toList();
  }

  /// See [StoreAdmin#backlog].
  public static Backlog backlog(
      JdbcSession session, VacuumBlockerDetector vacuumBlockers, Set<String> types, Instant overdue)
      throws SQLException {
    var backlog = new Backlog(new HashMap<>(), new HashMap<>(), new HashMap<>());
    for (String type : types) {
      session.read(PARKED, row -> put(backlog.parked(), row.getString(1), row.getLong(2)), type);
    }
    ParameterTable rows =
        new ParameterTable("type text", "since timestamptz", "overdue timestamptz", "label text");
    types.forEach(type ->
        rows.add(
            type, ColumnText.kept(vacuumBlockers.earliestWake(type)), overdue, StoreAdmin.STUCK));
    session.read(
        LATE,
        rows,
        row -> {
          put(backlog.overdue(), row.getString(1), Math.min(row.getLong(2), 10_000));
          put(backlog.stuck(), row.getString(1), row.getLong(3));
        });
    return backlog;
  }

  private static void put(Map<String, Long> counts, String type, long count) {
    if (count > 0) {
      counts.merge(type, count, Long::sum);
    }
  }
}
