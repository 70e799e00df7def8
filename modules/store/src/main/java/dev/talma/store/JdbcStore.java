package dev.talma.store;

import static java.util.Objects.requireNonNull;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Change.StateChange;
import dev.talma.durable.Loaded;
import dev.talma.durable.References;
import dev.talma.durable.Store;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredReply.MessageId;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;

/// Stores the data of actors in an SQL database.
///
/// Each statement handles a group of actors. PostgreSQL gets the parameters of the whole group as
/// arrays, in one round trip. SQLite runs the statement once for each row, which is fast, because
/// SQLite runs in the same process.
final class JdbcStore implements Store {
  /// The greatest number of characters that one transaction writes. A single change with more
  /// characters gets its own transaction.
  private static final int GROUP = 16 * 1024 * 1024;

  /// The greatest number of rows that one call of [#clean] deletes from each table.
  private static final int CLEANED = 10_000;

  private static final String LOAD =
      """
      insert into talma_state as s (type, name, epoch, revision, changed)
      select r.type, r.name, $epoch, 0, r.now from $rows as r where true $order
      on conflict (type, name) do update set
        epoch = $epoch,
        body = case when s.expires <= excluded.changed then null else s.body end,
        expires = case when s.expires <= excluded.changed then null else s.expires end
      returning type, name, epoch, revision, body\
      """;
  private static final String READ =
      """
      select s.type, s.name, s.epoch, s.revision,
        case when s.expires <= r.now then null else s.body end
      from $rows as r join talma_state as s on s.type = r.type and s.name = r.name\
      """;
  private static final String TIMERS =
      """
      select t.type, t.name, t.key, t.due, t.period, t.message
      from $rows as r join talma_timer as t on t.type = r.type and t.name = r.name
      order by t.due, t.key\
      """;
  private static final String OUTBOX =
      """
      select m.type, m.name, m.number, m.target_type, m.target_name, m.sent, m.message
      from $rows as r join talma_message as m on m.type = r.type and m.name = r.name
      order by m.number\
      """;

  private static final String CHANGE =
      """
      update talma_state set
        revision = r.revision, wake = r.wake, expires = r.expires, changed = r.changed,
        body = case when r.kept then talma_state.body else r.body end
      from (select * from $rows as r where true $order) as r
      where talma_state.type = r.type and talma_state.name = r.name
        and talma_state.epoch = r.epoch and talma_state.revision = r.revision - 1
      returning talma_state.type, talma_state.name\
      """;
  private static final String REPEATED =
      """
      select s.type, s.name from $rows as r join talma_state as s
      on s.type = r.type and s.name = r.name and s.epoch = r.epoch and s.revision = r.revision\
      """;
  private static final String ADD_TIMERS =
      """
      insert into talma_timer (type, name, key, due, period, message)
      select r.type, r.name, r.key, r.due, r.period, r.message from $rows as r where true
      on conflict (type, name, key) do update set
        due = excluded.due, period = excluded.period, message = excluded.message\
      """;
  private static final String END_TIMERS =
      """
      delete from talma_timer
      where (type, name, key) in (select r.type, r.name, r.key from $rows as r)\
      """;
  private static final String ADD_MESSAGES =
      """
      insert into talma_message (type, name, number, target_type, target_name, sent, message)
      select r.type, r.name, r.number, r.target_type, r.target_name, r.sent, r.message
      from $rows as r\
      """;
  private static final String CONFIRM_MESSAGES =
      """
      delete from talma_message
      where (type, name, number) in (select r.type, r.name, r.number from $rows as r)\
      """;
  private static final String ADD_REPLIES =
      """
      insert into talma_reply
        (type, name, request, at, reply, sender_type, sender_name, message)
      select r.type, r.name, r.request, r.at, r.reply, r.sender_type, r.sender_name, r.message
      from $rows as r\
      """;
  private static final String REPLACE_REPLIES =
      """
      update talma_reply set at = r.at, reply = r.reply from $rows as r
      where talma_reply.type = r.type and talma_reply.name = r.name
        and talma_reply.request = r.request\
      """;

