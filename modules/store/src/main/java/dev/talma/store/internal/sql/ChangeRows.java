package dev.talma.store.internal.sql;

import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.JournalChange;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.StoredTimer;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// Writes changes into the tables.
final class ChangeRows {
  /// A change that keeps an expired state does not shorten the lease of its row.
  static final String UPDATE =
      """
      update talma_state set %s
        revision = r.revision, wake = r.wake, changed = r.changed,
        expires = case when r.kept and talma_state.body is null and talma_state.expires > r.expires
          then talma_state.expires else r.expires end,
        body = case when r.kept then talma_state.body else r.body end
      from (select * from $rows as r $order) as r
      where talma_state.type = $type and talma_state.name = r.name
        and talma_state.epoch = r.epoch and talma_state.revision = r.revision - 1
      returning talma_state.type, talma_state.name\
      """;

  private static final String CHANGE = PostgresSession.BY_KEY + UPDATE.formatted("");

  /// The rows that a load would have added, for the other statements.
  private static final String ADD_EMPTY =
      """
      insert into talma_state (type, name, epoch, revision, changed, expires, holder)
      select r.type, r.name, r.epoch, 0, r.changed, r.expires, $holder from $rows as r $order on conflict do nothing\
      """;

  private static final String[] COLUMNS = {
    "type text",
    "name text",
    "epoch bigint",
    "revision bigint",
    "wake timestamptz",
    "expires timestamptz",
    "changed timestamptz",
    "kept boolean",
    "body json",
    "label text",
    "has_work boolean"
  };

  /// How many of the [#COLUMNS] a statement without journals has.
  private static final int PLAIN = 9;

  /// As [#CHANGE], for one row. SQLite needs a third of the time for this form.
  private static final String CHANGE_ONE =
      """
      update talma_state set
        revision = ?4, wake = ?5, changed = ?7, body = case when ?8 then body else ?9 end,
        expires = case when ?8 and body is null and expires > ?6 then expires else ?6 end
      where type = ?1 and name = ?2 and epoch = ?3 and revision = ?4 - 1\
      """;

  private static final String REPEATED =
      """
      select s.type, s.name from $rows as r join talma_state as s
      on s.type = $type and s.name = r.name and s.epoch = r.epoch and s.revision = r.revision\
      """;
  private static final String ADD_TIMERS =
      """
      insert into talma_timer (type, name, key, due, period, message) $values
      on conflict (type, name, key) do update set
        due = excluded.due, period = excluded.period, message = excluded.message\
      """;
  private static final String END_TIMERS = "delete from talma_timer where $keys";
  private static final String ADD_MESSAGES =
      "insert into talma_message (type, name, number, target_type, target_name, sent, message) $values";
  private static final String CONFIRM_MESSAGES = "delete from talma_message where $keys";
  private static final String ADD_REPLIES =
      """
      insert into talma_reply
        (type, name, request, at, reply, sender_type, sender_name, message, kind, body, failure)
      $values\
      """;
  private static final String REPLACE_REPLIES =
      """
      update talma_reply set at = r.at, reply = r.reply, failure = r.failure from $rows as r
      where talma_reply.type = $type and talma_reply.name = r.name
        and talma_reply.request = r.request\
      """;

  private ChangeRows() {}

  /// A change with all its parts.
  ///
  /// @param mayBeNew whether the change adds the row of its actor if there is none
  record Entry(Change change, Remarks remarks, Attachments attachments, boolean mayBeNew) {
    List<RowStore.Update> rows() {
      return attachments.rows();
    }
  }

  /// {@return whether one statement writes a group of changes}
  static boolean isOneStatement(Database database, List<Entry> group) {
    return database.writesGroupsAtOnce()
        && (group.stream().noneMatch(ChangeRows::hasParts)
            || fitsChangeWithJournals(group)
            || onlyPutsRows(group));
  }

