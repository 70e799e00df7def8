package dev.talma.store.internal.sql;

import static java.util.Objects.requireNonNull;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Owned;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.UnreadableStateException;
import dev.talma.jdbc.Instances;
import dev.talma.jdbc.StateSearch;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Reads the states, timers and messages of actors.
public final class ActorRows {
  /// The columns of a message `m`.
  static final String MESSAGE =
      "m.type, m.name, m.number, m.target_type, m.target_name, m.sent, m.message";

  private static final String INSERT =
      "insert into talma_state as s (type, name, epoch, revision, changed, expires%s)\n";
  private static final String OR_TAKE_OVER =
      """
      on conflict (type, name) do update set
        epoch = %s,
        body = case when s.expires <= excluded.changed then null else s.body end,
        expires = case when s.expires <= excluded.changed or s.body is null
          then excluded.expires else s.expires end
      """;
  private static final String LOAD_IF =
      PostgresSession.BY_KEY
          + INSERT.formatted(", holder")
          + "select r.type, r.name, $epoch, 0, r.now, r.lease, $holder from $rows as r $order\n"
          + OR_TAKE_OVER.formatted(
              "greatest($epoch, s.epoch + 1), holder = excluded.holder") // see Sequences
          + "%s returning type, name, epoch, revision, body";

  private static final String LOAD = LOAD_IF.formatted("");

  /// As [#LOAD], without the actors of the given types that another instance holds.
  private static final String LOAD_FREE =
      LOAD_IF.formatted(
          "where not (s.type in (select type from $rows as p) and " + InstanceRows.IS_HELD + ")");

  /// As [#LOAD], but an actor without a row only gets an epoch.
  private static final String LOAD_STORED_IF =
      PostgresSession.BY_KEY
          + """
          with changed as (
            update talma_state as s set epoch = greatest($epoch, s.epoch + 1), holder = $holder,
              body = case when s.expires <= r.now then null else s.body end,
              expires = case when s.expires <= r.now or s.body is null then r.lease else s.expires end
            from (select * from $rows as r $order) as r where s.type = $type and s.name = r.name %s
            returning s.type, s.name, s.epoch, s.revision, s.body)
          select * from changed union all
          select r.type, r.name, $epoch, 0, null from $rows as r
          where not $isChanged %s\
          """;

  private static final String LOAD_STORED = LOAD_STORED_IF.formatted("", "");

  /// As [#LOAD_STORED], without the actors that another instance holds.
  private static final String LOAD_STORED_FREE =
      LOAD_STORED_IF.formatted(
          "and not " + InstanceRows.IS_HELD,
          "and (select true from talma_state as s where s.type = $type and s.name = r.name) is null");

  /// As [#LOAD], for one row, and without a result. SQLite is faster with this and a [#READ].
  private static final String LOAD_ONE =
      INSERT.formatted("") + "values (?, ?, $epoch, 0, ?, ?)\n" + OR_TAKE_OVER.formatted("$epoch");

  private static final String READ =
      """
      select s.type, s.name, s.epoch, s.revision,
        case when s.expires <= r.now then null else s.body end
      from $rows as r join talma_state as s on s.type = $type and s.name = r.name\
      """;
  private static final String TIMERS =
      """
      select t.type, t.name, t.key, t.due, t.period, t.message
      from $rows as r join talma_timer as t on t.type = $type and t.name = r.name\
      """;

  /// With a plain name, the server could plan to read the messages of all senders to this receiver.
  private static final String TO_RECEIVER =
      " and m.target_type || '' = ? and m.target_name || '' = ?";

  private static final String LAST =
      "select number from talma_message where type = ? and name = ? order by number desc limit 1";
  private static final String OWNERS =
      PostgresSession.BY_KEY
          + """
      select s.type, s.name, s.epoch, s.revision from $rows as r join talma_state as s
      on s.type = $type and s.name = r.name and s.epoch = r.epoch\
      """;
  private static final String DUE =
      "select type, name, wake from talma_state where type = ? and wake between ? and ? order by wake limit ?";
  private static final String KNOWN =
      """
      select s.type, s.name
      from $rows as r join talma_state as s on s.type = $type and s.name = r.name\
      """;

  private static final String MENTIONS =
      PostgresSession.BY_KEY
          + """
      select s.type, s.name, r.part from $rows as r join talma_state as s on s.type = $type and s.name = r.name
      where cast(s.body as text) like '%' || r.part || '%'\
      """;

  private static final Comparator<StoredTimer> BY_TIME =
      Comparator.comparing(StoredTimer::due).thenComparing(StoredTimer::key);

  /// A page ends when it has about this many characters.
  private static final long PAGE_SIZE = 4 * 1024 * 1024;

  private ActorRows() {}

