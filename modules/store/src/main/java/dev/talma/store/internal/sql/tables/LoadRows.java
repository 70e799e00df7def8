package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoredTimer;
import dev.talma.jdbc.Instances;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.postgres.PostgresSession;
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

/// Gives actors a new owner, and reads the data that they need to start.
public final class LoadRows {
  private static final String INSERT =
      "insert into talma_state as s (type, name, epoch, revision, changed, expires%s)\n";
  private static final String OR_TAKE_OVER =
      """
      on conflict (type, name) do update set
        epoch = %s,
        body = case when s.expires <= excluded.changed then null else s.body end,
        expires = case when s.expires <= excluded.changed or s.body is null
          then excluded.expires else s.expires end
      """;
  private static final String LOAD_IF =
      PostgresSession.BY_KEY
          + INSERT.formatted(", holder")
          + "select r.type, r.name, $epoch, 0, r.now, r.lease, $holder from $rows as r $order\n"
          + OR_TAKE_OVER.formatted(
              "greatest($epoch, s.epoch + 1), holder = excluded.holder") // see Sequences
          + "%s returning type, name, epoch, revision, body";

  private static final String LOAD = LOAD_IF.formatted("");

  /// As [#LOAD], without the actors of the given types that another instance holds.
  private static final String LOAD_FREE =
      LOAD_IF.formatted(
          "where not (s.type in (select type from $rows as p) and " + InstanceRows.IS_HELD + ")");

  /// As [#LOAD], but an actor without a row only gets an epoch.
  private static final String LOAD_STORED_IF =
      PostgresSession.BY_KEY
          + """
          with changed as (
            update talma_state as s set epoch = greatest($epoch, s.epoch + 1), holder = $holder,
              body = case when s.expires <= r.now then null else s.body end,
              expires = case when s.expires <= r.now or s.body is null then r.lease else s.expires end
            from (select * from $rows as r $order) as r where s.type = $type and s.name = r.name %s
            returning s.type, s.name, s.epoch, s.revision, s.body)
          select * from changed union all
          select r.type, r.name, $epoch, 0, null from $rows as r
          where not $isChanged %s\
          """;

  private static final String LOAD_STORED = LOAD_STORED_IF.formatted("", "");

  /// As [#LOAD_STORED], without the actors that another instance holds.
  private static final String LOAD_STORED_FREE =
      LOAD_STORED_IF.formatted(
          "and not " + InstanceRows.IS_HELD,
          "and (select true from talma_state as s where s.type = $type and s.name = r.name) is null");

  /// As [#LOAD], for one row, and without a result. SQLite is faster with this and a [#READ].
  private static final String LOAD_ONE =
      INSERT.formatted("") + "values (?, ?, $epoch, 0, ?, ?)\n" + OR_TAKE_OVER.formatted("$epoch");

  private static final String READ =
      """
      select s.type, s.name, s.epoch, s.revision,
        case when s.expires <= r.now then null else s.body end
      from $rows as r join talma_state as s on s.type = $type and s.name = r.name\
      """;
  private static final String TIMERS =
      PostgresSession.BY_KEY
          + """
          select t.type, t.name, t.key, t.due, t.period, t.message
          from $rows as r join talma_timer as t on t.type = $type and t.name = r.name\
          """;

  private static final Comparator<StoredTimer> BY_TIME =
      Comparator.comparing(StoredTimer::due).thenComparing(StoredTimer::key);

  /// Reads further data of a load, in the round trip of its timers.
  public interface Further {
    /// Reads the data of some actors: at least of those that have a change.
    void read(JdbcSession session, List<ActorId> actors) throws SQLException;
  }

  /// What a load reads besides the states.
  ///
  /// @param skipsNew whether only actors with a change can have such data. Then the load of new actors
  ///   is one statement, and that of others takes a second round trip
  record Parts(int mostMessages, boolean skipsNew, Further further) {}

  /// Runs a statement that returns states.
  private interface States {
    void read(JdbcSession.RowReader reader) throws SQLException;
  }

  private LoadRows() {}

