package dev.talma.store.internal.sql.tables;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.Store.Owned;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.StoredTimer;
import dev.talma.store.internal.sql.jdbc.ColumnText;
import dev.talma.store.internal.sql.jdbc.JdbcSession;
import dev.talma.store.internal.sql.jdbc.ParameterTable;
import dev.talma.store.internal.sql.jdbc.StatementSink;
import dev.talma.store.internal.sql.postgres.GroupCommit;
import dev.talma.store.internal.sql.postgres.PostgresSession;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// Writes changes into the tables: first the [states][FencedStateWriter], whose fence may reject a
/// change, and then the other parts of the accepted changes.
public final class CommitWriter {
  private static final String ADD_TIMERS =
      """
      insert into talma_timer (type, name, key, due, period, message) $values
      on conflict (type, name, key) do update set
        due = excluded.due, period = excluded.period, message = excluded.message\
      """;
  private static final String END_TIMERS =
      PostgresSession.BY_KEY + "delete from talma_timer as t $matching";
  private static final String ADD_MESSAGES =
      "insert into talma_message (type, name, number, target_type, target_name, sent, message) $values";
  private static final String CONFIRM_MESSAGES =
      PostgresSession.BY_KEY + "delete from talma_message as t $matching";
  private static final String ADD_REPLIES =
      """
      insert into talma_reply
        (type, name, request, at, reply, sender_type, sender_name, message, kind, body, failure)
      $values\
      """;

  /// A row that has a reply is replaced only for a request that was handled anew, with another hash.
  private static final String REPLACE_REPLIES =
      PostgresSession.BY_KEY
          + """
          update talma_reply set at = r.at, reply = r.reply, failure = r.failure, kind = r.kind,
            body = case when talma_reply.reply is null then talma_reply.body else r.body end
          from $rows as r
          where talma_reply.type = $type and talma_reply.name = r.name
            and talma_reply.request = r.request\
          """;

  private CommitWriter() {}

  /// A change with all its parts.
  ///
  /// @param mayBeNew whether the change adds the row of its actor if there is none
  public record Entry(Change change, Remarks remarks, Attachments attachments, boolean mayBeNew) {
    List<RowStore.Update> rows() {
      return attachments.rows();
    }
  }

  /// Writes a group of changes. {@return the outcome for each actor}
  ///
  /// @param checksBatches whether the ids of [batches][EventRows] are checked by separate
  ///   statements. That takes further round trips, so the mode must be [JdbcSession.Mode#WRITE]
  public static Map<ActorId, Outcome> write(
      JdbcSession session, List<Entry> entries, boolean checksBatches) throws SQLException {
    Set<ActorId> accepted = HashSet.newHashSet(entries.size());
    if (session instanceof PostgresSession postgres) {
      var commit = new GroupCommit(postgres, entries.size());
      FencedStateWriter.write(commit, entries);
      writeParts(commit, entries);
      if (!checksBatches) {
        EventWrites.add(commit, entries);
      }
      commit.send(row -> accepted.add(ActorReadQueries.actor(row)));
    } else {
      List<Entry> written = FencedStateWriter.write(session, entries);
      written.forEach(entry -> accepted.add(entry.change.actor()));
      writeParts(session::write, written);
    }
    if (checksBatches) {
      EventWrites.addSeparately(
          session, entries.stream().filter(it -> accepted.contains(it.change.actor())).toList());
    }
    return outcomes(session, entries, accepted);
  }

  /// The fence also rejects a change that is stored already, because its answer was lost.
  private static Map<ActorId, Outcome> outcomes(
      JdbcSession session, List<Entry> entries, Set<ActorId> accepted) throws SQLException {
    Map<ActorId, Outcome> outcomes = HashMap.newHashMap(entries.size());
    accepted.forEach(actor -> outcomes.put(actor, new Outcome.Stored()));
    if (accepted.size() == entries.size()) {
      return outcomes;
    }
    List<Change> rejected =
        entries.stream().map(Entry::change).filter(it -> !accepted.contains(it.actor())).toList();
    Map<Owned, Long> revisions =
        ActorReadQueries.revisions(session, rejected.stream().map(CommitWriter::owned).toList());
    for (Change change : rejected) {
      boolean isRepeat = Objects.equals(revisions.get(owned(change)), change.revision());
      if (isRepeat) {
        session.awaitSafety(); // the earlier attempt was never confirmed
      }
      outcomes.put(change.actor(), isRepeat ? new Outcome.Stored() : new Outcome.NotOwner());
    }
    return outcomes;
  }

