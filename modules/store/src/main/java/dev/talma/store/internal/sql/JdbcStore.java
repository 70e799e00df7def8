package dev.talma.store.internal.sql;

import dev.talma.ActorType;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.BlockedActorsException;
import dev.talma.durable.Change;
import dev.talma.durable.CrashMarks;
import dev.talma.durable.EndedActors;
import dev.talma.durable.EventStore;
import dev.talma.durable.InboxStore;
import dev.talma.durable.IndexStore;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.JournalHead;
import dev.talma.durable.Loaded;
import dev.talma.durable.References;
import dev.talma.durable.Remarks;
import dev.talma.durable.RequestNote;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.durable.ValueCodec;
import dev.talma.durable.ValueType;
import dev.talma.jdbc.CalledFromSql;
import dev.talma.jdbc.Instances;
import dev.talma.jdbc.Migrating;
import dev.talma.jdbc.Replicated;
import dev.talma.jdbc.StateSearch;
import dev.talma.jdbc.Vacuumed;
import dev.talma.store.internal.sql.Session.Mode;
import dev.talma.store.internal.sql.Sessions.Patience;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// Stores the data of actors in an SQL database. The classes whose names end with `Rows` have the
/// statements, each of which handles a group of actors. This class runs them, and says which actors
/// a failure concerns.
public final class JdbcStore
    implements Store,
        Replicated,
        Migrating,
        Vacuumed,
        CalledFromSql,
        Instances.Source,
        StateSearch {
  /// How long the methods of format 1 wait for a lock. Their callers may not split a group.
  private static final long WAIT_OF_FORMAT_1 = Duration.ofSeconds(2).toNanos();

  private final Database database;
  private final Sessions sessions;
  private final OwnTables tables;
  private final Cleaning cleaning;
  private final IndexRows indexes;
  private final EventRows events;
  private final InboxRows inbox;
  private final EndedRows ended;
  private final Optional<InstanceRows> instances;
  private final OldSnapshots snapshots = new OldSnapshots();

  /// The types with a journal. Most of their actors are new, and load in one round trip.
  private final Set<String> withJournal = ConcurrentHashMap.newKeySet();

  /// The types of workflows on PostgreSQL. The load of a new one writes nothing: its first change
  /// adds the row, unless another owner has done that.
  private final Set<String> addedLater = ConcurrentHashMap.newKeySet();

  /// The names of the maps of each type that has some. Only a type that declares a map may load an
  /// actor with rows in it.
  private final Map<String, Set<String>> declaredMaps = new ConcurrentHashMap<>();

  private final RowStore maps = new Maps();

  public JdbcStore(Database database) {
    this.database = database;
    this.sessions = new Sessions(database);
    this.tables = new OwnTables(sessions, database);
    this.cleaning = new Cleaning(sessions);
    this.indexes = new IndexRows(sessions, tables);
    this.events = new EventRows(sessions, tables);
    this.ended = new EndedRows(sessions, tables);
    this.inbox = new InboxRows(sessions, tables, database);
    this.instances =
        database instanceof Postgres postgres
            ? Optional.of(new InstanceRows(sessions, tables, postgres.holder))
            : Optional.empty();
  }

  /// Connects once, to check that the database can be reached.
  public void open() {
    sessions.read("be opened", _ -> true);
    tables.require();
    inbox.locate();
  }

  @Override
  public CompletionStage<?> migration() {
    return tables.migration();
  }

  @Override
  public void serves(String type) {
    tables.add(type);
    sessions.reserve();
  }

  @Override
  public Translator translator(ActorType<?> type, References references) {
    instances.ifPresent(it -> it.learn(type));
    if (type.hasJournal()) {
      withJournal.add(type.name());
      if (type.companion().isPresent() && database.writesGroupsAtOnce()) {
        addedLater.add(type.name());
      }
    }
    if (!type.rows().isEmpty()) {
      declaredMaps.put(type.name(), Schemas.namesOfMaps(type));
    }
    return compared(type, type.name(), JsonTranslator.of(type, references));
  }

  @Override
  public <T> ValueCodec<T> codec(
      ActorType<?> owner, String storedAs, ValueType<T> type, References references) {
    String key = Schemas.keyOfValues(owner.name(), storedAs);
    return compared(owner, key, JsonTranslator.ofValues(owner, type, references)).values();
  }

  private JsonTranslator compared(ActorType<?> type, String key, JsonTranslator translator) {
    if (type.isDurable()) {
      tables.require(type.name());
    } else {
      tables.require();
    }
    Schemas.Comparison comparison =
        sessions.write(
            "read the schemas of " + key,
            session -> {
              var result = Schemas.compare(session, database, type.name(), key, translator);
              if (key.equals(type.name())) {
                IndexRows.noteUnknown(session, type);
              }
              return result;
            });
    return comparison.accepted();
  }

  // --- calls for groups of actors

  @Override
  public List<Loaded> load(List<ActorId> actors, Instant now) {
    return waitingForLocks(() -> load(actors, now, Integer.MAX_VALUE));
  }

  @Override
  public List<Loaded> load(List<ActorId> actors, Instant now, int mostMessages) {
    actors.forEach(actor -> tables.require(actor.type()));
    instances.ifPresent(InstanceRows::register);
    Set<String> pinned = instances.map(InstanceRows::pinned).orElse(Set.of());
    long ofPinned = actors.stream().filter(actor -> pinned.contains(actor.type())).count();
    boolean haveJournals = actors.stream().allMatch(actor -> withJournal.contains(actor.type()));
    boolean addsNoRow =
        !actors.isEmpty()
            && (ofPinned == 0 || ofPinned == actors.size())
            && actors.stream().allMatch(actor -> addedLater.contains(actor.type()));
    List<ActorId> ofRows =
        actors.stream().filter(it -> declaredMaps.containsKey(it.type())).toList();
    Sessions.Work<List<Loaded>> load =
        session ->
            addsNoRow
                ? ActorRows.loadStored(session, actors, now, mostMessages, ofPinned > 0)
                : ActorRows.load(session, actors, now, mostMessages, haveJournals, pinned);
    try {
      return forActors(
          actors.stream(),
          () ->
              sessions.run(
                  "load actors",
                  // the first statement fences the former owner, so the reads need no lock
                  haveJournals && ofRows.isEmpty() ? Mode.WRITE_EACH : Mode.WRITE,
                  Patience.of(actors.size()),
                  session -> MapMarks.load(session, actors, ofRows, this::mapsOf, load)));
    } catch (UnreadableStateException refused) {
      throw actors.size() == 1 && MapMarks.refuses(refused)
          ? Limits.undeclaredRows(actors.getFirst())
          : refused;
    }
  }

  private Set<String> mapsOf(ActorId actor) {
    return declaredMaps.getOrDefault(actor.type(), Set.of());
  }

  @Override
  public List<Outcome> commit(List<Change> changes) {
    return waitingForLocks(
        () -> commit(changes, Collections.nCopies(changes.size(), Remarks.none())));
  }

  @Override
  public List<Outcome> commit(List<Change> changes, List<Remarks> remarks) {
    return commit(changes, remarks, Collections.nCopies(changes.size(), Attachments.none()));
  }

  @Override
  public List<Outcome> commit(
      List<Change> changes, List<Remarks> remarks, List<Attachments> attachments) {
    return forActors(
        changes.stream().map(Change::actor),
        () -> ChangeGroups.commit(sessions, database, changes, remarks, attachments, addedLater));
  }

  @Override
  public void onLostCommits(Consumer<String> listener) {
    if (database instanceof Postgres postgres) {
      postgres.wal.listen(listener);
    }
  }

  @Override
  public Optional<String> oldSnapshot(Instant now) {
    return database instanceof Postgres && hasTables()
        ? sessions.read("look for old snapshots", session -> snapshots.look(session, now))
        : Optional.empty();
  }

  @Override
  public List<Boolean> isOwner(List<Owned> owned) {
    Map<Owned, Long> revisions = revisions(owned);
    return owned.stream().map(revisions::containsKey).toList();
  }

  @Override
  public List<Boolean> isCurrent(List<Owned> owned, List<Long> revisions) {
    Map<Owned, Long> stored = revisions(owned);
    List<Owned> unchanged =
        IntStream.range(0, owned.size())
            .filter(i -> revisions.get(i) == 0 && !stored.containsKey(owned.get(i)))
            .mapToObj(owned::get)
            .filter(it -> addedLater.contains(it.actor().type()))
            .toList();
    Set<Owned> withoutRow =
        unchanged.isEmpty()
            ? Set.of()
            : readFor(
                "check the owners of actors", session -> ActorRows.withoutRow(session, unchanged));
    return IntStream.range(0, owned.size())
        .mapToObj(
            i ->
                revisions.get(i).equals(stored.get(owned.get(i)))
                    || withoutRow.contains(owned.get(i)))
        .toList();
  }

  private Map<Owned, Long> revisions(List<Owned> owned) {
    return readFor("check the owners of actors", session -> ActorRows.revisions(session, owned));
  }

  @Override
  public List<Optional<StoredReply>> replies(List<RequestId> requests) {
    return readFor("read replies", session -> ReplyRows.replies(session, requests));
  }

  @Override
  public List<Optional<RequestNote>> notes(List<RequestId> requests) {
    return readFor("read replies", session -> ReplyRows.notes(session, requests));
  }

  @Override
  public List<StoredFailure> failures(List<ActorId> owners) {
    return readFor("read failed work", session -> FailureRows.of(session, owners));
  }

  /// A read waits for no row, so no actor has to be named.
  private <T> T readFor(String what, Sessions.Work<T> work) {
    return forActors(Stream.empty(), () -> sessions.read(what, work));
  }

  /// Runs a call, and turns a failure that some of its actors have caused into an exception that
  /// lets the runtime go on with the other actors.
  private <T> T forActors(Stream<ActorId> actors, Supplier<T> call) {
    tables.require();
    try {
      return call.get();
    } catch (Sessions.FailedException e) {
      String message = String.valueOf(e.getMessage());
      throw switch (e.trouble) {
        case LOCKED -> new BlockedActorsException(message, e, locked(actors.toList()));
        case SLOW, DAMAGED -> new BlockedActorsException(message, e, Set.of());
        case REFUSED -> new UnreadableStateException(message, e);
        case SILENT, BROKEN -> e;
      };
    }
  }

  private Set<ActorId> locked(List<ActorId> actors) {
    return sessions.write("lock its tables", session -> ActorRows.locked(session, actors));
  }

  private static <T> T waitingForLocks(Supplier<T> call) {
    long begin = System.nanoTime();
    while (true) {
      try {
        return call.get();
      } catch (BlockedActorsException blocked) {
        if (System.nanoTime() - begin > WAIT_OF_FORMAT_1) {
          throw blocked;
        }
      }
    }
  }

  // --- other reads

  @Override
  public Optional<Loaded> read(ActorId actor) {
    return tables.exist(Set.of(actor.type()))
        ? sessions.show("read an actor", session -> ActorRows.read(session, actor))
        : Optional.empty();
  }

  @Override
  public List<StoredMessage> messages(
      ActorId sender, Optional<ActorId> receiver, long first, long last, int limit) {
    return readFor(
        "read the messages of " + sender,
        session -> ActorRows.messages(session, sender, receiver, first, last, limit));
  }

  @Override
  public long lastMessage(ActorId sender) {
    return readFor(
        "read the messages of " + sender, session -> ActorRows.lastMessage(session, sender));
  }

  @Override
  public List<ActorId> due(String type, Instant until, int limit) {
    tables.add(type);
    if (!hasTables()) {
      return List.of();
    }
    tables.require(type);
    instances.ifPresent(InstanceRows::registerIfWritable);
    return sessions.read(
        "read which actors have to run",
        session -> ActorRows.due(session, snapshots, type, until, limit));
  }

  private boolean hasTables() {
    return tables.exist(Set.of());
  }

  @Override
  public Set<Mention> present(Collection<Mention> wanted) {
    return sessions.show("read states", session -> ActorRows.present(session, wanted));
  }

  @Override
  public Optional<DataSource> dataSource() {
    return database instanceof Postgres postgres ? Optional.of(postgres.given) : Optional.empty();
  }

  // --- journals

  @Override
  public List<JournalHead> journals(List<ActorId> actors) {
    return readFor("read the journals of actors", session -> JournalRows.heads(session, actors));
  }

  @Override
  public List<JournalEntry> entries(ActorId actor, long after, int limit) {
    return readFor(
        "read the journal of " + actor, session -> JournalRows.page(session, actor, after, limit));
  }

  @Override
  public List<String> labelled(String type, String label, String after, int limit) {
    return tables.exist(Set.of(type))
        ? sessions.show(
            "list actors", session -> JournalRows.labelled(session, type, label, after, limit))
        : List.of();
  }

  // --- stored maps

  @Override
  public Optional<RowStore> rows() {
    return Optional.of(maps);
  }

  private final class Maps implements RowStore {
    @Override
    public Translator translator(
        ActorType<?> owner, dev.talma.durable.Rows<?> rows, References references) {
      String key = Schemas.keyOfRows(owner, rows.name());
      return compared(owner, key, JsonTranslator.ofValues(owner, rows.values(), references));
    }

    @Override
    public List<Optional<String>> get(List<Key> keys) {
      return readFor("read rows", session -> MapRows.get(session, keys));
    }

    @Override
    public List<Row> page(Key first, Optional<String> end, int limit) {
      return readFor(
          "read the rows of " + first.actor(), session -> MapRows.page(session, first, end, limit));
    }
  }

  // --- clean-up

  @Override
  public boolean erase(ActorId actor, Instant now) {
    tables.require(actor.type());
    return forActors(
        Stream.of(actor),
        () -> sessions.write("erase an actor", session -> ErasedRows.erase(session, actor, now)));
  }

  @Override
  public boolean clean(Instant repliesBefore, Instant messagesBefore, Instant now) {
    if (!hasTables()) {
      return false;
    }
    Sequences.advance(sessions, database); // the address may lead to a copy by now
    return cleaning.clean(tables.types(), repliesBefore, messagesBefore, now);
  }

  @Override
  public void keep(List<ActorId> actors, Instant now) {
    if (hasTables()) {
      cleaning.keep(actors, now);
    }
  }

  @Override
  public boolean deleteEmpty(Instant now) {
    return hasTables() && cleaning.deleteEmpty(tables.types(), now);
  }

  // --- parked work

  @Override
  public List<StoredFailure> parkedAfter(Instant time, String id, int limit) {
    return hasTables()
        ? sessions.show(
            "list parked work", session -> FailureRows.parkedAfter(session, time, id, limit))
        : List.of();
  }

  @Override
  public Optional<StoredFailure> parked(String id) {
    return hasTables()
        ? sessions.show("read parked work", session -> FailureRows.parked(session, id))
        : Optional.empty();
  }

  @Override
  public long countParked() {
    return hasTables() ? sessions.show("count parked work", FailureRows::countParked) : 0;
  }

  @Override
  public boolean discard(String id) {
    return hasTables()
        && sessions.write("discard parked work", session -> FailureRows.discard(session, id));
  }

  @Override
  public Optional<StoreAdmin> admin() {
    return Optional.of(JdbcAdmin.ofStore(sessions, this::hasTables, snapshots));
  }

  @Override
  public Optional<EndedActors> ended() {
    return Optional.of(ended);
  }

  @Override
  public Optional<CrashMarks> crashMarks() {
    return Optional.of(new CrashRows(sessions, tables));
  }

  @Override
  public Optional<Instances> instances() {
    return instances.map(it -> it);
  }

  // --- properties

  @Override
  public int format() {
    return 4;
  }

  @Override
  public IndexStore indexes() {
    return indexes;
  }

  @Override
  public EventStore events() {
    return events;
  }

  @Override
  public InboxStore inbox() {
    return inbox;
  }

  @Override
  public boolean hasFunctions() {
    return database instanceof Postgres;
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
    instances.ifPresent(InstanceRows::leave);
    sessions.close();
  }

  /// {@return the name of the database}
  @Override
  public String toString() {
    return database.name();
  }
}
