package dev.talma.store;

import static dev.talma.store.StoreFixture.NOT_OWNER;
import static dev.talma.store.StoreFixture.NOW;
import static dev.talma.store.StoreFixture.STORED;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.RowStore;
import dev.talma.durable.Store;
import dev.talma.durable.Store.Outcome;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.jdbc.DirectReads;
import dev.talma.support.TestPostgres;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.sqlite.SQLiteDataSource;

/// Commits the same random groups to a database and to a [MemoryStore], and compares all that can be
/// read. The groups have each kind of part, stale owners and repeated changes. The property
/// `talma.seed` varies them, and `talma.rounds` adds more.
@Tag("DU-5")
@Tag("DU-46")
class RandomGroupsTest {
  private static final long SEED = Long.getLong("talma.seed", 1);
  private static final int GROUPS = 120 * Integer.getInteger("talma.rounds", 1);
  private static final int ALL = 100_000;
  private static final List<String> TYPES = List.of("account", "flow", "plain");

  /// The names need escapes in arrays, in JSON, and in the placeholders of the driver.
  private static final List<ActorId> ACTORS =
      TYPES.stream()
          .flatMap(type ->
              IntStream.range(0, 9).mapToObj(i -> new ActorId(type, "{\"é\\ ?$rows,'\0" + i)))
          .toList();

  private final Random random = new Random(SEED);

  /// The revision of the last confirmed change of each loaded actor.
  private final Map<ActorId, Long> revisions = new HashMap<>();

  private final Map<ActorId, RandomChange> lastStored = new HashMap<>();

  /// One store. Its epochs and the ids in its inbox differ from those of the other one.
  private static final class Side {
    final Store store;
    final Map<ActorId, List<Long>> epochs = new HashMap<>();
    final Map<ActorId, List<Long>> inbox = new HashMap<>();

    Side(Store store, DataSource source) {
      this.store = store;
      var references = new EachCall(store, source);
      TYPES.forEach(store::serves);
      var _ = store.translator(EachCall.TYPE, references);
      var _ = store.translator(EachCall.FLOW, references);
      var plain = ActorType.of("plain", String.class, EachCall.TYPE.factory());
      var _ = store.translator(plain.withState(Integer.class).durable(), references);
    }

    void fillInbox(Connection connection) throws SQLException {
      for (ActorId actor : ACTORS) {
        for (int i = 0; i < RandomChange.IN_INBOX; i++) {
          store.inbox().add(connection, actor, "" + i);
        }
        inbox.put(
            actor, store.inbox().messages(actor, ALL).stream().map(StoredMessage::number).toList());
      }
    }

    List<Long> epochsOf(ActorId actor) {
      return epochs.computeIfAbsent(actor, _ -> new ArrayList<>());
    }

    /// {@return the loaded data, without the epochs}
    List<String> load(List<ActorId> actors) {
      Optional<DirectReads.Whole> whole =
          DirectReads.of(store).map(it -> it.loadWhole(actors, NOW, ALL, Set.copyOf(TYPES)));
      List<Loaded> loaded =
          whole.map(DirectReads.Whole::loaded).orElseGet(() -> store.load(actors, NOW, ALL));
      for (int i = 0; i < actors.size(); i++) {
        epochsOf(actors.get(i)).add(loaded.get(i).epoch());
      }
      whole.ifPresent(it -> checkFurtherData(actors, it));
      return loaded.stream().map(RandomGroupsTest::withoutEpoch).toList();
    }

    private void checkFurtherData(List<ActorId> actors, DirectReads.Whole whole) {
      assertEquals(Set.copyOf(store.failures(actors)), Set.copyOf(whole.failures()));
      for (int i = 0; i < actors.size(); i++) {
        ActorId actor = actors.get(i);
        if (whole.loaded().get(i).revision() > 0) {
          List<ActorId> one = List.of(actor);
          assertEquals(store.events().lastNumbers(one).getFirst(), whole.lastEvents().get(actor));
          if (actor.type().equals("flow")) {
            assertEquals(store.journals(one).getFirst(), whole.journals().get(actor));
          }
        }
      }
    }

    List<Outcome> commit(List<RandomChange> group) {
      return store.commit(
          group.stream().map(it -> it.change(epochsOf(it.actor).get(it.load))).toList(),
          group.stream().map(it -> it.remarks(inbox.get(it.actor))).toList(),
          group.stream().map(it -> it.attachments).toList());
    }

    Map<String, Object> dataOf(ActorId actor) {
      List<ActorId> one = List.of(actor);
      List<Store.RequestId> requests =
          IntStream.rangeClosed(1, GROUPS)
              .mapToObj(n -> new Store.RequestId(actor, "request " + n))
              .toList();
      Map<String, Object> data = new TreeMap<>();
      data.put(
          "state",
          store.read(actor).filter(it -> it.revision() > 0).map(RandomGroupsTest::withoutEpoch));
      data.put("replies", store.replies(requests).stream().flatMap(Optional::stream).toList());
      data.put(
          "failures",
          store.failures(one).stream().sorted(Comparator.comparing(StoredFailure::id)).toList());
      data.put("journal", List.of(store.journals(one), store.entries(actor, 0, ALL)));
      data.put(
          "events", List.of(store.events().lastNumbers(one), store.events().of(actor, 0, ALL)));
      data.put(
          "inbox",
          store.inbox().messages(actor, ALL).stream().map(StoredMessage::message).toList());
      for (String map : RandomChange.MAPS) {
        var first = new RowStore.Key(actor, map, "");
        data.put(map, store.rows().page(first, Optional.empty(), ALL));
      }
      return data;
    }

