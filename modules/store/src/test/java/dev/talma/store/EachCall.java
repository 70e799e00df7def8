package dev.talma.store;

import static dev.talma.store.StoreFixture.NOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.admin.InputIndexes;
import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.CrashMarks;
import dev.talma.durable.EndedActors;
import dev.talma.durable.Event;
import dev.talma.durable.EventChange;
import dev.talma.durable.EventStore;
import dev.talma.durable.InboxStore;
import dev.talma.durable.IndexStore;
import dev.talma.durable.Intervention;
import dev.talma.durable.JournalChange;
import dev.talma.durable.JournalEntry;
import dev.talma.durable.Loaded;
import dev.talma.durable.References;
import dev.talma.durable.Remarks;
import dev.talma.durable.RowStore;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.ValueType;
import dev.talma.jdbc.DirectReads;
import dev.talma.plumbing.HiddenOptions;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.sql.DataSource;

/// Calls each method of a store, with results of a fixed size.
final class EachCall implements References {
  private static final Instant OLD = NOW.minus(Duration.ofDays(40));
  private static final int PAGE = 10;
  private static final Rows<Integer> FEW = Rows.of("few", Integer.class);
  private static final Rows<Integer> ITEMS = Rows.of("items", Integer.class);
  static final ActorType<String> TYPE =
      ActorType.of(
              "account",
              String.class,
              () -> Actor.<String, Integer>stateful(() -> 0, (n, _, _) -> n))
          .withState(Integer.class)
          .durable()
          .withRows(ITEMS)
          .withRows(FEW);

  /// With a journal and a companion, a type gets the statements of workflows.
  static final ActorType<String> FLOW =
      HiddenOptions.get()
          .withCompanion(
              ActorType.of("flow", String.class, TYPE.factory())
                  .withState(Integer.class)
                  .durable()
                  .withJournal(),
              _ -> {
                throw new AssertionError("a store makes no companion");
              });

  private final Set<String> uncalled = new TreeSet<>();
  private final DataSource source;
  private final Store store;
  private final IndexStore indexes;
  private final EventStore events;
  private final InboxStore inbox;
  private final RowStore rows;
  private final StoreAdmin admin;
  private final Optional<DirectReads> directReads;
  private final InputIndexes inputs;
  private final ActionLog log;
  private final CrashMarks marks;
  private final EndedActors ended;

  EachCall(Store real, DataSource source) {
    this.source = source;
    this.store = noting(Store.class, real);
    this.indexes = noting(IndexStore.class, store.indexes());
    this.events = noting(EventStore.class, store.events());
    this.inbox = noting(InboxStore.class, store.inbox());
    this.rows = noting(RowStore.class, store.rows());
    this.admin = noting(StoreAdmin.class, store.admin().orElseThrow());
    this.directReads = DirectReads.of(real).map(it -> noting(DirectReads.class, it));
    this.inputs = noting(InputIndexes.class, real.admin().flatMap(InputIndexes::of).orElseThrow());
    this.log = noting(ActionLog.class, admin.actions().orElseThrow());
    this.marks = noting(CrashMarks.class, store.crashMarks().orElseThrow());
    this.ended = noting(EndedActors.class, store.ended());
  }

