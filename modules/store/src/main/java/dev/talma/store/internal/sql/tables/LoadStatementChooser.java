package dev.talma.store.internal.sql.tables;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.JournalHead;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoredFailure;
import dev.talma.jdbc.DirectReads;
import dev.talma.store.internal.sql.jdbc.JdbcSession.Mode;
import dev.talma.store.internal.sql.jdbc.Sessions;
import dev.talma.store.internal.sql.jdbc.Sessions.Patience;
import dev.talma.store.internal.sql.jdbc.SqlDialect;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// Chooses the cheapest [statements][LoadRows] for a load, by the types of its actors.
///
/// *Threading*: any thread.
public final class LoadStatementChooser {
  private final Sessions sessions;
  private final SqlDialect dialect;

  /// The types with a journal. Most of their actors are new, and load in one round trip.
  private final Set<String> withJournal = ConcurrentHashMap.newKeySet();

  /// The types of workflows on PostgreSQL. The load of a new one writes nothing: its first change
  /// adds the row, unless another owner has done that.
  private final Set<String> addedLater = ConcurrentHashMap.newKeySet();

  /// The names of the maps of each type that has some. Only a type that declares a map may load an
  /// actor with rows in it.
  private final Map<String, Set<String>> declaredMaps = new ConcurrentHashMap<>();

  public LoadStatementChooser(Sessions sessions, SqlDialect dialect) {
    this.sessions = sessions;
    this.dialect = dialect;
  }

  /// Called before the first load of a type.
  public void learn(ActorType<?> type) {
    if (type.hasJournal()) {
      withJournal.add(type.name());
      if (type.companion().isPresent() && dialect.writesGroupsAtOnce()) {
        addedLater.add(type.name());
      }
    }
    if (!type.rows().isEmpty()) {
      declaredMaps.put(type.name(), TypeSchemaRows.namesOfMaps(type));
    }
  }

  /// {@return the types whose loads add no row}
  public Set<String> addedLater() {
    return addedLater;
  }

  /// See [DirectReads#loadWhole].
  public DirectReads.Whole loadWhole(
      List<ActorId> actors,
      Instant now,
      int mostMessages,
      Set<String> pinned,
      Set<String> withEvents) {
    var failures = new AtomicReference<List<StoredFailure>>(List.of());
    Map<ActorId, JournalHead> heads = new HashMap<>();
    Map<ActorId, Long> lastEvents = new HashMap<>();
    LoadRows.Further further =
        (session, some) -> {
          failures.set(FailureRows.of(session, some));
          JournalRows.heads(session, ofTypes(some, withJournal), heads);
          EventWrites.lastNumbers(session, ofTypes(some, withEvents), lastEvents);
        };
    List<Loaded> loaded = load(actors, now, mostMessages, pinned, further);
    // As in a load without this feature, only an actor with a change has failures and a journal.
    Set<ActorId> unchanged =
        IntStream.range(0, actors.size())
            .filter(i -> loaded.get(i).revision() == 0)
            .mapToObj(actors::get)
            .collect(Collectors.toSet());
    heads.keySet().removeAll(unchanged);
    return new DirectReads.Whole(
        loaded,
        Objects.requireNonNull(failures.get()).stream()
            .filter(it -> !unchanged.contains(it.owner()))
            .toList(),
        heads,
        lastEvents);
  }

  private static List<ActorId> ofTypes(List<ActorId> actors, Set<String> types) {
    return actors.stream().filter(actor -> types.contains(actor.type())).toList();
  }

  /// Loads actors, and fences their former owners.
  ///
  /// @param pinned the types whose actors stay with their holders
  public List<Loaded> load(
      List<ActorId> actors,
      Instant now,
      int mostMessages,
      Set<String> pinned,
      LoadRows.Further further) {
    long ofPinned = actors.stream().filter(actor -> pinned.contains(actor.type())).count();
    boolean haveJournals = actors.stream().allMatch(actor -> withJournal.contains(actor.type()));
    boolean addsNoRow =
        !actors.isEmpty()
            && (ofPinned == 0 || ofPinned == actors.size())
            && actors.stream().allMatch(actor -> addedLater.contains(actor.type()));
    List<ActorId> ofRows = ofTypes(actors, declaredMaps.keySet());
    var parts = new LoadRows.Parts(mostMessages, haveJournals, further);
    Sessions.Work<List<Loaded>> load =
        session ->
            addsNoRow
                ? LoadRows.loadStored(session, actors, now, ofPinned > 0, parts)
                : LoadRows.load(session, actors, now, pinned, parts);
    return sessions.run(
        "load actors",
        // the first statement fences the former owner, so the reads need no lock
        ofRows.isEmpty() ? Mode.WRITE_EACH : Mode.WRITE,
        Patience.of(actors.size()),
        session -> StoredMapMarkerColumns.load(session, actors, ofRows, this::mapsOf, load));
  }

  private Set<String> mapsOf(ActorId actor) {
    return declaredMaps.getOrDefault(actor.type(), Set.of());
  }
}