  /// See [Store#load(List, Instant, int)].
  ///
  /// @param pinned the types whose actors stay with their holders
  static List<Loaded> load(
      JdbcSession session, List<ActorId> actors, Instant now, Set<String> pinned, Parts parts)
      throws SQLException {
    session.dialect.nextEpoch(session);
    ParameterTable rows = ActorReadQueries.rows(actors, now);
    boolean isOneStatement = session.dialect.writesGroupsAtOnce();
    if (!isOneStatement) {
      session.write(LOAD_ONE, rows);
    }
    ParameterTable types = new ParameterTable("type text");
    actors.stream()
        .map(ActorId::type)
        .filter(pinned::contains)
        .distinct()
        .forEach(type -> types.add(type));
    States states =
        types.values.isEmpty()
            ? reader -> session.read(isOneStatement ? LOAD : READ, rows, reader)
            : reader -> session.read(LOAD_FREE, List.of(rows, types), reader);
    return orHeld(actors, read(session, states, actors, parts));
  }

  /// As [#load], on PostgreSQL, and adds no row.
  static List<Loaded> loadStored(
      JdbcSession session, List<ActorId> actors, Instant now, boolean arePinned, Parts parts)
      throws SQLException {
    ParameterTable rows = ActorReadQueries.rows(actors, now);
    String sql = arePinned ? LOAD_STORED_FREE : LOAD_STORED;
    States states = reader -> session.read(sql, List.of(rows, rows), reader);
    return orHeld(actors, read(session, states, actors, parts));
  }

  private static List<Loaded> orHeld(List<ActorId> actors, Map<ActorId, Loaded> loaded) {
    return actors.stream().map(it -> loaded.getOrDefault(it, Instances.HELD)).toList();
  }

  /// Gives an actor a new epoch, and locks its row until the end of the transaction.
  static void fence(JdbcSession session, ActorId actor, Instant now) throws SQLException {
    session.dialect.nextEpoch(session);
    session.write(
        session.dialect.writesGroupsAtOnce() ? LOAD : LOAD_ONE,
        ActorReadQueries.rows(List.of(actor), now));
  }

  /// See [Store#read].
  public static Optional<Loaded> read(JdbcSession session, ActorId actor) throws SQLException {
    List<ActorId> one = List.of(actor);
    States states = reader -> session.read(READ, ActorReadQueries.rows(one, Instant.now()), reader);
    var parts = new Parts(Integer.MAX_VALUE, false, (_, _) -> {});
    return Optional.ofNullable(read(session, states, one, parts).get(actor));
  }

  /// The parts need statements of their own. The first statement may wait for a commit of the former
  /// owner, and its snapshot would lack that commit.
  ///
  /// @return the data of the actors that the store knows
  private static Map<ActorId, Loaded> read(
      JdbcSession session, States states, List<ActorId> actors, Parts parts) throws SQLException {
    Map<ActorId, Loaded> loaded = HashMap.newHashMap(actors.size());
    session.together(
        actors.size(),
        () -> {
          states.read(row -> loaded.put(ActorReadQueries.actor(row), state(row)));
          if (!parts.skipsNew) {
            readParts(session, actors, parts, loaded);
          }
        });
    if (parts.skipsNew) {
      List<ActorId> changed =
          actors.stream()
              .filter(it -> loaded.containsKey(it) && loaded.get(it).revision() > 0)
              .toList();
      if (!changed.isEmpty()) {
        session.together(changed.size(), () -> readParts(session, changed, parts, loaded));
      }
    }
    loaded.values().forEach(each -> each.timers().sort(BY_TIME));
    return loaded;
  }

  private static Loaded state(ResultSet row) throws SQLException {
    return new Loaded(
        row.getLong(3),
        row.getLong(4),
        Optional.ofNullable(row.getString(5)),
        new ArrayList<>(),
        new ArrayList<>());
  }

  /// Skips the rows of actors that another instance holds.
  private static void readParts(
      JdbcSession session, List<ActorId> actors, Parts parts, Map<ActorId, Loaded> loaded)
      throws SQLException {
    SqlDialect dialect = session.dialect;
    ParameterTable names = ActorReadQueries.names(actors);
    session.read(
        TIMERS,
        names,
        row -> {
          Loaded its = loaded.get(ActorReadQueries.actor(row));
          if (its != null) {
            its.timers().add(ActorReadQueries.timer(dialect, row));
          }
        });
    session.read(
        dialect.firstMessages(parts.mostMessages),
        names,
        row -> {
          Loaded its = loaded.get(ActorReadQueries.actor(row));
          if (its != null) {
            its.outbox().add(ActorReadQueries.message(dialect, row));
          }
        });
    parts.further.read(session, actors);
  }
}