  /// See [Store#load(List, Instant, int)].
  ///
  /// @param skipsNew whether actors without a change are taken to have no timers and no messages
  /// @param pinned the types whose actors stay with their holders
  static List<Loaded> load(
      Session session,
      List<ActorId> actors,
      Instant now,
      int mostMessages,
      boolean skipsNew,
      Set<String> pinned)
      throws SQLException {
    session.database.nextEpoch(session);
    Rows rows = rows(actors, now);
    boolean isOneStatement = session.database.writesGroupsAtOnce();
    if (!isOneStatement) {
      session.write(LOAD_ONE, rows);
    }
    Rows types = new Rows("type text");
    actors.stream()
        .map(ActorId::type)
        .filter(pinned::contains)
        .distinct()
        .forEach(type -> types.add(type));
    States states =
        types.values.isEmpty()
            ? reader -> session.read(isOneStatement ? LOAD : READ, rows, reader)
            : reader -> session.read(LOAD_FREE, List.of(rows, types), reader);
    Map<ActorId, Loaded> loaded = read(session, states, actors, mostMessages, skipsNew);
    return actors.stream().map(it -> loaded.getOrDefault(it, Instances.HELD)).toList();
  }

  /// As [#load], on PostgreSQL, and adds no row.
  static List<Loaded> loadStored(
      Session session, List<ActorId> actors, Instant now, int mostMessages, boolean arePinned)
      throws SQLException {
    Rows rows = rows(actors, now);
    Map<ActorId, Loaded> loaded =
        read(
            session,
            reader ->
                OneActor.read(
                    session,
                    actors.size(),
                    arePinned ? LOAD_STORED_FREE : LOAD_STORED,
                    List.of(rows, rows),
                    reader),
            actors,
            mostMessages,
            true);
    return actors.stream().map(it -> loaded.getOrDefault(it, Instances.HELD)).toList();
  }

  /// {@return the actors that have no row}
  static Set<Owned> withoutRow(Session session, List<Owned> owned) throws SQLException {
    Set<ActorId> known = new HashSet<>();
    session.read(
        KNOWN, names(owned.stream().map(Owned::actor).toList()), row -> known.add(actor(row)));
    return owned.stream().filter(it -> !known.contains(it.actor())).collect(Collectors.toSet());
  }

  /// See [StateSearch#present].
  static Set<StateSearch.Mention> present(Session session, Collection<StateSearch.Mention> wanted)
      throws SQLException {
    Rows rows = new Rows("type text", "name text", "part text");
    wanted.forEach(it -> rows.add(it.actor().type(), Texts.write(it.actor().name()), it.text()));
    Set<StateSearch.Mention> present = new HashSet<>();
    session.read(
        MENTIONS, rows, row -> present.add(new StateSearch.Mention(actor(row), row.getString(3))));
    return present;
  }

  /// Gives an actor a new epoch, and locks its row until the end of the transaction.
  static void fence(Session session, ActorId actor, Instant now) throws SQLException {
    session.database.nextEpoch(session);
    session.write(
        session.database.writesGroupsAtOnce() ? LOAD : LOAD_ONE, rows(List.of(actor), now));
  }

  /// See [Store#read].
  static Optional<Loaded> read(Session session, ActorId actor) throws SQLException {
    List<ActorId> one = List.of(actor);
    return Optional.ofNullable(
        read(
                session,
                reader -> session.read(READ, rows(one, Instant.now()), reader),
                one,
                Integer.MAX_VALUE,
                false)
            .get(actor));
  }

  /// {@return the actors, each with the present time and the end of a new lease}
  static Rows rows(List<ActorId> actors, Instant now) {
    Rows rows = new Rows("type text", "name text", "now timestamptz", "lease timestamptz");
    Instant lease = Texts.kept(now).plus(Store.LEASE);
    actors.forEach(actor -> rows.add(actor.type(), Texts.write(actor.name()), now, lease));
    return rows;
  }

  /// Runs a statement that returns states.
  private interface States {
    void read(Session.RowReader reader) throws SQLException;
  }

  /// {@return the data of the actors that the store knows}
  private static Map<ActorId, Loaded> read(
      Session session, States states, List<ActorId> actors, int mostMessages, boolean skipsNew)
      throws SQLException {
    Map<ActorId, Loaded> loaded = HashMap.newHashMap(actors.size());
    states.read(
        row ->
            loaded.put(
                actor(row),
                new Loaded(
                    row.getLong(3),
                    row.getLong(4),
                    Optional.ofNullable(row.getString(5)),
                    new ArrayList<>(),
                    new ArrayList<>())));
    List<ActorId> changed =
        actors.stream()
            .filter(
                actor ->
                    loaded.containsKey(actor) && !(skipsNew && loaded.get(actor).revision() == 0))
            .toList();
    if (!changed.isEmpty()) {
      Database database = session.database;
      Rows names = names(changed);
      session.read(TIMERS, names, row -> find(loaded, row).timers().add(timer(database, row)));
      loaded.values().forEach(each -> each.timers().sort(BY_TIME));
      session.read(
          database.firstMessages(mostMessages),
          names,
          row -> find(loaded, row).outbox().add(message(database, row)));
    }
    return loaded;
  }

  private static Loaded find(Map<ActorId, Loaded> loaded, ResultSet row) throws SQLException {
    return requireNonNull(loaded.get(actor(row)), "an actor that was not asked for");
  }