  private static final String OWNERS =
      """
      select s.type, s.name, s.epoch from $rows as r join talma_state as s
      on s.type = r.type and s.name = r.name and s.epoch = r.epoch\
      """;
  private static final String REPLIES =
      """
      select a.type, a.name, a.request, a.at, a.reply from $rows as r join talma_reply as a
      on a.type = r.type and a.name = r.name and a.request = r.request\
      """;
  private static final String DUE =
      "select type, name from talma_state where type = ? and wake <= ? order by wake limit ?";
  private static final String CLEAN_REPLIES =
      """
      with old as materialized
        (select type, name, request from talma_reply
        where message is null and at < ? order by at limit ? $skip)
      delete from talma_reply where (type, name, request) in (select type, name, request from old)\
      """;
  private static final String CLEAN_HANDLED =
      """
      with old as materialized
        (select r.type, r.name, r.request from talma_reply as r
        where r.message is not null and r.at < ? and (r.at < ? or not exists
          (select 1 from talma_message as m
          where m.type = r.sender_type and m.name = r.sender_name and m.number = r.message))
        order by r.at limit ? $skip)
      delete from talma_reply where (type, name, request) in (select type, name, request from old)\
      """;
  private static final String CLEAN_STATES =
      """
      with old as materialized
        (select type, name from talma_state where expires <= ? order by expires limit ? $skip)
      update talma_state set body = null, expires = null
      where (type, name) in (select type, name from old)\
      """;

  private static final String SCHEMAS =
      "select number, body from talma_schema where type = ? order by number";
  private static final String HAS_VALUES =
      """
      select 1
      where exists (select 1 from talma_state where type = ? and body is not null)
        or exists (select 1 from talma_timer where type = ?)
        or exists (select 1 from talma_message where target_type = ?)
        or exists (select 1 from talma_reply where type = ?)\
      """;
  private static final String FORGET_SCHEMAS = "delete from talma_schema where type = ?";
  private static final String ADD_SCHEMA =
      """
      insert into talma_schema (type, number, since, body)
      select r.type, r.number, r.since, r.body from $rows as r\
      """;

  private final Database database;
  private final Sessions sessions;

  JdbcStore(Database database) {
    this.database = database;
    this.sessions = new Sessions(database);
  }

  /// Connects once, to check that the database can be reached.
  void open() {
    sessions.read("be opened", _ -> true);
  }

  @Override
  public Translator translator(ActorType<?> type, References references) {
    JsonTranslator translator = JsonTranslator.of(type, references);
    Optional<String> problem =
        sessions.write(
            "read the schemas of " + type.name(),
            session -> compareSchemas(session, type.name(), translator));
    if (problem.isPresent()) {
      throw new UnreadableStateException(problem.get());
    }
    return translator;
  }

  /// Compares the present schema of an actor type with each schema under which values of the type
  /// were stored. Stores the present schema if it is new.
  ///
  /// @return a sentence that says why some stored values cannot be read; empty if all values can be
  ///   read
  private Optional<String> compareSchemas(Session session, String type, JsonTranslator translator)
      throws SQLException {
    session.read("$lock", _ -> {});
    NavigableMap<Long, String> schemas = new TreeMap<>();
    session.read(SCHEMAS, row -> schemas.put(row.getLong(1), row.getString(2)), type);
    for (Map.Entry<Long, String> schema : schemas.entrySet()) {
      Optional<String> mismatch = translator.mismatch(schema.getValue());
      if (mismatch.isEmpty()) {
        continue;
      }
      AtomicBoolean hasValues = new AtomicBoolean();
      session.read(HAS_VALUES, _ -> hasValues.set(true), type, type, type, type);
      if (hasValues.get()) {
        return Optional.of(
            """
            The store %s has values of the type %s that the present classes cannot read: %s. \
            If you do not need any value of this store, delete the database. \
            If no such value is left, delete row %d of this type in talma_schema\
            """
                .formatted(database.name(), type, mismatch.get(), schema.getKey()));
      }
      session.write(FORGET_SCHEMAS, type);
      schemas.clear();
      break;
    }
    if (!schemas.containsValue(translator.schema())) {
      Rows rows = new Rows("type text", "number bigint", "since timestamptz", "body json");
      long number = schemas.isEmpty() ? 1 : schemas.lastKey() + 1;
      rows.add(type, number, Instant.now(), translator.schema());
      session.write(ADD_SCHEMA, rows);
    }
    return Optional.empty();
  }

  @Override
  public List<Loaded> load(List<ActorId> actors, Instant now) {
    return sessions.write(
        "load actors",
        session -> {
          database.nextEpoch(session);
          Map<ActorId, Loaded> loaded = read(session, LOAD, actors, now);
          return actors.stream().map(loaded::get).toList();
        });
  }

  @Override
  public Optional<Loaded> read(ActorId actor) {
    return sessions.read(
        "read an actor",
        session ->
            Optional.ofNullable(read(session, READ, List.of(actor), Instant.now()).get(actor)));
  }

