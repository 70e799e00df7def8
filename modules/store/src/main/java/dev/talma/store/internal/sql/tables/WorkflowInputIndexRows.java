package dev.talma.store.internal.sql.tables;

import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActorId;
import dev.talma.durable.IndexStore;
import dev.talma.durable.JournalEntry;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.postgres.PostgresSession;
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

/// Fills and checks the [indexes over the inputs of workflows][dev.talma.admin.InputIndexes]. See docs/adr/0085.
///
/// Each key has two rows in `talma_index`, so that the index of that table serves two orders:
///
/// | `index_name` | `key` | order |
/// |---|---|---|
/// | `tenant` | `acme` | by name |
/// | `tenant=acme` | `2027-01-31T08:00:00.000000Z` | by start |
///
/// An input never changes, so the start in milliseconds takes the place of the revision, both in
/// `talma_indexed` and in a [Stale].
public record WorkflowInputIndexRows(Sessions sessions, IndexRows ofStates) implements IndexStore {
  @SuppressWarnings("InlineFormatString") // too long for its calls
  private static final String INPUTS =
      """
      select r.name, e.tag, %s, e.times, e.next, $startMillis
      from (select type, name from talma_state where type = ? and name > ? and label is not null
        order by name limit ?) as r
      left join talma_entry as e on e.type = $type and e.name = r.name and e.number = 1 order by r.name\
      """;

  private static final String ALL = INPUTS.formatted("e.body");

  private static final String WITHOUT_KEYS =
      INPUTS.formatted(
          """
          case when (select m.revision from talma_indexed as m
            where m.type = e.type and m.name = e.name and m.index_name = ?) = $startMillis
          then null else e.body end\
          """);

  private static final String LOCK =
      "select s.type, s.name from $rows as r join talma_state as s on s.type = $type and s.name = r.name $skipStates";

  private static final String STARTS =
      "select e.type, e.name, $startMillis from $rows as r join talma_entry as e on e.type = $type and e.name = r.name and e.number = 1";

  private static final String ORPHANS =
      """
      select m.type, m.name from talma_indexed as m where m.type = ? and m.name > ?
        and m.name <= coalesce(cast(? as text), $lastText)
        and (select 1 from talma_state as s where s.type = m.type and s.name = m.name) is null
      order by m.name limit ?\
      """;

  @Override
  public Scan scan(String type, String index, String after) {
    return page(
        type, after, WITHOUT_KEYS, index, type, ColumnText.write(after), IndexRows.REPAIRED);
  }

  private Scan page(String type, String after, String sql, Object... parameters) {
    Scan page = sessions.read("fill an index", session -> inputs(session, type, sql, parameters));
    forgetOrphans(type, after, page.last());
    return page;
  }

  private static Scan inputs(JdbcSession session, String type, String sql, Object[] parameters)
      throws SQLException {
    List<Stale> inputs = new ArrayList<>();
    List<String> names = new ArrayList<>();
    JdbcSession.RowReader reader =
        row -> {
          names.add(ColumnText.read(row.getString(1)));
          String json = row.getString(3);
          if (json != null) {
            String text = InputIndexes.textOf(new JournalEntry(1, JournalRows.tagOf(row), json));
            inputs.add(new Stale(new ActorId(type, names.getLast()), 0, row.getLong(6), text));
          }
        };
    session.read(PostgresSession.PLANNED + sql, reader, parameters);
    return new Scan(
        inputs,
        names.size() == IndexRows.REPAIRED ? Optional.of(names.getLast()) : Optional.empty());
  }

  /// A database can have the keys of a workflow that the retention of format 6 has deleted.
  private void forgetOrphans(String type, String after, Optional<String> last) {
    List<ActorId> found = orphans(type, after, last);
    while (!found.isEmpty()) {
      ParameterTable names = ActorReadQueries.names(found);
      boolean _ =
          sessions.write(
              "check an index",
              session -> {
                IndexRows.forget(session, names);
                return true;
              });
      found = orphans(type, found.getLast().name(), last);
    }
  }

