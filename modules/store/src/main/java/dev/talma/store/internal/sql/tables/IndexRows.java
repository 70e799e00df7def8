package dev.talma.store.internal.sql.tables;

import dev.talma.ActorType;
import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.IndexStore;
import dev.talma.jdbc.ActorLookups;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.MarkKind;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import dev.talma.store.internal.sql.jdbc.StatementSink;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// The indexes of actors. `talma_index` has the keys. `talma_indexed` says for which epoch of an
/// actor they are current; after a repair, also for which revision. A process must load an actor to
/// change it, and that changes the epoch. So a change that keeps the keys writes neither table.
public final class IndexRows implements IndexStore {
  /// How many rows one call of a scan reads, and how many of them one repair locks.
  private static final int SCANNED = 2_000;

  static final int REPAIRED = 200;

  // The values of Marks.INDEX.
  private static final long FILLED = 1;
  private static final long BYPASSED = 2;

  private static final String HAS_STATE =
      "s.body is not null and (s.expires is null or s.expires > ?)";

  private static final String NAMES =
      "select name from talma_state as s where type = ? and name > ? and %s order by name limit ?"
          .formatted(HAS_STATE);

  /// A subquery with a value is never planned as a join, which could read all states.
  private static final String FIND =
      """
      select i.name from talma_index as i
      where i.type = ? and i.index_name = ? and i.key = ? and i.name > ?
        and (select %s from talma_state as s where s.type = i.type and s.name = i.name)
      order by i.name limit ?\
      """
          .formatted(HAS_STATE);

  private static final String SCAN =
      """
      select s.type, s.name, s.epoch, s.revision,
        case when (select m.epoch = s.epoch and coalesce(m.revision, s.revision) = s.revision
          from talma_indexed as m where m.type = s.type and m.name = s.name and m.index_name = ?)
        then null else s.body end
      from talma_state as s where s.type = ? and s.name > ? order by s.name limit ?\
      """;

  private static final String STATES =
      """
      select type, name, epoch, revision, body from talma_state
      where type = ? and name > ? and body is not null order by name limit ?\
      """;

  static final String KEYS =
      "select name, index_name, key from talma_index where type = ? and name > ? and name <= ?";

  private static final String ROWS =
      """
      select s.type, s.name, s.epoch, s.revision, s.body from $rows as r join talma_state as s
      on s.type = $type and s.name = r.name\
      """;

  /// Waits for the lock of a row, in the SQL of both databases.
  private static final String LOCK = "update talma_state set epoch = epoch where $keys";

  private static final String HAD_KEYS =
      "select 1 from talma_indexed where type = ? and name = ? and index_name = ?";

  /// In a small table, the index of the keys looks as good as the primary key.
  private static final String DELETE_KEYS =
      PostgresSession.PLANNED + "delete from talma_index where $oldKeys";

  private static final String ADD_KEYS =
      "insert into talma_index (type, name, index_name, key) $values";

  private static final String MARK =
      """
      insert into talma_indexed (type, name, index_name, epoch, revision) $values
      on conflict (type, name, index_name) do update set epoch = excluded.epoch, revision = excluded.revision\
      """;

  private static final String FORGET =
      """
      delete from %1$s where (type, name) in (select r.type, r.name from $rows as r)
        and not exists (select 1 from talma_state as s where s.type = %1$s.type and s.name = %1$s.name)\
      """;

  private final Sessions sessions;
  private final TableProvisioner tables;

  public IndexRows(Sessions sessions, TableProvisioner tables) {
    this.sessions = sessions;
    this.tables = tables;
  }

  @Override
  public List<String> names(String type, String after, int limit, Instant now) {
    return list(type, NAMES, type, ColumnText.write(after), now, limit);
  }

  @Override
  public List<String> find(
      String type, String index, String key, String after, int limit, Instant now) {
    return list(
        type, FIND, type, index, ColumnText.write(key), ColumnText.write(after), now, limit);
  }

  private List<String> list(String type, String sql, Object... parameters) {
    tables.require(type);
    return sessions.list(
        "list actors",
        session -> {
          List<String> names = new ArrayList<>();
          session.read(sql, row -> names.add(ColumnText.read(row.getString(1))), parameters);
          return names;
        });
  }

  @Override
  public Scan scan(String type, String index, String after) {
    tables.require(type);
    return sessions.read("fill an index", session -> scan(session, type, index, after));
  }