  /// {@return the data of the actors that the store knows}
  ///
  /// @param states the statement that returns the states
  private Map<ActorId, Loaded> read(
      Session session, String states, List<ActorId> actors, Instant now) throws SQLException {
    Rows rows = new Rows("type text", "name text", "now timestamptz");
    for (ActorId actor : actors) {
      rows.add(actor.type(), Texts.write(actor.name()), now);
    }
    Map<ActorId, Loaded> loaded = HashMap.newHashMap(actors.size());
    session.read(
        states,
        rows,
        row ->
            loaded.put(
                actor(row),
                new Loaded(
                    row.getLong(3),
                    row.getLong(4),
                    Optional.ofNullable(row.getString(5)),
                    new ArrayList<>(),
                    new ArrayList<>())));
    if (!loaded.isEmpty()) {
      session.read(TIMERS, rows, row -> find(loaded, row).timers().add(timer(row)));
      session.read(OUTBOX, rows, row -> find(loaded, row).outbox().add(message(row)));
    }
    return loaded;
  }

  private static Loaded find(Map<ActorId, Loaded> loaded, ResultSet row) throws SQLException {
    return requireNonNull(loaded.get(actor(row)), "an actor that was not asked for");
  }

  @Override
  public List<Outcome> commit(List<Change> changes) {
    Map<ActorId, Outcome> outcomes = HashMap.newHashMap(changes.size());
    List<Change> group = new ArrayList<>();
    long size = 0;
    for (Change change : changes) {
      try {
        Limits.check(change);
      } catch (IllegalArgumentException e) {
        outcomes.put(change.actor(), new Outcome.Rejected(e));
        continue;
      }
      long more = Limits.size(change);
      if (size + more > GROUP && !group.isEmpty()) {
        commit(group, outcomes);
        group.clear();
        size = 0;
      }
      group.add(change);
      size += more;
    }
    commit(group, outcomes);
    return changes.stream().map(change -> outcomes.get(change.actor())).toList();
  }

  /// Stores a group of changes. If the database refuses a row, this method splits the group into
  /// halves, and tries again, until a group contains only the refused change.
  private void commit(List<Change> group, Map<ActorId, Outcome> outcomes) {
    if (group.isEmpty()) {
      return;
    }
    try {
      Sessions.Work<Map<ActorId, Outcome>> work = session -> write(session, group);
      boolean isOneStatement =
          database.writesGroupsAtOnce() && group.stream().noneMatch(JdbcStore::hasParts);
      outcomes.putAll(
          isOneStatement
              ? sessions.writeAlone("store changes", work)
              : sessions.write("store changes", work));
    } catch (Sessions.RefusedException e) {
      if (group.size() == 1) {
        Change change = group.getFirst();
        outcomes.put(
            change.actor(),
            repeatsReply(change) ? new Outcome.NotOwner() : new Outcome.Rejected(e));
        return;
      }
      int half = group.size() / 2;
      commit(group.subList(0, half), outcomes);
      commit(group.subList(half, group.size()), outcomes);
    }
  }

  /// {@return whether a change writes to other tables than the table of the states}
  private static boolean hasParts(Change change) {
    return !(change.timers().isEmpty()
        && change.endedTimers().isEmpty()
        && change.sent().isEmpty()
        && change.confirmed().isEmpty()
        && change.replies().isEmpty()
        && change.lateReplies().isEmpty());
  }

  private boolean repeatsReply(Change change) {
    List<RequestId> requests =
        change.replies().stream()
            .map(reply -> new RequestId(change.actor(), reply.request()))
            .toList();
    return replies(requests).stream().anyMatch(Optional::isPresent);
  }

  private static Map<ActorId, Outcome> write(Session session, List<Change> group)
      throws SQLException {
    Rows rows =
        new Rows(
            "type text",
            "name text",
            "epoch bigint",
            "revision bigint",
            "wake timestamptz",
            "expires timestamptz",
            "changed timestamptz",
            "kept boolean",
            "body json");
    Instant now = Instant.now();
    for (Change change : group) {
      rows.add(
          change.actor().type(),
          Texts.write(change.actor().name()),
          change.epoch(),
          change.revision(),
          change.wake().orElse(null),
          change.expires().orElse(null),
          now,
          change.state() instanceof StateChange.Kept,
          change.state() instanceof StateChange.Replaced(String text) ? text : null);
    }
    Map<ActorId, Outcome> outcomes = HashMap.newHashMap(group.size());
    session.read(CHANGE, rows, row -> outcomes.put(actor(row), new Outcome.Stored()));
    writeParts(
        session, group.stream().filter(change -> outcomes.containsKey(change.actor())).toList());
    if (outcomes.size() < group.size()) {
      session.read(REPEATED, rows, row -> outcomes.put(actor(row), new Outcome.Stored()));
      for (Change change : group) {
        outcomes.putIfAbsent(change.actor(), new Outcome.NotOwner());
      }
    }
    return outcomes;
  }

