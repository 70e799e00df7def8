package dev.talma.store.internal.sql.tables;

import dev.talma.admin.UndeliveredMessageException;
import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.StatementSink;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongPredicate;

/// Erases an actor from all tables: see [Store#erase].
public final class SqlActorEraser {
  /// The kind of an erased request. The refusal of its id quotes this text after "it was a".
  public static final String KIND = "request whose data are erased";

  /// How long the id of an erased message outlasts the next attempt of its sender.
  public static final Duration REMEMBERED = Duration.ofDays(1);

  private static final String OWN = " where type = ? and name = ?";
  private static final String TO = " where target_type = ? and target_name = ?";

  private static final String TO_OTHERS = " and (target_type <> type or target_name <> name)";
  private static final String PARKED_TO_OTHERS =
      "select target_type, target_name, number, id from talma_failure"
          + OWN
          + TO_OTHERS
          + " and status in ('PARKED', 'PARTLY_DONE')";
  private static final String WAITING_TO_OTHERS =
      "select target_type, target_name, number, null from talma_message" + OWN + TO_OTHERS;

  private static final List<String> DELETED =
      List.of(
          "talma_timer" + OWN,
          "talma_entry" + OWN,
          "talma_index" + OWN,
          "talma_inbox" + OWN,
          "talma_message" + OWN,
          "talma_failure" + OWN);

  private static final List<String> OTHER_DATA =
      List.of(
          "talma_state" + OWN + " and (body is not null or label is not null)",
          "talma_event" + OWN + " and body is not null",
          "talma_reply" + OWN + " and message is null and coalesce(kind, '') <> '" + KIND + "'",
          "talma_message" + TO,
          "talma_failure" + TO);

  /// The row goes when its lease is over.
  private static final String EMPTY_STATE =
      "update talma_state set revision = 0, body = null, label = null, has_work = null, wake = null, expires = ?"
          + OWN;

  private static final String EMPTY_REPLIES =
      "update talma_reply set reply = null, body = null, failure = null, kind = ?"
          + OWN
          + " and message is null";

  private static final String MARK_HANDLED =
      """
      insert into talma_reply (type, name, request, at, sender_type, sender_name, message, kind) $values
      on conflict (type, name, request) do update set reply = null, at = excluded.at, kind = excluded.kind\
      """;

  private static final String DROP_FAILURES =
      """
      delete from talma_failure where id in (select r.id from $rows as r join talma_reply as a
        on a.type = $type and a.name = r.name and a.request = r.request where a.kind = '%s')\
      """
          .formatted(KIND);

  private SqlActorEraser() {}

  public static boolean hasData(JdbcSession session, ActorId actor) throws SQLException {
    for (List<String> places : List.of(OTHER_DATA, DELETED)) {
      for (String rows : places) {
        if (session.finds(
            "select 1 from " + rows + " limit 1", actor.type(), ColumnText.write(actor.name()))) {
          return true;
        }
      }
    }
    return ActionRows.hasTexts(session, actor);
  }

  public static boolean erase(
      JdbcSession session, ActorId actor, Instant now, LongPredicate mayDrop) throws SQLException {
    String type = actor.type();
    String name = ColumnText.write(actor.name());
    boolean hadRows = StoredMapMarkerColumns.erase(session, actor);
    LoadRows.fence(session, actor, now);
    requireDelivered(session, actor, mayDrop); // the fenced actor commits no further message
    boolean hadData = hadRows || hasData(session, actor);
    int _ = session.write(EMPTY_STATE, now.plus(Store.LEASE), type, name);
    int _ = session.write(EMPTY_REPLIES, KIND, type, name);
    eraseMessagesTo(session, actor, now);
    ActorLookupRows.countErasure(session, actor);
    for (String rows : DELETED) {
      int _ = session.write("delete from " + rows, type, name);
    }
    int _ = session.write("delete from talma_indexed" + OWN, type, name);
    int _ = session.write("delete from talma_ended" + OWN, type, name);
    EventWrites.erase(session, actor);
    ActionRows.erase(session, actor);
    return hadData;
  }

  private static void requireDelivered(JdbcSession session, ActorId actor, LongPredicate mayDrop)
      throws SQLException {
    for (String query : List.of(PARKED_TO_OTHERS, WAITING_TO_OTHERS)) {
      List<UndeliveredMessageException> found = new ArrayList<>();
      session.read(
          query,
          row -> {
            if (found.isEmpty() && !mayDrop.test(row.getLong(3))) {
              Optional<String> id = Optional.ofNullable(row.getString(4)).map(ColumnText::read);
              found.add(new UndeliveredMessageException(actor, ActorReadQueries.actor(row), id));
            }
          },
          actor.type(),
          ColumnText.write(actor.name()));
      if (!found.isEmpty()) {
        throw found.getFirst();
      }
    }
  }

  private static void eraseMessagesTo(JdbcSession session, ActorId actor, Instant now)
      throws SQLException {
    String name = ColumnText.write(actor.name());
    Set<MessageId> messages = new HashSet<>();
    List<Instant> attempts = new ArrayList<>(List.of(now));
    session.read(
        "delete from talma_message" + TO + " returning type, name, number",
        row -> messages.add(new MessageId(ActorReadQueries.actor(row), row.getLong(3))),
        actor.type(),
        name);
    session.read(
        "delete from talma_failure" + TO + " and reminder is null returning type, name, number, at",
        row -> {
          messages.add(new MessageId(ActorReadQueries.actor(row), row.getLong(3)));
          attempts.add(session.dialect.instant(row, 4));
        },
        actor.type(),
        name);
    Instant latest = Collections.max(attempts).plus(REMEMBERED);
    ParameterTable ids =
        new ParameterTable(
            "type text",
            "name text",
            "request text",
            "at timestamptz",
            "sender_type text",
            "sender_name text",
            "message bigint",
            "kind text");
    for (MessageId each : messages) {
      ids.add(
          actor.type(),
          name,
          ColumnText.writeRequest(each.toString()),
          latest,
          each.sender().type(),
          ColumnText.write(each.sender().name()),
          each.number(),
          KIND);
    }
    session.write(MARK_HANDLED, ids);
  }

  /// Deletes new failures of erased messages. A sender may store a failure after the erasure.
  static void dropFailures(StatementSink sink, List<CommitWriter.Entry> changes)
      throws SQLException {
    ParameterTable rows = new ParameterTable("id text", "type text", "name text", "request text");
    for (CommitWriter.Entry entry : changes) {
      for (StoredFailure each : entry.remarks().failures()) {
        if (each.reminder().isEmpty()) {
          rows.addFor(
              entry.change().actor(),
              ColumnText.write(each.id()),
              each.receiver().type(),
              ColumnText.write(each.receiver().name()),
              ColumnText.writeRequest(new MessageId(each.owner(), each.number()).toString()));
        }
      }
    }
    sink.write(DROP_FAILURES, rows);
  }
}