  private static Scan scan(JdbcSession session, String type, String index, String after)
      throws SQLException {
    List<Stale> stale = new ArrayList<>();
    List<String> names = new ArrayList<>();
    JdbcSession.RowReader reader =
        row -> {
          if (stale.size() < REPAIRED) {
            ActorId actor = ActorReadQueries.actor(row);
            names.add(actor.name());
            String state = row.getString(5);
            if (state != null) {
              stale.add(new Stale(actor, row.getLong(3), row.getLong(4), state));
            }
          }
        };
    // Small pages while the states are stale, because their texts are read then.
    session.read(SCAN, reader, index, type, ColumnText.write(after), REPAIRED);
    int wanted = REPAIRED;
    if (stale.isEmpty() && names.size() == wanted) {
      wanted += SCANNED;
      session.read(SCAN, reader, index, type, ColumnText.write(names.getLast()), SCANNED);
    }
    boolean goesOn = names.size() == wanted || stale.size() == REPAIRED;
    return new Scan(stale, goesOn ? Optional.of(names.getLast()) : Optional.empty());
  }

  @Override
  public List<Indexed> indexed(String type, String after) {
    tables.require(type);
    return sessions.read(
        "check an index", session -> indexed(session, type, ColumnText.write(after)));
  }

  private static List<Indexed> indexed(JdbcSession session, String type, String after)
      throws SQLException {
    var page = new LinkedHashMap<String, Indexed>();
    session.read(
        STATES,
        row -> page.put(row.getString(2), new Indexed(state(row), new HashMap<>())),
        type,
        after,
        REPAIRED);
    JdbcSession.RowReader key =
        row -> {
          Indexed actor = page.get(row.getString(1));
          if (actor != null) {
            actor
                .keys()
                .computeIfAbsent(row.getString(2), _ -> new HashSet<>())
                .add(ColumnText.read(row.getString(3)));
          }
        };
    if (!page.isEmpty()) {
      session.read(KEYS, key, type, after, page.sequencedKeySet().getLast());
    }
    return List.copyOf(page.values());
  }

  private static Stale state(ResultSet row) throws SQLException {
    return new Stale(
        ActorReadQueries.actor(row),
        row.getLong(3),
        row.getLong(4),
        Objects.requireNonNullElse(row.getString(5), ""));
  }

  @Override
  public boolean repair(String index, Map<Stale, Set<String>> keys) {
    return repairWith((session, some) -> repair(session, index, some), keys);
  }

  /// Writes keys, and waits for no lock.
  interface Repair {
    /// {@return the actors whose rows are locked, or deleted}
    Map<Stale, Set<String>> attempt(JdbcSession session, Map<Stale, Set<String>> keys)
        throws SQLException;
  }

  /// The row of a busy actor is nearly always locked. A transaction waits for such a row only while
  /// it holds no other row, so it delays no other actor.
  boolean repairWith(Repair repair, Map<Stale, Set<String>> keys) {
    var locked = sessions.write("fill an index", session -> repair.attempt(session, keys));
    try {
      locked.forEach((stale, its) ->
          sessions.write(
              "fill an index",
              session -> {
                session.write(LOCK, ActorReadQueries.names(List.of(stale.actor())));
                return repair.attempt(session, Map.of(stale, its));
              }));
      return true;
    } catch (Sessions.FailedException e) {
      if (e.trouble != SqlDialect.Trouble.LOCKED) {
        throw e;
      }
      return false;
    }
  }

  /// {@return the actors whose rows are locked, or deleted}
  private static Map<Stale, Set<String>> repair(
      JdbcSession session, String index, Map<Stale, Set<String>> keys) throws SQLException {
    Map<ActorId, Stale> present = new HashMap<>();
    ParameterTable names =
        ActorReadQueries.names(keys.keySet().stream().map(Stale::actor).toList());
    session.read(
        ROWS + " $skipStates", names, row -> present.put(ActorReadQueries.actor(row), state(row)));
    Map<Stale, Set<String>> locked = new HashMap<>();
    var replacement = new Replacement();
    for (var each : keys.entrySet()) {
      Stale read = each.getKey();
      ActorId actor = read.actor();
      Stale now = present.get(actor);
      if (now == null) {
        locked.put(read, each.getValue());
      } else if (now.state().equals(read.state())) {
        replacement.add(actor, index, each.getValue(), now.epoch(), now.revision());
      } else if (!now.state().isEmpty()
          && !session.finds(HAD_KEYS, actor.type(), ColumnText.write(actor.name()), index)) {
        // the actor runs on a node that does not know the index
        replacement.add(actor, index, each.getValue(), read.epoch(), read.revision());
      }
    }
    replacement.write(session::write);
    return locked;
  }

