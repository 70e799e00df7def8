package dev.talma.store.internal.sql.postgres;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// The statements of one round trip to PostgreSQL. The server runs them in their order, and skips the
/// rest after a failure.
final class Pipeline {
  /// About how many characters of parameters may follow the first statement. So many fit into the
  /// buffers of the sockets. The driver reads only when it has written everything, and the server
  /// reads nothing while it runs a statement, or cannot get rid of its rows. With more characters,
  /// each side could wait for the other.
  private static final int MAX_FOLLOWING = 16 * 1024;

  /// How the server plans a statement.
  enum Plan {
    /// As the user's settings or an earlier [#EACH_TIME] of the transaction say.
    USUAL("set_config('plan_cache_mode', null, true)"),

    /// See [PostgresSession#BY_KEY].
    KEPT("set_config('plan_cache_mode', 'force_generic_plan', true)"),

    /// The default costs make the server read 100,000 rows to find 1,000 of them by their keys.
    EACH_TIME(
        "set_config('plan_cache_mode', 'force_custom_plan', true), set_config('random_page_cost', '1', true)");

    /// An expression that lasts until the end of the transaction.
    final String setting;

    Plan(String setting) {
      this.setting = setting;
    }

    /// {@return whether a statement with this plan can run without a change of the setting}
    boolean worksWith(Plan current) {
      return this == current || (this == USUAL && current == EACH_TIME);
    }
  }

  /// A statement without placeholders.
  ///
  /// @param size about how many characters the parameters have
  record Query(
      String sql,
      List<@Nullable Object> parameters,
      JdbcSession.@Nullable RowReader reader,
      Plan plan,
      long size) {}

  private final StringJoiner sql = new StringJoiner("; ");
  final List<@Nullable Object> parameters = new ArrayList<>();

  /// One for each statement.
  final List<JdbcSession.@Nullable RowReader> readers = new ArrayList<>();

  long size;

  /// {@return the queries of each round trip}
  static List<List<Query>> split(List<Query> queries) {
    List<List<Query>> trips = new ArrayList<>();
    long following = 0;
    for (Query each : queries) {
      following += each.size;
      if (trips.isEmpty() || following > MAX_FOLLOWING) {
        trips.add(new ArrayList<>());
        following = 0;
      }
      trips.getLast().add(each);
    }
    return trips;
  }

  /// Adds a statement without parameters.
  void add(String statement, JdbcSession.@Nullable RowReader reader) {
    sql.add(statement);
    readers.add(reader);
  }

  void add(Query query) {
    add(query.sql, query.reader);
    parameters.addAll(query.parameters);
    size += query.size;
  }

  String sql() {
    return sql.toString();
  }
}