  private static Owned owned(Change change) {
    return new Owned(change.actor(), change.epoch());
  }

  private static ParameterTable timers(List<Entry> entries) {
    ParameterTable timers =
        new ParameterTable(
            "type text", "name text", "key text", "due timestamptz", "period text", "message json");
    for (Entry entry : entries) {
      for (StoredTimer timer : entry.change.timers()) {
        timers.add(
            entry.change.actor().type(),
            ColumnText.write(entry.change.actor().name()),
            ColumnText.write(timer.key()),
            timer.due(),
            timer.period().map(Duration::toString).orElse(null),
            timer.message());
      }
    }
    return timers;
  }

  /// Writes all data of the changed actors, except their states and their new events.
  private static void writeParts(StatementSink sink, List<Entry> entries) throws SQLException {
    ParameterTable endedTimers = new ParameterTable("type text", "name text", "key text");
    ParameterTable messages =
        new ParameterTable(
            "type text",
            "name text",
            "number bigint",
            "target_type text",
            "target_name text",
            "sent timestamptz",
            "message json");
    ParameterTable confirmed = new ParameterTable("type text", "name text", "number bigint");
    ParameterTable replies = replies();
    ParameterTable lateReplies = replies();
    for (Entry entry : entries) {
      Change change = entry.change;
      String type = change.actor().type();
      String name = ColumnText.write(change.actor().name());
      for (String key : change.endedTimers()) {
        endedTimers.add(type, name, ColumnText.write(key));
      }
      for (StoredMessage message : change.sent()) {
        messages.add(
            type,
            name,
            message.number(),
            message.target().type(),
            ColumnText.write(message.target().name()),
            message.sent(),
            message.message());
      }
      for (Long number : change.confirmed()) {
        confirmed.add(type, name, number);
      }
      change.replies().forEach(reply -> add(replies, entry, reply));
      change.lateReplies().forEach(reply -> add(lateReplies, entry, reply));
    }
    sink.write(END_TIMERS, endedTimers);
    sink.write(ADD_TIMERS, timers(entries));
    sink.write(CONFIRM_MESSAGES, confirmed);
    sink.write(ADD_MESSAGES, messages);
    sink.write(ADD_REPLIES, replies);
    sink.write(REPLACE_REPLIES, lateReplies);
    FailureRows.write(sink, entries);
    JournalRows.write(sink, entries);
    EndedRows.write(sink, entries);
    IndexRows.write(sink, entries);
    EventWrites.deleteOld(sink, entries);
    InboxRows.write(sink, entries);
    MapRows.write(sink, entries);
  }

  private static ParameterTable replies() {
    return new ParameterTable(
        "type text",
        "name text",
        "request text",
        "at timestamptz",
        "reply json",
        "sender_type text",
        "sender_name text",
        "message bigint",
        "kind text",
        "body json",
        "failure text");
  }

  private static void add(ParameterTable replies, Entry entry, StoredReply reply) {
    ActorId actor = entry.change.actor();
    Optional<RequestNote> note = Optional.ofNullable(entry.remarks.notes().get(reply.request()));
    replies.add(
        actor.type(),
        ColumnText.write(actor.name()),
        ColumnText.writeRequest(reply.request()),
        reply.at(),
        reply.reply().isEmpty() ? null : reply.reply(),
        reply.message().map(message -> message.sender().type()).orElse(null),
        reply.message().map(message -> ColumnText.write(message.sender().name())).orElse(null),
        reply.message().map(MessageId::number).orElse(null),
        note.map(RequestNote::kind).orElse(null),
        note.flatMap(RequestNote::request).orElse(null),
        note.flatMap(RequestNote::failure).map(ColumnText::write).orElse(null));
  }
}
