package dev.talma.store.internal.sql;

import dev.talma.durable.Change.StateChange;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/// Writes states with their journals, new rows and new timers in one statement. The server starts
/// each part of a statement even if it has no rows, so a group gets only the parts that it needs.
final class JournalStatement {
  private static final List<String> PARTS =
      List.of(
          "updated as (%s)"
              .formatted(
                  ChangeRows.UPDATE.formatted(
                      """
                  label = case when r.has_work is null then talma_state.label else r.label end,
                  has_work = coalesce(r.has_work, talma_state.has_work),\
                  """)),
"""
added as (insert into talma_state
    (type, name, epoch, revision, wake, expires, changed, body, label, has_work, holder)
  select r.type, r.name, r.epoch, 1, r.wake, r.expires, r.changed, r.body, r.label, r.has_work, $holder
  from $rows as r $order on conflict (type, name) do update set
              revision = 1, wake = excluded.wake, expires = excluded.expires, changed = excluded.changed,
              body = excluded.body, label = excluded.label, has_work = excluded.has_work
            where talma_state.epoch = excluded.epoch and talma_state.revision = 0 returning type, name)\
""",
"""
entries as (insert into talma_entry (type, name, number, tag, body, times, next) select * from $rows as r
            where $isChanged)\
""",
"""
timers as (insert into talma_timer (type, name, key, due, period, message)
  select * from $rows as r where $isChanged
  on conflict (type, name, key) do update set
    due = excluded.due, period = excluded.period, message = excluded.message)\
""",
          "ended as (" + EndedRows.MARK_CHANGED + ")");

  /// How many of the [#PARTS] write states.
  private static final int STATES = 2;

  /// The index has a bit for each of the [#PARTS].
  private static final List<String> FORMS =
      IntStream.range(0, 1 << PARTS.size()).mapToObj(JournalStatement::form).toList();

  private JournalStatement() {}

  /// A first change that keeps a column needs the other statements.
  static boolean canWriteState(ChangeRows.Entry entry) {
    return !entry.mayBeNew()
        || (entry.change().state() instanceof StateChange.Replaced
            && entry.remarks().journal().isPresent());
  }

  private static String form(int bits) {
    var sql =
        new StringJoiner(
            ",\n", PostgresSession.BY_KEY + "with ", " select type, name from changed");
    var changed = new StringJoiner(" union all ", "changed as not materialized (", ")");
    for (int i = 0; i < PARTS.size(); i++) {
      if (i == STATES) {
        sql.add(changed.toString());
      }
      if ((bits & (1 << i)) != 0) {
        sql.add(PARTS.get(i));
        if (i < STATES) {
          changed.add(i == 0 ? "select * from updated" : "select * from added");
        }
      }
    }
    return sql.toString();
  }

  /// @param stored gets the actor of each accepted change
  static void run(Session session, List<ChangeRows.Entry> group, Session.RowReader stored)
      throws SQLException {
    List<Rows> parts =
        List.of(
            ChangeRows.states(group.stream().filter(entry -> !entry.mayBeNew()).toList(), true),
            ChangeRows.states(group.stream().filter(ChangeRows.Entry::mayBeNew).toList(), true),
            JournalRows.entries(group),
            ChangeRows.timers(group),
            EndedRows.marks(group));
    List<Rows> tables = new ArrayList<>();
    int bits = 0;
    for (int i = 0; i < parts.size(); i++) {
      if (!parts.get(i).values.isEmpty()) {
        bits |= 1 << i;
        tables.add(parts.get(i));
      }
    }
    OneActor.read(session, group.size(), FORMS.get(bits), tables, stored);
  }
}
