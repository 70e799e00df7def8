package dev.talma.store.internal.sql;

import java.sql.SQLException;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// The index for the names of `talma_workflows`. It is no migration: only programs with that view
/// should pay for it, and its creation on a large table would hold all commits.
final class ViewIndex {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma");

  /// The planner takes no samples from a partial index, so it has none to give away. Only the view has
  /// the last condition, so no other statement can choose this index.
  private static final String INDEX =
      "talma_state_shown on talma_state (type, (name || '')) where label is not null and name <> ''";

  private static final String EXISTS = "select 1 where talma_has_view_index('talma_state')";
  private static final String IS_EASY =
      "select 1 from pg_class where oid = to_regclass('talma_state') and pg_has_role(relowner, 'usage') and pg_relation_size(oid) < 100000000";

  private ViewIndex() {}

  /// Creates the index if that is quick and allowed, and otherwise says how to do it.
  static void ensure(Sessions sessions) {
    try {
      if (sessions.write("create an index", ViewIndex::create)) {
        return;
      }
    } catch (Sessions.FailedException e) {
      LOG.debug("The view talma_workflows has got no index", e);
    }
    LOG.warn(
        "Some queries of talma_workflows read all workflows. As the owner of the tables, run: create index concurrently {}",
        INDEX);
  }

  private static boolean create(Session session) throws SQLException {
    if (!session.finds(EXISTS) && session.finds(IS_EASY)) {
      for (String each : List.of("$impatient", "$lock", "$brief")) {
        session.read(each, _ -> {});
      }
      session.migrate("create index if not exists " + INDEX);
    }
    return session.finds(EXISTS);
  }
}
