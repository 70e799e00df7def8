package dev.talma.store;

import static java.util.Objects.requireNonNull;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.Change;
import dev.talma.durable.Loaded;
import dev.talma.durable.References;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.Store;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;

/// Stores the data of actors in an SQL database.
///
/// Each statement handles a group of actors. PostgreSQL gets the parameters of the whole group as
/// arrays, in one round trip. SQLite runs the statement once for each row, which is fast, because
/// SQLite runs in the same process.
final class JdbcStore implements Store {
  /// The greatest number of characters that one transaction writes. A single change with more
  /// characters gets its own transaction.
  private static final int GROUP = 16 * 1024 * 1024;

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

  private static final String OWNERS =
      """
      select s.type, s.name, s.epoch, s.revision from $rows as r join talma_state as s
      on s.type = r.type and s.name = r.name and s.epoch = r.epoch\
      """;
  private static final String REPLIES =
      """
      select a.type, a.name, a.request, a.at, a.reply, a.kind, a.body, a.failure
      from $rows as r join talma_reply as a
      on a.type = r.type and a.name = r.name and a.request = r.request\
      """;
  private static final String DUE =
      "select type, name from talma_state where type = ? and wake <= ? order by wake limit ?";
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
    Schemas.Comparison comparison =
        sessions.write(
            "read the schemas of " + type.name(),
            session -> Schemas.compare(session, database, type.name(), translator));
    if (comparison.problem().isPresent()) {
      throw new UnreadableStateException(comparison.problem().get());
    }
    return comparison.translator();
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
    return commit(changes, Collections.nCopies(changes.size(), Remarks.none()));
  }

  @Override
  public List<Outcome> commit(List<Change> changes, List<Remarks> remarks) {
    Map<ActorId, Outcome> outcomes = HashMap.newHashMap(changes.size());
    List<ChangeRows.Entry> group = new ArrayList<>();
    long size = 0;
    for (int i = 0; i < changes.size(); i++) {
      Change change = changes.get(i);
      try {
        Limits.check(change, remarks.get(i));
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
      group.add(new ChangeRows.Entry(change, remarks.get(i)));
      size += more;
    }
    commit(group, outcomes);
    return changes.stream().map(change -> outcomes.get(change.actor())).toList();
  }

  /// Stores a group of changes. If the database refuses a row, this method splits the group into
  /// halves, and tries again, until a group contains only the refused change.
  private void commit(List<ChangeRows.Entry> group, Map<ActorId, Outcome> outcomes) {
    if (group.isEmpty()) {
      return;
    }
    try {
      Sessions.Work<Map<ActorId, Outcome>> work = session -> ChangeRows.write(session, group);
      boolean isOneStatement =
          database.writesGroupsAtOnce() && group.stream().noneMatch(ChangeRows::hasParts);
      outcomes.putAll(
          isOneStatement
              ? sessions.writeAlone("store changes", work)
              : sessions.write("store changes", work));
    } catch (Sessions.RefusedException e) {
      if (group.size() == 1) {
        Change change = group.getFirst().change();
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

  private boolean repeatsReply(Change change) {
    List<RequestId> requests =
        change.replies().stream()
            .map(reply -> new RequestId(change.actor(), reply.request()))
            .toList();
    return replies(requests).stream().anyMatch(Optional::isPresent);
  }

  @Override
  public List<Boolean> isOwner(List<Owned> owned) {
    Map<Owned, Long> revisions = revisions(owned);
    return owned.stream().map(revisions::containsKey).toList();
  }

  @Override
  public List<Boolean> isCurrent(List<Owned> owned, List<Long> revisions) {
    Map<Owned, Long> stored = revisions(owned);
    return IntStream.range(0, owned.size())
        .mapToObj(i -> revisions.get(i).equals(stored.get(owned.get(i))))
        .toList();
  }

  /// {@return the revisions of the actors that have the given epochs}
  private Map<Owned, Long> revisions(List<Owned> owned) {
    Rows rows = new Rows("type text", "name text", "epoch bigint");
    for (Owned each : owned) {
      rows.add(each.actor().type(), Texts.write(each.actor().name()), each.epoch());
    }
    Map<Owned, Long> owners = HashMap.newHashMap(owned.size());
    return sessions.read(
        "check the owners of actors",
        session -> {
          session.read(
              OWNERS,
              rows,
              row -> owners.put(new Owned(actor(row), row.getLong(3)), row.getLong(4)));
          return owners;
        });
  }

  @Override
  public List<Optional<StoredReply>> replies(List<RequestId> requests) {
    return find(
        requests,
        (request, row) ->
            Optional.of(
                new StoredReply(
                    request.id(),
                    Objects.requireNonNullElse(row.getString(5), ""),
                    database.instant(row, 4))));
  }

  @Override
  public List<Optional<RequestNote>> notes(List<RequestId> requests) {
    return find(
        requests,
        (_, row) ->
            row.getString(6) == null
                ? Optional.empty()
                : Optional.of(
                    new RequestNote(
                        row.getString(6),
                        Optional.ofNullable(row.getString(7)),
                        Optional.ofNullable(row.getString(8)).map(Texts::read))));
  }

  private interface ReplyReader<T> {
    Optional<T> read(RequestId request, ResultSet row) throws SQLException;
  }

  /// {@return for each request a value from its row in the table of replies}
  private <T> List<Optional<T>> find(List<RequestId> requests, ReplyReader<T> reader) {
    Rows rows = new Rows("type text", "name text", "request text");
    Map<RequestId, RequestId> written = HashMap.newHashMap(requests.size());
    for (RequestId request : requests) {
      String id = Texts.writeRequest(request.id());
      written.put(new RequestId(request.actor(), id), request);
      rows.add(request.actor().type(), Texts.write(request.actor().name()), id);
    }
    Map<RequestId, Optional<T>> replies = new HashMap<>();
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
                replies.put(request, reader.read(request, row));
              });
          return replies;
        });
    return requests.stream()
        .map(request -> replies.getOrDefault(request, Optional.empty()))
        .toList();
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
    return Cleaning.run(sessions, repliesBefore, messagesBefore, now);
  }

  @Override
  public int format() {
    return 2;
  }

  @Override
  public List<StoredFailure> failures(List<ActorId> owners) {
    return sessions.read("read failed work", session -> FailureRows.of(session, database, owners));
  }

  @Override
  public List<StoredFailure> parkedAfter(Instant time, String id, int limit) {
    return sessions.read(
        "list parked work", session -> FailureRows.parkedAfter(session, database, time, id, limit));
  }

  @Override
  public Optional<StoredFailure> parked(String id) {
    return sessions.read("read parked work", session -> FailureRows.parked(session, database, id));
  }

  @Override
  public long countParked() {
    return sessions.read("count parked work", FailureRows::countParked);
  }

  @Override
  public boolean discard(String id) {
    return sessions.write("discard parked work", session -> FailureRows.discard(session, id));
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

  static ActorId actor(ResultSet row) throws SQLException {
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
