package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.EndedActors;
import dev.talma.durable.JournalChange;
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
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/// The table `talma_ended`: when actors have ended, and with which label. A mark can stay when its
/// actor continues. It then does not count, because the label has changed, or the actor has a
/// reminder.
public final class EndedRows implements EndedActors {
  /// The greatest number of actors that one call deletes.
  private static final int MOST = 1_000;

  private static final String MARK =
      """
      insert into talma_ended (type, name, label, at) $values
      on conflict (type, name) do update set label = excluded.label, at = excluded.at\
      """;

  /// Whether the mark `e` counts, and nothing keeps the state `s`. A parked message of an actor to
  /// itself, such as a signal that a workflow has not read, needs no state to stay parked.
  private static final String IS_FREE =
      """
      s.label is not distinct from e.label and s.wake is null
        and not exists (select 1 from talma_failure as f where f.type = s.type and f.name = s.name
          and not (f.status = 'PARKED' and f.reminder is null
            and f.target_type = f.type and f.target_name = f.name))\
      """;

  /// The marks that are due, without those of actors that have to stay.
  private static final String DUE =
      """
      select e.type, e.name from talma_ended as e where e.type = ? and e.at <= ?
        and coalesce((select s.label is distinct from e.label or (%s)
                      from talma_state as s where s.type = e.type and s.name = e.name), true)
      order by e.at limit ?\
      """
          .formatted(IS_FREE);

  /// The lock on a state keeps its mark as it is. The next statement sees the last of both.
  private static final String LOCK =
      PostgresSession.BY_KEY
          + "select s.type, s.name from $rows as r join talma_state as s on s.type = $type and s.name = r.name $skipStates";

  private static final String FREE =
      PostgresSession.PLANNED
          + """
          select r.type, r.name from $rows as r
          where (select e.at <= r.latest and %s from talma_ended as e
                 join talma_state as s on s.type = e.type and s.name = e.name
                 where e.type = r.type and e.name = r.name)\
          """
              .formatted(IS_FREE);

  /// Keeps a mark that counts, and one that a commit has renewed meanwhile.
  private static final String UNMARK =
      PostgresSession.PLANNED
          + """
          delete from talma_ended as e where $keys and at <= ? and not exists
            (select 1 from talma_state as s where s.type = e.type and s.name = e.name
               and s.label is not distinct from e.label)\
          """;

  private final Sessions sessions;
  private final TableProvisioner tables;

  /// Long journals can make a group too slow. Then the groups are smaller until none is due.
  private volatile int groupSize = MOST;

  public EndedRows(Sessions sessions, TableProvisioner tables) {
    this.sessions = sessions;
    this.tables = tables;
  }

  /// {@return the marks of changes}
  private static ParameterTable marks(List<CommitWriter.Entry> changes) {
    ParameterTable rows =
        new ParameterTable("type text", "name text", "label text", "at timestamptz");
    for (CommitWriter.Entry each : changes) {
      ActorId actor = each.change().actor();
      JournalChange journal = each.remarks().journal().orElse(null);
      if (journal != null && each.attachments().ended().isPresent()) {
        rows.add(
            actor.type(),
            ColumnText.write(actor.name()),
            journal.label().map(ColumnText::write).orElse(null),
            each.attachments().ended().get());
      }
    }
    return rows;
  }

  /// Writes the marks of changes.
  static void write(StatementSink sink, List<CommitWriter.Entry> changes) throws SQLException {
    sink.write(MARK, marks(changes));
  }

  /// Gives a reader the name of each actor that [#deleteUntil] would delete.
  public static void list(JdbcSession session, String type, Instant latest, Consumer<String> names)
      throws SQLException {
    if (session.finds("$exists", "talma_ended")) {
      session.read(
          "select e.name from talma_ended as e join talma_state as s on s.type = e.type and s.name = e.name where e.type = ? and e.at <= ? and "
              + IS_FREE,
          row -> names.accept(ColumnText.read(row.getString(1))),
          type,
          latest);
    }
  }

  @Override
  public boolean deleteUntil(String type, Instant latest) {
    if (!tables.exist(Set.of(type))) {
      return false;
    }
    int most = groupSize;
    List<ActorId> due = new ArrayList<>();
    boolean _ =
        sessions.read(
            "look for ended actors",
            session -> {
              due.clear();
              session.read(DUE, row -> due.add(ActorReadQueries.actor(row)), type, latest, most);
              return true;
            });
    try {
      boolean hasMore = !due.isEmpty() && delete(due, latest) > 0 && due.size() == most;
      groupSize = hasMore ? most : MOST;
      return hasMore;
    } catch (Sessions.FailedException failure) {
      if (failure.trouble != SqlDialect.Trouble.SLOW || due.size() == 1) {
        throw failure;
      }
      groupSize = due.size() / 2;
      return true;
    }
  }

  private int delete(List<ActorId> due, Instant latest) {
    return sessions.run(
        "delete ended actors",
        JdbcSession.Mode.WRITE,
        Sessions.Patience.of(due.size()),
        session -> delete(session, due, latest));
  }

  /// {@return how many actors are deleted}
  private static int delete(JdbcSession session, List<ActorId> due, Instant latest)
      throws SQLException {
    ParameterTable locked = new ParameterTable("type text", "name text", "latest timestamptz");
    session.read(
        LOCK,
        ActorReadQueries.names(due),
        row -> locked.add(row.getString(1), row.getString(2), latest));
    ParameterTable free = new ParameterTable("type text", "name text");
    session.read(FREE, locked, row -> free.add(row.getString(1), row.getString(2)));
    session.write("delete from talma_entry where $keys", free);
    session.write("delete from talma_state where $keys", free);
    if (IndexRows.hasAny(session, due.getFirst().type())) {
      IndexRows.forget(session, free);
    }
    session.write(UNMARK, ActorReadQueries.names(due), latest);
    return free.values.size();
  }
}