  /// Writes the timers, messages and replies of the changed actors.
  private static void writeParts(Session session, List<Change> changes) throws SQLException {
    Rows timers =
        new Rows(
            "type text", "name text", "key text", "due timestamptz", "period text", "message json");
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
    for (Change change : changes) {
      String type = change.actor().type();
      String name = Texts.write(change.actor().name());
      for (StoredTimer timer : change.timers()) {
        timers.add(
            type,
            name,
            Texts.write(timer.key()),
            timer.due(),
            timer.period().map(Duration::toString).orElse(null),
            timer.message());
      }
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
      change.replies().forEach(reply -> add(replies, change.actor(), reply));
      change.lateReplies().forEach(reply -> add(lateReplies, change.actor(), reply));
    }
    session.write(END_TIMERS, endedTimers);
    session.write(ADD_TIMERS, timers);
    session.write(CONFIRM_MESSAGES, confirmed);
    session.write(ADD_MESSAGES, messages);
    session.write(ADD_REPLIES, replies);
    session.write(REPLACE_REPLIES, lateReplies);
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
        "message bigint");
  }

  private static void add(Rows replies, ActorId actor, StoredReply reply) {
    replies.add(
        actor.type(),
        Texts.write(actor.name()),
        Texts.writeRequest(reply.request()),
        reply.at(),
        reply.reply().isEmpty() ? null : reply.reply(),
        reply.message().map(message -> message.sender().type()).orElse(null),
        reply.message().map(message -> Texts.write(message.sender().name())).orElse(null),
        reply.message().map(MessageId::number).orElse(null));
  }

  @Override
  public List<Boolean> isOwner(List<Owned> owned) {
    Rows rows = new Rows("type text", "name text", "epoch bigint");
    for (Owned each : owned) {
      rows.add(each.actor().type(), Texts.write(each.actor().name()), each.epoch());
    }
    Set<Owned> owners = HashSet.newHashSet(owned.size());
    sessions.read(
        "check the owners of actors",
        session -> {
          session.read(OWNERS, rows, row -> owners.add(new Owned(actor(row), row.getLong(3))));
          return owners;
        });
    return owned.stream().map(owners::contains).toList();
  }

  @Override
  public List<Optional<StoredReply>> replies(List<RequestId> requests) {
    Rows rows = new Rows("type text", "name text", "request text");
    Map<RequestId, RequestId> written = HashMap.newHashMap(requests.size());
    for (RequestId request : requests) {
      String id = Texts.writeRequest(request.id());
      written.put(new RequestId(request.actor(), id), request);
      rows.add(request.actor().type(), Texts.write(request.actor().name()), id);
    }
    Map<RequestId, StoredReply> replies = new HashMap<>();
    sessions.read(
        "read replies",
        session -> {
          session.read(
              REPLIES,
              rows,
              row -> {
                RequestId request =
                    requireNonNull(
                        written.get(new RequestId(actor(row), row.getString(3))),
                        "a request that was not asked for");
                String reply = row.getString(5);
                replies.put(
                    request,
                    new StoredReply(
                        request.id(), reply == null ? "" : reply, database.instant(row, 4)));
              });
          return replies;
        });
    return requests.stream().map(request -> Optional.ofNullable(replies.get(request))).toList();
  }

  @Override
  public List<ActorId> due(String type, Instant until, int limit) {
    List<ActorId> due = new ArrayList<>();
    sessions.read(
        "read which actors have to run",
        session -> {
          session.read(DUE, row -> due.add(actor(row)), type, until, limit);
          return due;
        });
    return due;
  }

  @Override
  public boolean clean(Instant repliesBefore, Instant messagesBefore, Instant now) {
    int replies =
        sessions.write(
            "delete old replies", session -> session.write(CLEAN_REPLIES, repliesBefore, CLEANED));
    int handled =
        sessions.write(
            "delete the ids of old messages",
            session -> session.write(CLEAN_HANDLED, messagesBefore, repliesBefore, CLEANED));
    int states =
        sessions.write(
            "delete expired states", session -> session.write(CLEAN_STATES, now, CLEANED));
    return replies == CLEANED || handled == CLEANED || states == CLEANED;
  }

  @Override
  public boolean isShared() {
    return database.isShared();
  }

  @Override
  public int lanes() {
    return database.lanes();
  }

  @Override
  public void close() {
    sessions.close();
  }

  /// {@return the name of the database}
  @Override
  public String toString() {
    return database.name();
  }

  private static ActorId actor(ResultSet row) throws SQLException {
    return new ActorId(row.getString(1), Texts.read(row.getString(2)));
  }

  private StoredTimer timer(ResultSet row) throws SQLException {
    return new StoredTimer(
        Texts.read(row.getString(3)),
        database.instant(row, 4),
        Optional.ofNullable(row.getString(5)).map(Duration::parse),
        row.getString(6));
  }

  private StoredMessage message(ResultSet row) throws SQLException {
    return new StoredMessage(
        row.getLong(3),
        new ActorId(row.getString(4), Texts.read(row.getString(5))),
        database.instant(row, 6),
        row.getString(7));
  }
}