  /// See [Store#messages].
  static List<StoredMessage> messages(
      Session session, ActorId sender, Optional<ActorId> receiver, long first, long last, int limit)
      throws SQLException {
    List<Object> parameters = new ArrayList<>(List.of(sender.type(), Texts.write(sender.name())));
    receiver.ifPresent(to -> parameters.addAll(List.of(to.type(), Texts.write(to.name()))));
    String rest =
        " from talma_message as m where m.type = ? and m.name = ?"
            + (receiver.isPresent() ? TO_RECEIVER : "")
            + " and m.number between ? and ? order by m.number limit ?";
    parameters.addAll(List.of(first, last, limit));
    List<Long> sizes = new ArrayList<>();
    session.read(
        "select length(cast(m.message as text))" + rest,
        row -> sizes.add(row.getLong(1)),
        parameters.toArray());
    int count = fitting(sizes);
    List<StoredMessage> page = new ArrayList<>();
    if (count > 0) {
      parameters.set(parameters.size() - 1, count);
      session.read(
          "select " + MESSAGE + rest,
          row -> page.add(message(session.database, row)),
          parameters.toArray());
    }
    return page;
  }

  /// {@return how many of the first values make one page}
  public static int fitting(List<Long> sizes) {
    int count = 0;
    for (long size = 0; count < sizes.size() && size < PAGE_SIZE; count++) {
      size += sizes.get(count);
    }
    return count;
  }

  /// See [Store#lastMessage].
  static long lastMessage(Session session, ActorId sender) throws SQLException {
    long[] last = {0};
    session.read(LAST, row -> last[0] = row.getLong(1), sender.type(), Texts.write(sender.name()));
    return last[0];
  }

  /// {@return the revisions of the actors that have the given epochs}
  static Map<Owned, Long> revisions(Session session, List<Owned> owned) throws SQLException {
    Rows rows = new Rows("type text", "name text", "epoch bigint");
    for (Owned each : owned) {
      rows.add(each.actor().type(), Texts.write(each.actor().name()), each.epoch());
    }
    Map<Owned, Long> owners = HashMap.newHashMap(owned.size());
    session.read(
        OWNERS, rows, row -> owners.put(new Owned(actor(row), row.getLong(3)), row.getLong(4)));
    return owners;
  }

  /// See [Store#due].
  static List<ActorId> due(
      Session session, OldSnapshots snapshots, String type, Instant until, int limit)
      throws SQLException {
    List<ActorId> due = new ArrayList<>();
    Instant from = snapshots.earliestWake(type);
    Instant[] first = {until};
    Session.RowReader reader =
        row -> {
          if (due.isEmpty() && snapshots.hurts()) {
            first[0] = session.database.instant(row, 3);
          }
          due.add(actor(row));
        };
    session.read(DUE, reader, type, from, until, limit);
    snapshots.searched(type, from, first[0]);
    return due;
  }

  /// {@return the actors whose states another transaction has locked} Fails if a whole table is
  /// locked.
  static Set<ActorId> locked(Session session, List<ActorId> actors) throws SQLException {
    session.read("$impatient", _ -> {});
    session.read("$writable", _ -> {});
    Set<ActorId> locked = new HashSet<>();
    session.read(KNOWN, names(actors), row -> locked.add(actor(row)));
    session.read(KNOWN + " $skip", names(actors), row -> locked.remove(actor(row)));
    return locked;
  }

  public static Rows names(List<ActorId> actors) {
    Rows rows = new Rows("type text", "name text");
    actors.forEach(actor -> rows.add(actor.type(), Texts.write(actor.name())));
    return rows;
  }

  /// {@return the actor in the first two columns of a row}
  public static ActorId actor(ResultSet row) throws SQLException {
    return new ActorId(row.getString(1), Texts.read(row.getString(2)));
  }

  /// {@return the exception for a row with a value that the store would not have written}
  static UnreadableStateException unreadable(String table, ResultSet row, RuntimeException cause)
      throws SQLException {
    return new UnreadableStateException(
        """
        A row of %s in the table %s cannot be read: %s. Correct or delete the row. \
        In SQLite, a time has the form 2026-01-31T12:00:00.000000Z\
        """
            .formatted(actor(row), table, cause.getMessage()),
        cause);
  }

  static StoredTimer timer(Database database, ResultSet row) throws SQLException {
    try {
      return new StoredTimer(
          Texts.read(row.getString(3)),
          database.instant(row, 4),
          Optional.ofNullable(row.getString(5)).map(Duration::parse),
          row.getString(6));
    } catch (DateTimeException e) {
      throw unreadable("talma_timer", row, e);
    }
  }

  private static StoredMessage message(Database database, ResultSet row) throws SQLException {
    try {
      return new StoredMessage(
          row.getLong(3),
          new ActorId(row.getString(4), Texts.read(row.getString(5))),
          database.instant(row, 6),
          row.getString(7));
    } catch (DateTimeException e) {
      throw unreadable("talma_message", row, e);
    }
  }
}