  private List<ActorId> orphans(String type, String after, Optional<String> last) {
    return sessions.read(
        "check an index",
        session -> {
          List<ActorId> found = new ArrayList<>();
          session.read(
              ORPHANS,
              row -> found.add(ActorReadQueries.actor(row)),
              type,
              ColumnText.write(after),
              last.<Object>map(ColumnText::write).orElse(JdbcSession.NO_TEXT),
              IndexRows.REPAIRED);
          return found;
        });
  }

  @Override
  public List<Indexed> indexed(String type, String after) {
    List<Stale> inputs =
        page(type, after, ALL, type, ColumnText.write(after), IndexRows.REPAIRED).stale();
    return inputs.isEmpty()
        ? List.of()
        : sessions.read("check an index", session -> withKeys(session, after, inputs));
  }

  /// A key of another start is reported with that time. So it differs from the right key, and is replaced.
  private static List<Indexed> withKeys(JdbcSession session, String after, List<Stale> inputs)
      throws SQLException {
    Map<String, Indexed> page = new LinkedHashMap<>();
    inputs.forEach(it -> page.put(it.actor().name(), new Indexed(it, new HashMap<>())));
    JdbcSession.RowReader reader =
        row -> {
          Indexed workflow = page.get(ColumnText.read(row.getString(1)));
          String[] pair = ColumnText.read(row.getString(2)).split(InputIndexes.SEPARATOR, 2);
          if (workflow != null && pair.length == 2) {
            String start = row.getString(3);
            boolean isCurrent = start.equals(ColumnText.write(startOf(workflow.state())));
            workflow
                .keys()
                .computeIfAbsent(pair[0], _ -> new HashSet<>())
                .add(isCurrent ? pair[1] : pair[1] + start);
          }
        };
    ActorId last = inputs.getLast().actor();
    session.read(
        PostgresSession.PLANNED + IndexRows.KEYS,
        reader,
        last.type(),
        ColumnText.write(after),
        ColumnText.write(last.name()));
    return List.copyOf(page.values());
  }

  private static Instant startOf(Stale input) {
    return Instant.ofEpochMilli(input.revision());
  }

  @Override
  public boolean repair(String index, Map<Stale, Set<String>> keys) {
    return ofStates.repairWith((session, some) -> replace(session, index, some), keys);
  }

  /// Reads the starts after it has the locks, so a workflow that was erased meanwhile gets no keys.
  private static Map<Stale, Set<String>> replace(
      JdbcSession session, String index, Map<Stale, Set<String>> keys) throws SQLException {
    Set<ActorId> held = new HashSet<>();
    ParameterTable names =
        ActorReadQueries.names(keys.keySet().stream().map(Stale::actor).toList());
    session.read(LOCK, names, row -> held.add(ActorReadQueries.actor(row)));
    Map<ActorId, Long> starts = new HashMap<>();
    session.read(STARTS, names, row -> starts.put(ActorReadQueries.actor(row), row.getLong(3)));
    Map<Stale, Set<String>> locked = new HashMap<>();
    var replacement = new IndexRows.Replacement();
    keys.forEach((input, its) -> {
      if (!held.contains(input.actor())) {
        locked.put(input, its);
      } else if (Objects.equals(starts.get(input.actor()), input.revision())) {
        replacement.addOfInput(input.actor(), index, its, startOf(input));
      }
    });
    replacement.write(session::write);
    return locked;
  }

  @Override
  public boolean needsScan(String type, String index) {
    return ofStates.needsScan(type, index);
  }

  @Override
  public boolean isFilled(String type, String index) {
    return ofStates.isFilled(type, index);
  }

  @Override
  public void markFilled(String type, String index) {
    ofStates.markFilled(type, index);
  }

  @Override
  public List<String> names(String type, String after, int limit, Instant now) {
    return ofStates.names(type, after, limit, now);
  }

  @Override
  public List<String> find(
      String type, String index, String key, String after, int limit, Instant now) {
    return ofStates.find(type, index, key, after, limit, now);
  }
}
