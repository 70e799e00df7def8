package dev.talma.store.internal.sql.tables;

import dev.talma.spi.PlainText;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.MarkKind;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.PostgresDialect;
import dev.talma.store.internal.sql.postgres.SqlFunctions;
import java.sql.SQLException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/// The rows of `talma_mark` that say which cluster runs a type. A copy of the database keeps them,
/// so the cluster `shop-staging` does not repeat the payments that `shop-production` has stored.
///
/// *Threading*: any thread.
final class ClusterClaims {
  private final Sessions sessions;
  private final SqlDialect dialect;
  private final String cluster;
  private final Set<String> types;

  ClusterClaims(Sessions sessions, SqlDialect dialect, String cluster, Set<String> types) {
    this.sessions = sessions;
    this.dialect = dialect;
    this.cluster = cluster;
    this.types = Set.copyOf(types);
  }

  /// Whether this node runs a type. Other types are only read, or only get messages.
  boolean covers(String type) {
    return types.contains(type);
  }

  /// Claims all types of this node, or none.
  ///
  /// @return why this node must not run its types; empty if it may
  Optional<String> claim() {
    Map<String, Set<String>> claimed = sessions.read("read the clusters of its types", this::read);
    String own = ColumnText.write(cluster);
    Map<String, Set<String>> foreign = new TreeMap<>(claimed);
    foreign.values().removeIf(clusters -> clusters.contains(own));
    if (!foreign.isEmpty()) {
      return Optional.of(rejection(foreign));
    }
    if (claimed.size() < types.size()) {
      boolean _ = sessions.write("store the cluster of its types", this::write);
    }
    return Optional.empty();
  }

  private Map<String, Set<String>> read(JdbcSession session) throws SQLException {
    Map<String, Set<String>> claimed = new TreeMap<>();
    session.read(
        "select type, name from talma_mark where kind = 'cluster'",
        row ->
            claimed.computeIfAbsent(row.getString(1), _ -> new TreeSet<>()).add(row.getString(2)));
    claimed.keySet().retainAll(types);
    return claimed;
  }

  /// The fixed order keeps two nodes that start together from a deadlock.
  private boolean write(JdbcSession session) throws SQLException {
    if (dialect instanceof PostgresDialect && !SqlFunctions.mayMark(session)) {
      return false;
    }
    for (String type : new TreeSet<>(types)) {
      int _ = MarkKind.CLUSTER.write(session, type, ColumnText.write(cluster), 1);
    }
    return true;
  }

  private String rejection(Map<String, Set<String>> foreign) {
    String others =
        foreign.values().stream()
            .flatMap(Set::stream)
            .distinct()
            .map(it -> "\"" + PlainText.of(ColumnText.read(it)) + "\"")
            .collect(Collectors.joining(" and "));
    String listed =
        foreign.keySet().stream()
            .map(it -> "'" + it.replace("'", "''") + "'")
            .collect(Collectors.joining(", "));
    return """
    The cluster "%s" must not run the types %s: their data in the store %s belong to the cluster %s, \
    so stored messages, reminders and workflow steps would run a second time. \
    If you have renamed the cluster, or if this is a copy whose work may run again, adopt the data: \
    delete from talma_mark where kind = 'cluster' and type in (%s)\
    """
        .formatted(PlainText.of(cluster), foreign.keySet(), dialect.name(), others, listed);
  }
}
