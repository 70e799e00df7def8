package dev.talma.store;

import java.sql.SQLException;
import javax.sql.DataSource;

/// Fills the tables with the ended work of a year.
final class AgedData {
  /// Each name has a state with a key, an ended workflow, a far reminder, a request, a handled
  /// message and two events. No projection reads the events of the type `audit`. The type `removed`
  /// has left old replies and expired states, and the messages to it fail. All workflows belong to
  /// one tenant.
  @SuppressWarnings("InlineFormatString") // too long for its call
  private static final String SQL =
      """
      create temporary view names as select n, 'n' || lpad(n::text, 7, '0') as name,
        timestamptz '2026-01-31 11:30Z' as past, timestamptz '2027-01-01Z' + n * interval '1 s' as far,
        timestamptz '2025-01-01Z' + n * interval '1 s' as gone
        from generate_series(1, %d) as n;
      insert into talma_state (type, name, epoch, revision, changed, wake, expires, label, body)
        select 'account', name, 1, 1, past, far, null, null, '1'::json from names union all
        select 'flow', name, 1, 1, past, null, far, 'DONE', '1' from names;
      insert into talma_ended select 'flow', name, 'DONE', past from names;
      insert into talma_action select 'flow', name, 'id', 'id', past, '', '', '', '', '', '', 'DONE', '', 'flow', name, far from names;
      insert into talma_timer select 'account', name, 'yearly', far, null, '1' from names;
      insert into talma_entry select 'flow', name, 1, 'step', '1' from names;
      insert into talma_reply (type, name, request, at, sender_type, sender_name, message)
        select 'account', name, 'id', past, null, null, null from names union all
        select 'account', name, 'message', past, 'flow', name, 1e17 from names;
      insert into talma_reply (type, name, request, at, sender_type, sender_name, message)
        select 'removed', name, 'id', gone, null, null, null from names union all
        select 'removed', name, 'message', gone, 'flow', name, 1e17 from names;
      insert into talma_state (type, name, epoch, revision, changed, expires, body)
        select 'removed', name, 1, 1, gone, gone, '1' from names;
      insert into talma_message select 'account', name, 1, 'removed', name, past, '1' from names;
      insert into talma_failure select name, 'account', name, 'removed', name, null, 1, past, '1',
        'FAILING', 1, 0, gone, 'error' from names;
      insert into talma_row select 'account', name, 'items', 'a', '1'::json from names union all
        select 'account', 'large', 'items', name, '1' from names;
      insert into talma_row select 'account', 'large', 'items', name || '-' || copy, '1'
        from names, generate_series(1, 4) as copy order by md5(name || copy);
      insert into talma_index select 'account', name, 'status', 'closed' from names;
      insert into talma_indexed select 'account', name, 'status', 1 from names;
      insert into talma_index select 'flow', name, 'tenant', 'large' from names union all
        select 'flow', name, 'tenant=large', '1970-01-01T00:00:00.000000Z' from names;
      insert into talma_indexed select 'flow', name, 'tenant', 0, 0 from names;
      with head as (select value from talma_mark where kind = 'head' and type = 'account'),
        made as (insert into talma_batch (type, size, at, last)
          select 'account', 1, past, value + n from names, head union all
          select 'audit', 1, past, null from names returning *)
      insert into talma_event select type, 'n' || id, 1, id, 1, at, '1' from made;
      update talma_mark set value = (select max(last) from talma_batch) where kind = 'head'\
      """;

  private AgedData() {}

  static void add(DataSource source, int names) throws SQLException {
    Sql.run(source, SQL.formatted(names));
  }
}
