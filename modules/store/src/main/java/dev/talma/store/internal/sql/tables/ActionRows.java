package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.Sessions;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The table `talma_action`: what operators have done.
///
/// The journal would be the wrong place: a restart replaces it, and parked work has no journal. A
/// row is written before its action, so no change lacks a row. It has the workflow's id, so a
/// reused name inherits no history. It outlives the workflow, because questions about a refund come
/// late. An erasure keeps who has acted and when, because that is not the customer's data.
public record ActionRows(Sessions reads, Sessions writes) implements ActionLog {
  private static final int MOST_CLEANED = 1_000;
  private static final String COLUMNS =
      "type, name, id, instance, at, operator, verb, what, reason, status_before, trace, outcome, refusal";
  private static final String CLEAR =
      "update talma_action set what = '', reason = '', status_before = '', trace = '', refusal = '', ";

  private static final String EXPIRED =
      """
      select a.type, a.name, a.id, a.instance,
        (select %s from talma_state as s where s.type = a.type and s.name = a.name)
      from talma_action as a where a.expires <= ? order by a.expires limit ? $skip\
      """
          .formatted(ActorReadQueries.BEGINNING);

  private static final String STATE =
      "select body from talma_state where type = ? and name = ? and body is not null";

  private static final String POSTPONE =
      """
      update talma_action set expires = r.next from $rows as r
      where talma_action.type = $type and talma_action.name = r.name and talma_action.id = r.id\
      """;

  @Override
  public void add(Entry entry, ActorId owner) {
    Object[] values =
        written(
            entry.actor().type(),
            entry.actor().name(),
            entry.id(),
            entry.instance(),
            entry.time(),
            entry.operator(),
            entry.verb(),
            entry.what(),
            entry.reason(),
            entry.before(),
            entry.trace(),
            entry.outcome().name(),
            entry.refusal(),
            owner.type(),
            owner.name(),
            entry.time().plus(RETENTION));
    String sql =
        "insert into talma_action (%s, owner_type, owner_name, expires) values (?%s) on conflict do nothing"
            .formatted(COLUMNS, ", ?".repeat(values.length - 1));
    int _ = writes.write("record the action of an operator", session -> session.write(sql, values));
  }

  @Override
  public void settle(Entry entry, Optional<String> refusal) {
    Outcome outcome = refusal.isEmpty() ? Outcome.DONE : Outcome.REFUSED;
    Object[] values =
        written(
            outcome.name(),
            refusal.orElse(""),
            entry.actor().type(),
            entry.actor().name(),
            entry.id());
    String sql =
        "update talma_action set outcome = ?, refusal = ? where type = ? and name = ? and id = ?";
    int _ = writes.write("record the action of an operator", session -> session.write(sql, values));
  }

  @Override
  public List<Entry> last(Optional<ActorId> actor, int limit) {
    // With a plain `at`, the server could search the entries of one actor in the index of all
    // times.
    String sql =
        actor.isEmpty()
            ? "select %s from talma_action order by at desc, id desc limit ?"
            : "select %s from talma_action where type = ? and name in (?, ?) order by coalesce(at, at) desc, id desc limit ?";
    Object[] values =
        actor
            .map(it -> written(it.type(), it.name(), ActionLog.erased(it).name(), limit))
            .orElseGet(() -> written(limit));
    return reads.list(
        "read the actions of operators",
        session -> {
          List<Entry> entries = new ArrayList<>();
          if (hasTable(session)) {
            session.read(sql.formatted(COLUMNS), row -> entries.add(entry(session, row)), values);
          }
          return entries;
        });
  }

  private static Entry entry(JdbcSession session, ResultSet row) throws SQLException {
    return new Entry(
        text(row, 3),
        ActorReadQueries.actor(row),
        text(row, 4),
        session.dialect.instant(row, 5),
        text(row, 6),
        text(row, 7),
        text(row, 8),
        text(row, 9),
        text(row, 10),
        text(row, 11),
        Outcome.valueOf(text(row, 12)),
        text(row, 13));
  }

  private static String text(ResultSet row, int column) throws SQLException {
    return ColumnText.read(row.getString(column));
  }

  private static Object[] written(Object... values) {
    return Stream.of(values)
        .map(it -> it instanceof String text ? ColumnText.write(text) : it)
        .toArray();
  }

  /// A tool may look at tables of format 4 or earlier.
  private static boolean hasTable(JdbcSession session) throws SQLException {
    return session.finds("$exists", "talma_action");
  }

  /// Whether an erasure would clear an entry.
  static boolean hasTexts(JdbcSession session, ActorId actor) throws SQLException {
    Object[] key = written(actor.type(), actor.name());
    return hasTable(session)
        && (session.finds("select 1 from talma_action where type = ? and name = ? limit 1", key)
            || session.finds(
                "select 1 from talma_action where owner_type = ? and owner_name = ? limit 1", key));
  }

  static void erase(JdbcSession session, ActorId actor) throws SQLException {
    Object[] values = written(ActionLog.erased(actor).name(), actor.type(), actor.name());
    int _ = session.write(CLEAR + "name = ? where type = ? and name = ?", values);
    int _ = session.write(CLEAR + "owner_name = ? where owner_type = ? and owner_name = ?", values);
  }

  /// Deletes old entries. Those of a stored workflow get another day. {@return whether more are due}
  static boolean clean(JdbcSession session, StaleOperatorActionCheck owners, Instant now)
      throws SQLException {
    List<Expired> due = new ArrayList<>();
    session.read(
        EXPIRED,
        row ->
            due.add(
                new Expired(
                    row.getString(1),
                    row.getString(2),
                    row.getString(3),
                    text(row, 4),
                    row.getString(5))),
        now,
        MOST_CLEANED);
    ParameterTable old = new ParameterTable("type text", "name text", "id text");
    ParameterTable kept = new ParameterTable("type text", "name text", "id text");
    for (Expired each : due) {
      (isOfStoredWorkflow(session, owners, each) ? kept : old).add(each.type, each.name, each.id);
    }
    session.write("delete from talma_action where $keys", old);
    session.write(
        POSTPONE,
        kept.plus("next timestamptz", _ -> ColumnText.write(now.plus(Duration.ofDays(1)))));
    return old.values.size() + kept.values.size() == MOST_CLEANED;
  }

  /// @param beginning that of the actor's state; null if it has none
  private record Expired(
      String type, String name, String id, String instance, @Nullable String beginning) {}

  /// In doubt, an entry stays as long as its name has a state.
  private static boolean isOfStoredWorkflow(
      JdbcSession session, StaleOperatorActionCheck owners, Expired entry) throws SQLException {
    if (entry.instance.isEmpty() || entry.beginning == null) {
      return false;
    }
    Optional<Boolean> isOwner = owners.isOwner(entry.type, entry.beginning, entry.instance);
    if (isOwner.isPresent() || !owners.knows(entry.type)) {
      return isOwner.orElse(true);
    }
    List<String> whole = new ArrayList<>();
    session.read(STATE, row -> whole.add(row.getString(1)), entry.type, entry.name);
    return whole.stream()
        .anyMatch(state -> owners.isOwner(entry.type, state, entry.instance).orElse(true));
  }
}
