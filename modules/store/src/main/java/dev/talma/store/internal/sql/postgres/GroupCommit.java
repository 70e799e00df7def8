package dev.talma.store.internal.sql.postgres;

import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.jdbc.StatementSink;
import dev.talma.store.internal.sql.postgres.CommitShapes.Place;
import dev.talma.store.internal.sql.postgres.CommitShapes.Statement;
import dev.talma.store.internal.sql.postgres.TableParameterExpander.Guard;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/// Sends a group of changes to PostgreSQL in one round trip. See docs/adr/0071.
///
/// The *fence* writes the states, and accepts only the changes with the current epoch and the next
/// revision. The other statements are sent before its answer is known, so each of them has a *guard*
/// that lets only the rows of accepted changes pass. A stale or repeated change thus writes nothing,
/// and causes no error.
///
/// For example, an order stores its state and a reply, ends the reminder "late", and sets it again:
///
/// ```sql
/// with changed as (update talma_state ... returning type, name),
///   part0 as (insert into talma_reply ... where <the actor is in changed>)
/// select type, name from changed ... set_config('talma.changed', <these actors>, true);
/// delete from talma_timer ... where <the actor is in talma.changed>;
/// insert into talma_timer ... where <the actor is in talma.changed>;
/// commit
/// ```
///
/// An insert joins the statement of the fence, which saves the server some work. All other parts need
/// statements of their own, for two reasons. The parts of one statement run in no defined order. And
/// the fence may wait for the lock of a state, so a delete with the fence's snapshot would miss the
/// rows that the holder of that lock has written.
public final class GroupCommit implements StatementSink {
  private static final String NO_PRIVILEGE = "42501";
  private static final String ACCEPTED = " select type, name from changed";

  /// Runs once, also if no change is accepted, and adds no row. Its parameter is the number of changes.
  private static final String TELL_LATER_STATEMENTS =
      """
       union all select null, null from changed having set_config('%s', case when count(*) = ? then %s
        else (select coalesce(json_agg(changed), '[]')::text from changed) end, true) is null\
      """
          .formatted(TableParameterExpander.CHANGED, TableParameterExpander.ALL);

  private record Part(Statement statement, ParameterTable rows) {}

  private final PostgresSession session;
  private final int actors;

  /// The statements that have rows.
  private final List<Part> parts = new ArrayList<>();

  /// All statements behind the fence in their order, also those without rows.
  private final List<String> order = new ArrayList<>();

  private final Set<String> tables = new HashSet<>();

  /// @param actors the number of changes
  public GroupCommit(PostgresSession session, int actors) {
    this.session = session;
    this.actors = actors;
  }

  /// Adds a statement that runs before the fence, for all changes.
  public void beforeFence(String sql, ParameterTable rows) {
    add(Place.BEFORE_FENCE, sql, rows);
  }

  /// Adds a statement that writes states, and returns `type` and `name` of the accepted changes.
  public void fence(String sql, ParameterTable rows) {
    add(Place.FENCE, sql, rows);
  }

  @Override
  public void write(String sql, ParameterTable rows) {
    order.add(sql);
    if (!rows.values.isEmpty()) {
      boolean isFirstOfTable = tables.add(tableOf(sql));
      add(isFirstOfTable && isInsert(sql) ? Place.WITH_FENCE : Place.AFTER_FENCE, sql, rows);
    }
  }

  private void add(Place place, String sql, ParameterTable rows) {
    if (!rows.values.isEmpty()) {
      parts.add(new Part(new Statement(sql, place), rows));
    }
  }

  private static boolean isInsert(String sql) {
    return sql.startsWith("insert");
  }

  private static String tableOf(String sql) {
    int begin = sql.indexOf("talma_");
    int end = begin;
    while (Character.isJavaIdentifierPart(sql.charAt(end))) {
      end++;
    }
    return sql.substring(begin, end);
  }