    Map<String, Object> dataOf(String type) {
      Map<String, Object> data = new TreeMap<>();
      data.put("due", Set.copyOf(store.due(type, NOW, ALL)));
      data.put("parked", store.parkedAfter(Instant.EPOCH, "", ALL));
      data.put("head", store.events().head(type));
      data.put("feed", store.events().read(type, 0, ALL).events());
      for (String key : RandomChange.KEYS) {
        data.put("index " + key, store.indexes().find(type, "status", key, "", ALL, NOW));
        data.put("label " + key, store.labelled(type, key, "", ALL));
      }
      return data;
    }
  }

  private static String withoutEpoch(Loaded loaded) {
    return List.of(loaded.revision(), loaded.state(), loaded.timers(), loaded.outbox()).toString();
  }

  @Test
  @Tag("long")
  void postgresKeepsWhatMemoryKeeps() throws SQLException {
    DataSource source = TestPostgres.newSchema();
    compare(Stores.postgres(source), source);
  }

  @Test
  void sqliteKeepsWhatMemoryKeeps(@TempDir Path folder) throws SQLException {
    var source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite:" + folder.resolve("store.db"));
    compare(Stores.sharedSqliteWithoutFlush(folder.resolve("store.db")), source);
  }

  private void compare(Store store, DataSource source) throws SQLException {
    try (store;
        Connection connection = source.getConnection()) {
      var model = new Side(new MemoryStore(), source);
      var tested = new Side(store, source);
      model.fillInbox(committingAtOnce());
      tested.fillInbox(connection);
      List<Outcome> all = new ArrayList<>();
      for (int number = 1; number <= GROUPS; number++) {
        all.addAll(commitGroup(number, model, tested));
      }
      assertTrue(Collections.frequency(all, STORED) > GROUPS, "too few changes were stored");
      assertTrue(Collections.frequency(all, NOT_OWNER) > GROUPS / 10, "too few were stale");
      for (int changeNumber = 0; changeNumber < 2; changeNumber++) {
        for (ActorId actor : ACTORS) {
          assertSame(model.dataOf(actor), tested.dataOf(actor), actor);
        }
        for (String type : TYPES) {
          assertSame(model.dataOf(type), tested.dataOf(type), type);
        }
        for (Side side : List.of(model, tested)) { // only this shows the marks of ended workflows
          boolean _ = side.store.ended().deleteUntil("flow", NOW);
        }
      }
    }
  }

  private static void assertSame(Map<String, Object> model, Map<String, Object> tested, Object of) {
    model.forEach((part, value) ->
        assertEquals(value, tested.get(part), part + " of " + of + ", -Dtalma.seed=" + SEED));
  }

  private List<Outcome> commitGroup(int number, Side model, Side tested) {
    String where = "group " + number + ", -Dtalma.seed=" + SEED;
    List<ActorId> actors = chooseActors();
    // A second load of a workflow without a change is left out: on PostgreSQL, it fences nobody.
    List<ActorId> loads =
        actors.stream()
            .filter(it ->
                !revisions.containsKey(it)
                    || (lastStored.containsKey(it) && random.nextInt(5) == 0))
            .toList();
    if (!loads.isEmpty()) {
      assertEquals(model.load(loads), tested.load(loads), where);
      loads.forEach(it -> revisions.putIfAbsent(it, 0L));
    }
    int rarity = List.of(2, 2, 5, 20).get(random.nextInt(4));
    List<RandomChange> group = actors.stream().map(it -> next(it, number, rarity, model)).toList();
    List<Outcome> outcomes = model.commit(group);
    assertEquals(outcomes, tested.commit(group), where);
    if (random.nextInt(6) == 0) {
      assertEquals(model.commit(group), tested.commit(group), "the repeat of " + where);
    }
    for (int i = 0; i < group.size(); i++) {
      if (outcomes.get(i).equals(STORED)) {
        revisions.put(actors.get(i), group.get(i).revision);
        lastStored.put(actors.get(i), group.get(i));
      }
    }
    if (random.nextInt(4) == 0) { // a later change could hide a wrong row
      assertSame(model.dataOf(actors.getFirst()), tested.dataOf(actors.getFirst()), where);
    }
    return outcomes;
  }

  private List<ActorId> chooseActors() {
    String onlyType = random.nextBoolean() ? TYPES.get(random.nextInt(TYPES.size())) : "";
    List<ActorId> all = new ArrayList<>(ACTORS);
    Collections.shuffle(all, random);
    return all.stream()
        .filter(it -> onlyType.isEmpty() || it.type().equals(onlyType))
        .limit(List.of(1, 1, 2, 3, 9, 20).get(random.nextInt(6)))
        .toList();
  }

  /// {@return the last stored change again, one of a former owner, one after a gap, or a valid one}
  private RandomChange next(ActorId actor, int number, int rarity, Side model) {
    int lastLoad = model.epochsOf(actor).size() - 1;
    int kind = random.nextInt(10);
    if (kind == 0 && lastStored.containsKey(actor)) {
      return lastStored.get(actor);
    }
    int load = kind == 1 ? Math.max(0, lastLoad - 1) : lastLoad;
    long revision = revisions.get(actor) + (kind == 2 ? 2 : 1);
    return new RandomChange(actor, load, revision, number, random, rarity, model.store);
  }

  private static Connection committingAtOnce() {
    return (Connection)
        Proxy.newProxyInstance(
            MemoryStore.class.getClassLoader(),
            new Class<?>[] {Connection.class, MemoryStore.Transaction.class},
            (_, _, arguments) -> {
              ((Runnable) arguments[0]).run();
              return null;
            });
  }
}
