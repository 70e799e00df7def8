package dev.talma.store.internal.sql;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.IntStream;

/// Writes states with their journals, new rows and new timers in one statement. The server starts
/// each part of a statement even if it has no rows, so a group gets only the parts that it needs.
final class JournalStatement {
  private static final String UPDATED =
      "with updated as (%s)"
          .formatted(
              ChangeRows.UPDATE.formatted(
"""
label = case when r.has_work is null then talma_state.label else r.label end,
has_work = coalesce(r.has_work, talma_state.has_work),\
"""));

  private static final List<String> PARTS =
      List.of(
"""
added as (insert into talma_state
    (type, name, epoch, revision, wake, expires, changed, body, label, has_work, holder)
  select r.type, r.name, r.epoch, 1, r.wake, r.expires, r.changed, r.body, r.label, r.has_work, $holder
  from $rows as r $order on conflict do nothing returning type, name),
changed as (select * from updated union all select * from added)\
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

  /// The index has a bit for each of the [#PARTS].
  private static final List<String> FORMS =
      IntStream.range(0, 1 << PARTS.size()).mapToObj(JournalStatement::form).toList();

  private JournalStatement() {}

  private static String form(int bits) {
    var sql =
        new StringJoiner(",\n", PostgresSession.BY_KEY, " select type, name from changed")
            .add(UPDATED);
    if ((bits & 1) == 0) {
      sql.add("changed as not materialized (select * from updated)");
    }
    for (int i = 0; i < PARTS.size(); i++) {
      if ((bits & (1 << i)) != 0) {
        sql.add(PARTS.get(i));
      }
    }
    return sql.toString();
  }

  /// @param parts the new states, the entries, the timers, and the marks of ends
  /// @param stored gets the actor of each accepted change
  static void run(Session session, Rows states, List<Rows> parts, Session.RowReader stored)
      throws SQLException {
    List<Rows> tables = new ArrayList<>(List.of(states));
    int bits = 0;
    for (int i = 0; i < parts.size(); i++) {
      if (!parts.get(i).values.isEmpty()) {
        bits |= 1 << i;
        tables.add(parts.get(i));
      }
    }
    OneActor.read(session, FORMS.get(bits), tables, stored);
  }
}
