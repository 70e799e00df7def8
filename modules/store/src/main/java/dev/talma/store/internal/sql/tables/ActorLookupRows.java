package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.jdbc.ActorLookups;
import dev.talma.plumbing.Life;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.MarkKind;
import dev.talma.store.internal.sql.jdbc.Sessions;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// The [ActorLookups] of a database. Only loaded actors cause these calls, so the tables exist.
public record ActorLookupRows(Sessions sessions) implements ActorLookups {
  /// A condition on `index_name` could make the planner read the lives of all actors.
  private static final String KEYS =
      "select index_name, key from talma_index where type = ? and name = ?";

  private static final String SENDERS =
      "select distinct type, name from talma_message where target_name = ? and target_type = ? limit ?";

  /// Notes the erasure of an actor, whose row the transaction has locked. Only a workflow reads the
  /// mark, so a store without workflows keeps nothing.
  static void countErasure(JdbcSession session, ActorId actor) throws SQLException {
    if (session.finds("select 1 from talma_entry limit 1")) {
      String hash = Life.hashOf(actor);
      int _ = MarkKind.ERASED.write(session, "", hash, erasures(session, hash) + 1);
    }
  }

  private static long erasures(JdbcSession session, String hash) throws SQLException {
    return MarkKind.ERASED.read(session, "", hash).orElse(0L);
  }

  @Override
  public long erasures(String hash) {
    return sessions.read("look for an erasure", session -> erasures(session, hash));
  }

  @Override
  public Optional<String> lifeId(ActorId actor) {
    return sessions.read(
        "read the life of an actor",
        session -> {
          List<String> ids = new ArrayList<>(1);
          session.read(
              KEYS,
              row -> {
                if (row.getString(1).equals(LIFE_INDEX)) {
                  ids.add(row.getString(2));
                }
              },
              actor.type(),
              ColumnText.write(actor.name()));
          return ids.stream().findFirst();
        });
  }

  @Override
  public List<ActorId> senders(ActorId receiver, int limit) {
    return sessions.read(
        "look for stored messages",
        session -> {
          List<ActorId> senders = new ArrayList<>();
          session.read(
              SENDERS,
              row -> senders.add(ActorReadQueries.actor(row)),
              ColumnText.write(receiver.name()),
              receiver.type(),
              limit);
          return senders;
        });
  }
}