  /// Whether [MapRows#CHANGE_AND_PUT] writes all of a group.
  private static boolean onlyPutsRows(List<Entry> group) {
    return group.stream().anyMatch(entry -> !entry.rows().isEmpty())
        && group.stream().noneMatch(entry -> hasPartsBesideRows(entry) || MapRows.deletes(entry));
  }

  private static boolean fitsChangeWithJournals(List<Entry> group) {
    return group.stream().anyMatch(entry -> entry.remarks.journal().isPresent())
        && group.stream()
            .allMatch(
                entry ->
                    entry.rows().isEmpty()
                        && !needsFurtherStatements(entry)
                        && JournalStatement.canWriteState(entry));
  }

  /// {@return whether a change writes more than the state of its actor}
  private static boolean hasParts(Entry entry) {
    return !entry.rows().isEmpty() || hasPartsBesideRows(entry);
  }

  private static boolean hasPartsBesideRows(Entry entry) {
    return needsFurtherStatements(entry)
        || !entry.change.timers().isEmpty()
        || entry.remarks.journal().isPresent();
  }

  private static boolean needsFurtherStatements(Entry entry) {
    Change change = entry.change;
    return !(entry.remarks.failures().isEmpty()
        && entry.remarks.endedFailures().isEmpty()
        && entry.remarks.journal().filter(JournalChange::clears).isEmpty()
        && entry.remarks.keys().isEmpty()
        && entry.remarks.events().isEmpty()
        && change.endedTimers().isEmpty()
        && change.sent().isEmpty()
        && change.confirmed().isEmpty()
        && change.replies().isEmpty()
        && change.lateReplies().isEmpty());
  }

  /// Writes a group of changes. {@return the outcome for each actor}
  static Map<ActorId, Outcome> write(Session session, List<Entry> entries) throws SQLException {
    List<Change> group = entries.stream().map(Entry::change).toList();
    boolean hasAll = session.database.writesGroupsAtOnce() && fitsChangeWithJournals(entries);
    boolean putsRows = session.database.writesGroupsAtOnce() && onlyPutsRows(entries);

    Map<ActorId, Outcome> outcomes = HashMap.newHashMap(group.size());
    Session.RowReader stored = row -> outcomes.put(ActorRows.actor(row), new Outcome.Stored());
    List<Entry> first = entries.stream().filter(Entry::mayBeNew).toList();
    if (!hasAll) {
      session.write(ADD_EMPTY, states(first, false));
    }
    if (hasAll) {
      JournalStatement.run(session, entries, stored);
    } else if (putsRows) {
      Rows withPuts =
          states(entries, false).plus("puts boolean", i -> MapRows.puts(entries.get(i)));
      session.read(MapRows.CHANGE_AND_PUT, List.of(withPuts, MapRows.put(entries)), stored);
    } else if (session.database.writesGroupsAtOnce()) {
      session.read(CHANGE, states(entries, false), stored);
    } else {
      int[] changed = session.runEach(CHANGE_ONE, states(entries, false).values);
      for (int i = 0; i < changed.length; i++) {
        if (changed[i] > 0) {
          outcomes.put(group.get(i).actor(), new Outcome.Stored());
        }
      }
    }
    List<Entry> withParts =
        entries.stream()
            .filter(
                entry ->
                    !hasAll
                        && !putsRows
                        && hasParts(entry)
                        && outcomes.containsKey(entry.change.actor()))
            .toList();
    if (!withParts.isEmpty()) {
      writeParts(session, withParts);
    }
    if (outcomes.size() < group.size()) {
      int written = outcomes.size();
      session.read(REPEATED, states(entries, false), stored);
      if (outcomes.size() > written) {
        session.awaitSafety(); // the earlier attempt was never confirmed
      }
      for (Change change : group) {
        outcomes.putIfAbsent(change.actor(), new Outcome.NotOwner());
      }
    }
    return outcomes;
  }

