package dev.talma.store.internal.sql.tables;

import dev.talma.durable.RowStore;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreAdmin.Row;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.SQLException;
import java.time.Instant;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/// Implements [StoreAdmin#recent]. An index of the last change would slow down each change. So this
/// class collects the workflows that are open, or have ended since a time, from three other indexes.
public final class RecentWorkflowsQuery {
  /// The labels of the workflows that `talma_ended` lacks.
  public static final List<String> OPEN_LABELS = List.of("RUNNING", "WAITING", StoreAdmin.STUCK);

  /// With more such workflows, a list reads all workflows in their order.
  private static final int MOST = 10_000;

  private static final String OPEN =
      "select name from talma_state where type = ? and label = ? order by name limit ?";

  /// A workflow that has ended without a mark has a reminder.
  private static final String WAKING =
      "select name from talma_state where type = ? and wake is not null order by wake limit ?";

  private static final String ENDED =
      "select name from talma_ended where type = ? and at >= ? order by at limit ?";
  private static final String ROWS =
      PostgresSession.PLANNED
          + """
          select s.type, s.name, s.label, %s, substr(cast(s.body as text), 1, %d)
          from $rows as r join talma_state as s on s.type = $type and s.name = r.name\
          """
              .formatted(AdminRows.CHANGED, AdminRows.LONGEST_STATE);

  private RecentWorkflowsQuery() {}

  public static List<Row> page(
      JdbcSession session,
      String type,
      Optional<String> label,
      Instant since,
      String after,
      int limit)
      throws SQLException {
    if (!session.finds("$exists", "talma_ended")) {
      return AdminRows.actors(session, type, label, after, limit);
    }
    NavigableSet<String> names = new TreeSet<>(RowStore.ORDER);
    JdbcSession.RowReader reader = row -> names.add(row.getString(1));
    for (String phase : OPEN_LABELS) {
      session.read(OPEN, reader, type, phase, MOST);
    }
    session.read(WAKING, reader, type, MOST);
    session.read(ENDED, reader, type, since, MOST);
    if (names.size() >= MOST) {
      return AdminRows.actors(session, type, label, after, limit);
    }
    SortedMap<String, Row> found = new TreeMap<>(RowStore.ORDER);
    Iterator<String> left = names.tailSet(ColumnText.write(after), false).iterator();
    while (left.hasNext() && found.size() < limit) {
      ParameterTable next = new ParameterTable("type text", "name text");
      while (left.hasNext() && found.size() + next.values.size() < limit) {
        next.add(type, left.next());
      }
      session.read(ROWS, next, row -> found.put(row.getString(2), AdminRows.row(session, row)));
      found.values().removeIf(it -> label.isPresent() && !it.label().equals(label));
    }
    return List.copyOf(found.values());
  }
}