  /// Runs all statements.
  ///
  /// @param accepted gets the type and the name of each accepted change
  public void send(JdbcSession.RowReader accepted) throws SQLException {
    CommitShapes shapes = session.shapes();
    if (tables.isEmpty() || shapes.admit(shape(), actors)) {
      send(true, accepted);
    } else if (shapes.isPaused()) {
      session.unprepared(() -> send(true, accepted));
    } else {
      try {
        send(false, accepted);
      } catch (SQLException failure) {
        if (session.dialect.trouble(failure) == SqlDialect.Trouble.LOCKED
            || NO_PRIVILEGE.equals(failure.getSQLState())) {
          throw shapes.pause();
        }
        throw failure;
      }
    }
    parts.forEach(part -> shapes.succeeded(part.statement, part.rows));
  }

  private void send(boolean hasOwnText, JdbcSession.RowReader accepted) throws SQLException {
    List<Part> joined = hasOwnText ? at(Place.WITH_FENCE) : commonShapeAt(Place.WITH_FENCE);
    List<Part> later = hasOwnText ? at(Place.AFTER_FENCE) : commonShapeAt(Place.AFTER_FENCE);
    session.together(
        hasOwnText ? actors : Math.max(actors, 2), // the common shape always has arrays
        () -> {
          for (Part part : at(Place.BEFORE_FENCE)) {
            run(part, Guard.NONE);
          }
          List<@Nullable Object> parameters = new ArrayList<>();
          String sql = PostgresSession.BY_KEY + fenceWith(joined, later.isEmpty(), parameters);
          int _ = session.run(sql, parameters.toArray(), accepted);
          for (Part part : later) {
            run(part, Guard.AFTER_FENCE);
          }
        });
  }

  /// The statements of one actor have a [second form][TableParameterExpander.Form] for a single
  /// row.
  private List<Object> shape() {
    List<Object> shape = new ArrayList<>();
    for (Part part : parts) {
      shape.add(part.statement.sql());
      shape.add(actors == 1 && part.rows.values.size() == 1);
    }
    return shape;
  }

  private List<Part> at(Place place) {
    List<Part> found = new ArrayList<>(parts);
    found.removeIf(it -> it.statement.place() != place);
    return found;
  }

  /// Each part keeps its place, so a large insert still needs no further round trip.
  private List<Part> commonShapeAt(Place place) {
    List<Part> own = at(place);
    List<Part> all = new ArrayList<>();
    for (String sql : order) {
      var statement = new Statement(sql, place);
      if (!own.isEmpty() && own.getFirst().statement.equals(statement)) {
        all.add(own.removeFirst());
      } else {
        session
            .shapes()
            .inCommonShape(statement)
            .ifPresent(empty -> all.add(new Part(statement, empty)));
      }
    }
    return all;
  }

  private void run(Part part, Guard guard) throws SQLException {
    List<@Nullable Object> parameters = new ArrayList<>();
    String sql = expand(part, guard, parameters);
    String planning = isInsert(sql) ? PostgresSession.BY_KEY : ""; // an insert searches no table
    int _ = session.run(planning + sql, parameters.toArray(), null);
  }

  private String fenceWith(List<Part> joined, boolean isLast, List<@Nullable Object> parameters)
      throws SQLException {
    List<Part> fences = at(Place.FENCE);
    if (fences.size() == 1 && joined.isEmpty() && isLast) {
      return expand(fences.getFirst(), Guard.NONE, parameters);
    }
    var sql = new StringJoiner(",\n", "with ", ACCEPTED);
    var changed = new StringJoiner(" union all ", "changed as not materialized (", ")");
    for (int i = 0; i < fences.size(); i++) {
      sql.add("fence" + i + " as (" + expand(fences.get(i), Guard.NONE, parameters) + ")");
      changed.add("select * from fence" + i);
    }
    sql.add(changed.toString());
    for (int i = 0; i < joined.size(); i++) {
      sql.add("part" + i + " as (" + expand(joined.get(i), Guard.WITH_FENCE, parameters) + ")");
    }
    if (isLast) {
      return sql.toString();
    }
    parameters.add((long) actors);
    return sql + TELL_LATER_STATEMENTS;
  }

  private String expand(Part part, Guard guard, List<@Nullable Object> parameters)
      throws SQLException {
    return session.expand(part.statement.sql(), List.of(part.rows), guard, parameters);
  }
}
