package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.jdbc.StatementSink;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;

/// The two columns of `talma_state` that mark an actor with rows. Both are null without rows.
///
/// - `rows_epoch` repeats the epoch, and a constraint compares the two. A node that knows nothing
///   of the rows changes only the epoch. So the database rejects its load. The value 0 lets any
///   epoch pass.
/// - `rows_expire` says that the rows belong to a state. Without that state, they count as deleted.
public final class StoredMapMarkerColumns {
  private static final String OF_ROWS =
      " from (select * from $rows as r $order) as r where talma_state.type = $type and talma_state.name = r.name";

  /// Also locks a row without the mark, so that the former owner cannot set it before the load.
  private static final String OPEN =
      "update talma_state set rows_epoch = rows_epoch * 0"
          + OF_ROWS
          + " returning talma_state.type, talma_state.name, rows_epoch is not null, rows_expire";

  private static final String CLOSE = "update talma_state set rows_epoch = epoch" + OF_ROWS;
  private static final String MARK =
      "update talma_state set rows_epoch = epoch, rows_expire = body is not null"
          + OF_ROWS
          + " and (rows_expire is null or rows_expire <> (body is not null))";

  /// With `not exists`, the statistics of one large map could make the server read all of its rows.
  private static final String UNMARK =
      PostgresSession.BY_KEY
          + "update talma_state set rows_epoch = null, rows_expire = null"
          + OF_ROWS
          + " and rows_epoch is not null and (select 1 from talma_row as m where m.type = talma_state.type and m.name = talma_state.name limit 1) is null";

  /// An owner that has missed the end of its lease must not go on with a part of its rows.
  private static final String FENCE_EXPIRED =
      "update talma_state set epoch = 0, rows_epoch = 0, body = null"
          + OF_ROWS
          + " and rows_expire and (body is null or expires <= r.ended) returning talma_state.type, talma_state.name";

  private static final String DELETE =
      PostgresSession.BY_KEY + "delete from talma_row as t $matching /* whole actors */";
  private static final String DELETE_SOME =
      PostgresSession.PLANNED
          + """
          with old as materialized (select m.type, m.name, m.map, m.key from $rows as r
            join talma_row as m on m.type = $type and m.name = r.name limit %d)
          delete from talma_row where (type, name, map, key) in (select * from old) returning 1\
          """
              .formatted(CleanupScanRanges.MOST);

  /// Takes one entry of the index, however many rows the maps have.
  private static final String NEXT_MAP =
      PostgresSession.PLANNED
          + """
          select r.type, r.name, (select m.map from talma_row as m
            where m.type = r.type and m.name = r.name and m.map > r.map order by m.map limit 1)
          from $rows as r\
          """;

  private StoredMapMarkerColumns() {}

  /// Runs a load, in a transaction, and lets it pass the constraint.
  ///
  /// @param withRows the actors of the load whose types declare rows
  /// @param declared gives the names of the maps that the type of such an actor declares
  static List<Loaded> load(
      JdbcSession session,
      List<ActorId> actors,
      List<ActorId> withRows,
      Function<ActorId, Set<String>> declared,
      Sessions.Work<List<Loaded>> load)
      throws SQLException {
    List<ActorId> marked = new ArrayList<>();
    Set<ActorId> expiring = new HashSet<>();
    session.read(
        OPEN,
        ActorReadQueries.names(withRows),
        row -> {
          if (row.getBoolean(3)) {
            marked.add(ActorReadQueries.actor(row));
          }
          if (row.getBoolean(4)) {
            expiring.add(ActorReadQueries.actor(row));
          }
        });
    requireDeclared(session, marked, declared);
    List<Loaded> loaded = load.run(session);
    if (!marked.isEmpty()) {
      session.write(CLOSE, ActorReadQueries.names(marked));
      deleteRows(
          session,
          IntStream.range(0, actors.size())
              .filter(i -> loaded.get(i).state().isEmpty())
              .mapToObj(actors::get)
              .filter(expiring::contains)
              .toList());
    }
    return loaded;
  }

  /// Refuses an actor with rows in an undeclared map. The first such map is the first of all, or
  /// follows a declared one.
  private static void requireDeclared(
      JdbcSession session, List<ActorId> actors, Function<ActorId, Set<String>> declared)
      throws SQLException {
    ParameterTable places = new ParameterTable("type text", "name text", "map text");
    for (ActorId actor : actors) {
      String name = ColumnText.write(actor.name());
      places.add(actor.type(), name, "");
      declared.apply(actor).forEach(map -> places.add(actor.type(), name, map));
    }
    session.read(
        NEXT_MAP,
        places,
        row -> {
          ActorId actor = ActorReadQueries.actor(row);
          String map = row.getString(3);
          if (map != null && !declared.apply(actor).contains(map)) {
            throw SizeLimits.undeclaredRows(actor, map);
          }
        });
  }

  /// Whether a load has failed because the type of an actor with rows declares none.
  public static boolean refuses(RuntimeException failure) {
    return String.valueOf(failure.getMessage()).contains(SqlDialect.ROWS_CONSTRAINT);
  }

  static void mark(JdbcSession session, List<ActorId> actors) throws SQLException {
    session.write(MARK, ActorReadQueries.names(actors));
  }

  /// Takes the mark from the actors that have no rows left.
  static void unmark(StatementSink sink, List<ActorId> actors) throws SQLException {
    sink.write(UNMARK, ActorReadQueries.names(actors));
  }

  /// Locks an actor, and deletes its rows. {@return whether it had any}
  static boolean erase(JdbcSession session, ActorId actor) throws SQLException {
    session.read(OPEN, ActorReadQueries.names(List.of(actor)), _ -> {});
    boolean hadRows = hasAny(session, actor);
    deleteRows(session, List.of(actor));
    return hadRows;
  }

  private static void deleteRows(JdbcSession session, List<ActorId> actors) throws SQLException {
    session.write(DELETE, ActorReadQueries.names(actors));
    unmark(session::write, actors);
  }

  /// Deletes some rows of expired states. {@return whether more may be left}
  ///
  /// @param candidates begin with the type and the name of actors whose states or leases are over
  static boolean deleteExpired(JdbcSession session, ParameterTable candidates, Instant now)
      throws SQLException {
    ParameterTable names = new ParameterTable("type text", "name text", "ended timestamptz");
    Instant ended = now.minus(Store.LEASE);
    candidates.values.forEach(row -> names.add(row[0], row[1], ended));
    List<ActorId> expired = new ArrayList<>();
    session.read(FENCE_EXPIRED, names, row -> expired.add(ActorReadQueries.actor(row)));
    int[] deleted = {0};
    session.read(DELETE_SOME, ActorReadQueries.names(expired), _ -> deleted[0]++);
    unmark(session::write, expired);
    return deleted[0] >= CleanupScanRanges.MOST;
  }

  public static boolean hasAny(JdbcSession session, ActorId actor) throws SQLException {
    return session.finds(
        "select 1 from talma_row where type = ? and name = ? limit 1",
        actor.type(),
        ColumnText.write(actor.name()));
  }
}