  private <T> T noting(Class<T> api, T real) {
    Stream.of(api.getMethods())
        .filter(it -> !Modifier.isStatic(it.getModifiers()))
        .map(Method::getName)
        .forEach(it -> uncalled.add(api.getSimpleName() + "." + it));
    return api.cast(
        Proxy.newProxyInstance(
            api.getClassLoader(),
            new Class<?>[] {api},
            (_, method, arguments) -> {
              uncalled.remove(api.getSimpleName() + "." + method.getName());
              try {
                return method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            }));
  }

  Set<String> uncalled() {
    return uncalled;
  }

  /// @param round makes the names of the actors, which come after those of [AgedData]
  /// @param size the number of actors in a group
  void run(int round, int size) throws SQLException {
    List<ActorId> actors = named("account", round, size);
    List<ActorId> flows = named("flow", round, size);
    start();
    change(actors, flows);
    read(actors, flows);
    readTogether(actors);
    index(actors.getFirst());
    searchInputs(size);
    events(actors);
    rows(actors, named("account", -round, size));
    operate(actors.getFirst(), flows.getFirst());
    boolean _ = store.erase(actors.getFirst(), NOW, _ -> true);
    store.keep(actors, NOW);
    boolean _ = store.deleteEmpty(NOW);
    boolean _ = store.clean(OLD.plusSeconds(1), OLD.plusSeconds(1), NOW);
  }

  private static List<ActorId> named(String type, int round, int size) {
    return IntStream.range(0, size)
        .mapToObj(i -> new ActorId(type, "z" + round + "-" + i))
        .toList();
  }

  private void start() {
    List.of("account", "flow", "audit").forEach(store::serves);
    var _ = store.translator(TYPE, this);
    var _ = store.translator(FLOW, this);
    var _ = store.codec(TYPE, "events", ValueType.of(Integer.class), this);
  }

  private void change(List<ActorId> actors, List<ActorId> flows) throws SQLException {
    try (Connection connection = source.getConnection()) {
      for (ActorId actor : actors) {
        inbox.add(connection, actor, "1");
      }
    }
    assertEquals(actors.size(), inbox.waiting(100).size());
    assertEquals(actors, inbox.oldest(100).stream().map(StoredMessage::target).toList());
    assertEquals(
        actors.stream().map(ActorId::name).sorted().toList(), inbox.names("account", "", 100));
    marks.write("account", Map.of("kept", 2L, "deleted", 1L));
    marks.write("account", Map.of("deleted", 0L));
    assertEquals(Map.of("kept", 2L), marks.read("account"));
    List<Loaded> loaded = store.load(actors, NOW, PAGE);
    List<Loaded> running = store.load(flows, NOW, PAGE);
    for (int changeNumber = 1; changeNumber <= 3; changeNumber++) {
      List<Change> changes = new ArrayList<>();
      List<Remarks> remarks = new ArrayList<>();
      List<Change> flowChanges = new ArrayList<>();
      for (int i = 0; i < actors.size(); i++) {
        ActorId actor = actors.get(i);
        changes.add(
            draft(Draft.after(actor, loaded.get(i), changeNumber), changeNumber, actor).change());
        remarks.add(remarks(changeNumber, actor));
        Draft flow = Draft.after(flows.get(i), running.get(i), changeNumber);
        flowChanges.add(
            (changeNumber < 3 ? flow.state("1") : flow.deleted().expires(OLD)).change());
      }
      var journal =
          changeNumber < 3
              ? new JournalChange(
                  false,
                  List.of(new JournalEntry(changeNumber, "step", "1")),
                  Optional.of("RUNNING"),
                  true)
              : new JournalChange(true, List.of(), Optional.empty(), false);
      var entries = new Remarks(List.of(), List.of(), Map.of(), Optional.of(journal));
      var stored = Collections.nCopies(actors.size(), StoreFixture.STORED);
      assertEquals(stored, StoreFixture.commitAll(store, changes, remarks));
      assertEquals(stored, StoreFixture.commitAll(store, changes, remarks));
      assertEquals(
          stored,
          StoreFixture.commitAll(
              store, flowChanges, Collections.nCopies(flowChanges.size(), entries)));
      var _ = store.due("account", NOW, PAGE);
      var _ = store.messages(actors.getFirst(), Optional.of(actors.getFirst()), 1, 9, PAGE);
      var _ = admin.backlog(Set.of("account", "flow"), NOW);
      var _ = store.parkedAfter(Instant.MIN, "", PAGE);
    }
    end(flows.stream().map(it -> new ActorId(it.type(), it.name() + " ended")).toList());
  }

  private static Draft draft(Draft draft, int changeNumber, ActorId actor) {
    var handled = Optional.of(new StoredReply.MessageId(actor, Long.MAX_VALUE));
    return switch (changeNumber) {
      case 1 ->
          draft
              .state("1")
              .wake(OLD)
              .timer(StoreFixture.timer("soon", OLD))
              .sent(StoreFixture.message(1, actor))
              .reply(new StoredReply("id", "", OLD))
              .reply(new StoredReply("message", "", OLD, handled));
      case 2 -> draft.endedTimer("soon").confirmed(1).lateReply(new StoredReply("id", "1", OLD));
      default -> draft.state("3");
    };
  }

  private Remarks remarks(int changeNumber, ActorId actor) {
    String id = actor.name();
    var parked =
        new StoredFailure(
            id,
            actor,
            actor,
            Optional.empty(),
            1,
            NOW,
            "1",
            StoredFailure.Status.PARKED,
            1,
            0,
            NOW,
            "error");
    return changeNumber == 3
        ? Remarks.none()
        : new Remarks(
            changeNumber == 1 ? List.of(parked) : List.of(),
            changeNumber == 2 ? List.of(id) : List.of(),
            Map.of(),
            Optional.empty(),
            Map.of("status", Set.of("step " + changeNumber)),
            Optional.of(
                new EventChange(
                    changeNumber - 1, List.of(new Event<>(id, changeNumber, NOW, "1")))),
            inbox.messages(actor, PAGE).stream().map(StoredMessage::number).toList());
  }

  private void read(List<ActorId> actors, List<ActorId> flows) {
    ActorId actor = actors.getFirst();
    List<Store.Owned> owned = actors.stream().map(it -> new Store.Owned(it, 1)).toList();
    List<Store.RequestId> ids = actors.stream().map(it -> new Store.RequestId(it, "id")).toList();
    var _ = store.load(actors, NOW, PAGE);
    var _ = store.read(actor);
    var _ = store.isOwner(owned);
    var _ = store.isCurrent(owned, Collections.nCopies(owned.size(), 1L));
    var _ = store.replies(ids);
    var _ = store.notes(ids);
    var _ = store.failures(actors);
    var _ = store.lastMessage(actor);
    var _ = store.journals(flows);
    var _ = store.entries(flows.getFirst(), 0, PAGE);
    var _ = store.labelled("flow", "DONE", "", PAGE);
    var _ = store.labelled("flow", "STUCK", "", PAGE);
    var _ = store.parked("none");
    var _ = store.countParked();
    var _ = store.discard("none");
  }

  /// {@return workflows of [AgedData]}
  private static List<ActorId> aged(int size) {
    return IntStream.rangeClosed(1, size)
        .mapToObj(i -> new ActorId("flow", "n%07d".formatted(i)))
        .toList();
  }

  private void readTogether(List<ActorId> actors) {
    List<ActorId> flows = aged(actors.size());
    DirectReads direct = directReads.orElseThrow();
    var _ = direct.loadWhole(actors, NOW, PAGE, Set.of("account"));
    var _ = direct.beginnings(flows);
    var _ =
        direct.entries(
            flows.stream().map(it -> new DirectReads.Page(it, 0, PAGE)).toList(), 10_000);
  }

  private void searchInputs(int size) {
    var always = InputIndexes.Period.always();
    for (String pair : List.of("tenant=large", "tenant=none")) {
      for (Set<String> labels : List.of(Set.<String>of(), Set.of("DONE"), Set.of("STUCK"))) {
        var selection = new InputIndexes.Selection("flow", List.of(pair), labels, "", always);
        var _ = inputs.newest(selection, always, "", PAGE);
        var _ = inputs.byName(selection, "", PAGE);
      }
    }
    var running = new StoreAdmin.Search("flow", "RUNNING", "", "", "", Instant.MAX, "");
    var _ = inputs.lastChanged(List.of(running), PAGE);
    var _ = inputs.filled("flow");
    var _ = inputs.contents(aged(size));
    var _ = inputs.heads(aged(size));
    var _ = inputs.pairsOf(aged(size).getFirst());
    var _ = inputs.forFilling().scan("flow", "tenant", "");
    var _ = inputs.forFilling().indexed("flow", "");
  }

  private void index(ActorId actor) {
    var _ = indexes.names("account", "", PAGE, NOW);
    var _ = indexes.find("account", "status", "closed", "", PAGE, NOW);
    var _ = indexes.find("account", "status", "rare", "", PAGE, NOW);
    var _ = indexes.scan("account", "other", "");
    var _ = indexes.indexed("account", "");
    Loaded now = store.read(actor).orElseThrow();
    var stale = new IndexStore.Stale(actor, now.epoch(), now.revision(), "3");
    var _ = indexes.repair("status", Map.of(stale, Set.of("open")));
    indexes.markFilled("account", "status");
    var _ = indexes.isFilled("account", "status");
    var _ = indexes.needsScan("account", "status");
  }

  private void events(List<ActorId> actors) {
    long head = events.head("account");
    assertEquals(head, events.head("account"));
    var _ = events.lastNumbers(actors);
    var _ = events.of(actors.getFirst(), 0, PAGE);
    var _ = events.read("account", head - 2, PAGE);
    var _ = events.read("account", head / 2, PAGE);
    var _ = events.history("account", head / 2, head / 2 + PAGE);
    events.register("account", "sales", OptionalLong.of(PAGE));
    events.note("account", "sales", "gap", OptionalLong.of(1));
    var _ = events.readers("account");
    var _ = events.notes("account", "sales");
    var _ = events.deleteBefore("account", NOW.plusSeconds(1));
  }

  /// @param expiring get states and rows that the clean-up deletes
  private void rows(List<ActorId> actors, List<ActorId> expiring) {
    var _ = rows.translator(TYPE, ITEMS, this);
    var put = new RowStore.Update("items", false, Map.of("a", "1", "b", "2"), Set.of());
    update(actors, put, it -> it);
    update(actors, new RowStore.Update("items", true, put.put(), Set.of()), it -> it);
    update(actors, new RowStore.Update("items", false, Map.of(), Set.of("a")), it -> it);
    update(expiring, put, it -> it.state("1").expires(OLD));
    var _ = rows.get(actors.stream().map(it -> new RowStore.Key(it, "items", "b")).toList());
    var large = new RowStore.Key(new ActorId("account", "large"), "items", "n0001000");
    var _ = rows.get(List.of(large));
    var _ = rows.page(large, Optional.empty(), PAGE);
    var _ = rows.page(large, Optional.of("n0001005"), PAGE);
    var _ = admin.rows(large, PAGE);
    update(List.of(large.actor()), put, it -> it);
    List<ActorId> uneven =
        Stream.concat(actors.stream().skip(1), Stream.of(large.actor())).toList();
    update(uneven, new RowStore.Update("items", false, Map.of(), Set.of("a")), it -> it);
    update(uneven, new RowStore.Update("few", false, put.put(), Set.of()), it -> it);
    update(uneven, new RowStore.Update("few", true, Map.of(), Set.of()), it -> it);
    for (ActorId actor : List.of(actors.getFirst(), large.actor())) {
      var _ = rows.page(new RowStore.Key(actor, "items", ""), Optional.empty(), PAGE);
      var _ = rows.page(new RowStore.Key(actor, "few", ""), Optional.empty(), PAGE);
      var _ = admin.hasData(actor);
    }
  }

  /// Reads the inbox while one actor has nearly all of it.
  void readBacklog() {
    assertEquals(5, inbox.oldest(5).size());
    assertEquals(List.of("large", "late"), inbox.names("account", "l", 2));
    var _ = inbox.messages(new ActorId("account", "large"), PAGE);
    var _ = inbox.messages(new ActorId("account", "late"), PAGE);
    var _ = inbox.messages(new ActorId("account", "none"), PAGE);
  }

  /// Uses the functions and the views. The calls are rolled back.
  void callFromSql() throws SQLException {
    String statements =
        """
        insert into talma_call select 'flow', k, 'Go', '', '', false, '{"root": {"is": "any"}}', '' from unnest('{send,start,deliver}'::text[]) as k on conflict do nothing
        begin; select talma_send('flow', 'a', 'Go', '1', 'id'), talma_start('flow', 'a', '"go"'), talma_deliver('flow', 'a', 'id', 'Go'); rollback
        select * from talma_examples
        select * from talma_workflows where type = 'flow' and name = 'n0000007'
        select * from talma_workflows where type = 'flow' and name in ('n0000007', 'n0000008')
        select * from talma_workflows where type = 'flow' and phase in ('STUCK', 'FAILED')
        select * from talma_workflows where type = 'flow' and name > 'n0001000' and name <= 'n0001010' order by name
        select * from (values ('n0000007'), ('n0000008')) as o(id) join lateral (select * from talma_workflows where type = 'flow' and name = id limit 1) as w on true
        select * from (values ('n0000007'), ('n0000008')) as o(id) left join lateral (select * from talma_workflows where type = 'flow' and name = id limit 1) as w on true\
        """;
    try (Connection connection = source.getConnection();
        Statement statement = connection.createStatement()) {
      statement.execute("set jit = off");
      for (String each : statements.lines().toList()) {
        statement.execute(each);
      }
    }
  }

  private void update(List<ActorId> actors, RowStore.Update update, UnaryOperator<Draft> more) {
    List<Loaded> loaded = store.load(actors, NOW, PAGE);
    int size = actors.size();
    List<Change> changes =
        IntStream.range(0, size)
            .mapToObj(i -> more.apply(Draft.after(actors.get(i), loaded.get(i), 1)).change())
            .toList();
    assertEquals(
        Collections.nCopies(size, StoreFixture.STORED),
        store.commit(
            changes,
            Collections.nCopies(size, Remarks.none()),
            Collections.nCopies(size, Attachments.none().withRows(List.of(update)))));
  }

  /// Lets actors end, and deletes them.
  private void end(List<ActorId> actors) {
    List<Loaded> loaded = store.load(actors, NOW, PAGE);
    var journal =
        new JournalChange(
            false, List.of(new JournalEntry(1, "step", "1")), Optional.of("DONE"), false);
    assertEquals(
        Collections.nCopies(actors.size(), StoreFixture.STORED),
        store.commit(
            IntStream.range(0, actors.size())
                .mapToObj(i -> Draft.after(actors.get(i), loaded.get(i), 1).state("1").change())
                .toList(),
            Collections.nCopies(
                actors.size(), new Remarks(List.of(), List.of(), Map.of(), Optional.of(journal))),
            Collections.nCopies(actors.size(), Attachments.none().withEnded(OLD))));
    boolean _ = ended.deleteUntil("flow", OLD);
    assertEquals(Optional.empty(), store.read(actors.getFirst()));
  }

  private void operate(ActorId actor, ActorId flow) {
    var wanted = Intervention.erase(actor, "operator");
    var _ = admin.groups(100);
    var _ = admin.recent("flow", Optional.empty(), NOW.plus(Duration.ofDays(1)), "", PAGE);
    var _ = admin.recent("flow", Optional.of("DONE"), NOW.plus(Duration.ofDays(1)), "", PAGE);
    var _ = admin.actors("account", Optional.empty(), "", PAGE);
    var _ = admin.actors("flow", Optional.of("DONE"), "", PAGE);
    var _ = admin.read(actor);
    var _ =
        admin.newest(new StoreAdmin.Search("flow", "STUCK", "", "", "down", Instant.MAX, ""), PAGE);
    var _ =
        admin.newest(
            new StoreAdmin.Search("flow", "DONE", "n000001", "", "", Instant.MAX, ""), PAGE);
    for (ActorId each : List.of(actor, new ActorId("flow", "n0000007"))) {
      var action =
          new ActionLog.Entry(
              actor.name(),
              each,
              "1",
              OLD.minus(ActionLog.RETENTION),
              "",
              "",
              "",
              "",
              "",
              "",
              ActionLog.Outcome.UNKNOWN,
              "");
      log.add(action, each);
      log.settle(action, Optional.empty());
    }
    var _ = log.last(Optional.of(actor), PAGE);
    var _ = log.last(Optional.empty(), PAGE);
    var _ = admin.hasData(flow);
    var _ = admin.entries(flow, 0, PAGE);
    var _ = admin.reminders(PAGE);
    var _ = admin.parkedAfter("", PAGE);
    var _ = admin.parked("none");
    var _ = admin.parkedOf(actor);
    admin.request(wanted);
    var _ = admin.requested();
    var _ = admin.remove(wanted);
    admin.answer(wanted, "");
    var _ = admin.takeAnswer(wanted);
  }

  @Override
  public ActorId identify(ActorRef<?> reference) {
    throw new AssertionError("no value has a reference");
  }

  @Override
  public ActorRef<?> refer(ActorId actor) {
    throw new AssertionError("no value has a reference");
  }
}