  @Override
  public boolean isFilled(String type, String index) {
    tables.require(type);
    return sessions
        .read("read an index", session -> MarkKind.INDEX.read(session, type, index))
        .isPresent();
  }

  @Override
  public void markFilled(String type, String index) {
    if (needsScan(type, index)) {
      int _ =
          sessions.write(
              "fill an index", session -> MarkKind.INDEX.write(session, type, index, FILLED));
    }
  }

  @Override
  public boolean needsScan(String type, String index) {
    tables.require(type);
    return sessions
            .read("read an index", session -> MarkKind.INDEX.read(session, type, index))
            .orElse(BYPASSED)
        != FILLED;
  }

  /// Marks the filled indexes that a process does not know, as after a rollback.
  public static void noteUnknown(JdbcSession session, ActorType<?> type) throws SQLException {
    Map<String, Long> unknown = MarkKind.INDEX.all(session, type.name());
    type.indexes().forEach(index -> unknown.remove(index.name()));
    InputIndexes.declaredBy(type).forEach(index -> unknown.remove(index.name()));
    for (var each : unknown.entrySet()) {
      if (each.getValue() == FILLED) {
        int _ = MarkKind.INDEX.write(session, type.name(), each.getKey(), BYPASSED);
      }
    }
  }

  /// Writes the keys of changes.
  static void write(StatementSink sink, List<CommitWriter.Entry> changes) throws SQLException {
    var replacement = new Replacement();
    for (CommitWriter.Entry each : changes) {
      each.remarks().keys().forEach((index, keys) -> replacement.addOfChange(each, index, keys));
    }
    replacement.write(sink);
  }

  /// Whether a type has or had an index.
  static boolean hasAny(JdbcSession session, String type) throws SQLException {
    return session.finds("select 1 from talma_indexed where type = ? limit 1", type);
  }

  /// Deletes the keys of those actors whose rows are deleted.
  static void forget(JdbcSession session, ParameterTable actors) throws SQLException {
    session.write(FORGET.formatted("talma_index"), actors);
    session.write(FORGET.formatted("talma_indexed"), actors);
  }

  /// New keys for actors whose rows the transaction has locked.
  static final class Replacement {
    private final ParameterTable former =
        new ParameterTable("type text", "name text", "index_name text");
    private final ParameterTable keys =
        new ParameterTable("type text", "name text", "index_name text", "key text");
    private final ParameterTable marks =
        new ParameterTable(
            "type text", "name text", "index_name text", "epoch bigint", "revision bigint");

    void addOfChange(CommitWriter.Entry entry, String index, Set<String> its) {
      Change change = entry.change();
      if (index.endsWith(InputIndexes.SEPARATOR)) {
        Instant start =
            entry.remarks().journal().orElseThrow().entries().stream()
                .findFirst()
                .map(JournalRows::beginOf)
                .orElse(Instant.EPOCH);
        addOfInput(change.actor(), index.replace(InputIndexes.SEPARATOR, ""), its, start);
      } else if (index.equals(ActorLookups.LIFE_INDEX)) { // no scan fills it, so it needs no mark
        replaceKeys(change.actor(), index, its);
      } else {
        add(change.actor(), index, its, change.epoch(), null);
      }
    }

    /// See [WorkflowInputIndexRows].
    void addOfInput(ActorId workflow, String index, Set<String> its, Instant start) {
      add(workflow, index, its, 0, start.toEpochMilli());
      for (String key : its) {
        keys.add(
            workflow.type(),
            ColumnText.write(workflow.name()),
            index + InputIndexes.SEPARATOR + ColumnText.write(key),
            ColumnText.write(start));
      }
    }

    /// @param revision null if the keys are current for the whole epoch
    void add(ActorId actor, String index, Set<String> its, long epoch, @Nullable Long revision) {
      replaceKeys(actor, index, its);
      marks.add(actor.type(), ColumnText.write(actor.name()), index, epoch, revision);
    }

    private void replaceKeys(ActorId actor, String index, Set<String> its) {
      String name = ColumnText.write(actor.name());
      former.add(actor.type(), name, index);
      its.forEach(key -> keys.add(actor.type(), name, index, ColumnText.write(key)));
    }

    void write(StatementSink sink) throws SQLException {
      sink.write(DELETE_KEYS, former);
      sink.write(ADD_KEYS, keys);
      sink.write(MARK, marks);
    }
  }
}