  static Rows states(List<Entry> entries, boolean withJournals) {
    Rows rows = new Rows(withJournals ? COLUMNS : Arrays.copyOf(COLUMNS, PLAIN));
    Instant now = Instant.now();
    for (Entry entry : entries) {
      Change change = entry.change;
      @Nullable Object[] row = {
        change.actor().type(),
        Texts.write(change.actor().name()),
        change.epoch(),
        change.revision(),
        change.wake().orElse(null),
        change.expires().orElse(null),
        now,
        change.state() instanceof StateChange.Kept,
        change.state() instanceof StateChange.Replaced(String text) ? text : null
      };
      if (withJournals) {
        Optional<JournalChange> journal = entry.remarks.journal();
        row = Arrays.copyOf(row, COLUMNS.length);
        row[PLAIN] = journal.flatMap(JournalChange::label).map(Texts::write).orElse(null);
        row[PLAIN + 1] = journal.map(JournalChange::hasWork).orElse(null);
      }
      rows.add(row);
    }
    return rows;
  }

  static Rows timers(List<Entry> entries) {
    Rows timers =
        new Rows(
            "type text", "name text", "key text", "due timestamptz", "period text", "message json");
    for (Entry entry : entries) {
      for (StoredTimer timer : entry.change.timers()) {
        timers.add(
            entry.change.actor().type(),
            Texts.write(entry.change.actor().name()),
            Texts.write(timer.key()),
            timer.due(),
            timer.period().map(Duration::toString).orElse(null),
            timer.message());
      }
    }
    return timers;
  }

  /// Writes all data of the changed actors, except their states.
  private static void writeParts(Session session, List<Entry> entries) throws SQLException {
    Rows endedTimers = new Rows("type text", "name text", "key text");
    Rows messages =
        new Rows(
            "type text",
            "name text",
            "number bigint",
            "target_type text",
            "target_name text",
            "sent timestamptz",
            "message json");
    Rows confirmed = new Rows("type text", "name text", "number bigint");
    Rows replies = replies();
    Rows lateReplies = replies();
    for (Entry entry : entries) {
      Change change = entry.change;
      String type = change.actor().type();
      String name = Texts.write(change.actor().name());
      for (String key : change.endedTimers()) {
        endedTimers.add(type, name, Texts.write(key));
      }
      for (StoredMessage message : change.sent()) {
        messages.add(
            type,
            name,
            message.number(),
            message.target().type(),
            Texts.write(message.target().name()),
            message.sent(),
            message.message());
      }
      for (Long number : change.confirmed()) {
        confirmed.add(type, name, number);
      }
      change.replies().forEach(reply -> add(replies, entry, reply));
      change.lateReplies().forEach(reply -> add(lateReplies, entry, reply));
    }
    session.write(END_TIMERS, endedTimers);
    session.write(ADD_TIMERS, timers(entries));
    session.write(CONFIRM_MESSAGES, confirmed);
    session.write(ADD_MESSAGES, messages);
    session.write(ADD_REPLIES, replies);
    session.write(REPLACE_REPLIES, lateReplies);
    FailureRows.write(session, entries.stream().map(Entry::remarks).toList());
    JournalRows.write(session, entries);
    EndedRows.write(session, entries);
    IndexRows.write(session, entries);
    EventRows.write(session, entries);
    InboxRows.write(session, entries);
    MapRows.write(session, entries);
  }

  private static Rows replies() {
    return new Rows(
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

  private static void add(Rows replies, Entry entry, StoredReply reply) {
    ActorId actor = entry.change.actor();
    Optional<RequestNote> note = Optional.ofNullable(entry.remarks.notes().get(reply.request()));
    replies.add(
        actor.type(),
        Texts.write(actor.name()),
        Texts.writeRequest(reply.request()),
        reply.at(),
        reply.reply().isEmpty() ? null : reply.reply(),
        reply.message().map(message -> message.sender().type()).orElse(null),
        reply.message().map(message -> Texts.write(message.sender().name())).orElse(null),
        reply.message().map(MessageId::number).orElse(null),
        note.map(RequestNote::kind).orElse(null),
        note.flatMap(RequestNote::request).orElse(null),
        note.flatMap(RequestNote::failure).map(Texts::write).orElse(null));
  }
}
