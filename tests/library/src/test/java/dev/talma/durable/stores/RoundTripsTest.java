package dev.talma.durable.stores;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.durable.ActorId;
import dev.talma.durable.Attachments;
import dev.talma.durable.Change;
import dev.talma.durable.CountingSockets;
import dev.talma.durable.Index;
import dev.talma.durable.Loaded;
import dev.talma.durable.Remarks;
import dev.talma.durable.Rows;
import dev.talma.durable.Store;
import dev.talma.durable.StoredMessage;
import dev.talma.durable.StoredReply;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.overload.BusyClock;
import dev.talma.internal.support.RuntimeTimers;
import dev.talma.store.Stores;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowType;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/// Counts the round trips to PostgreSQL, at the socket of the driver. The counts depend on the order of
/// events, so the steps take virtual time, and no periodic job runs during a count.
@Tag("gate")
class RoundTripsTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  /// The calls that an actor waits for. Heartbeats and searches do not count.
  private static final Set<String> OF_ACTORS =
      Set.of(
          "StoreBatchExecutor.load",
          "StoreBatchExecutor.save",
          "StoreBatchExecutor.find",
          "StoreBatchExecutor.check",
          "JdbcStore.entries");

  record Add(boolean withParts) implements Request<Add, Integer> {}

  private static final Add ADD = new Add(false);
  private static final Rows<Integer> HISTORY = Rows.of("history", Integer.class);

  private static final Duration WORK = Duration.ofMillis(1);
  private static final BusyClock CLOCK = new BusyClock();

  private static final ActorType<Add> COUNTER = counter("counter", Duration.ZERO);
  private static final ActorType<Add> ASKED = counter("asked", WORK);
  private static final ActorType<Add> RICH =
      counter("rich", Duration.ZERO)
          .withEvents(Integer.class)
          .withRows(HISTORY)
          .withIndex(Index.of("count", Integer.class, count -> Set.of("" + count)));

  private static final WorkflowType<String, String> STEPS =
      WorkflowType.resilient(
          "steps",
          String.class,
          String.class,
          (input, flow) -> {
            List.of("a", "b", "c").forEach(step -> flow.run(step, _ -> CLOCK.pass(WORK)));
            return input;
          });
  private static final WorkflowType<String, String> ASKS =
      WorkflowType.resilient(
          "asks",
          String.class,
          String.class,
          (input, flow) -> {
            List.of("a", "b", "c").forEach(step -> flow.ask(step, ASKED, "loaded", ADD));
            return input;
          });
  private static final WorkflowType<String, String> WAITS =
      WorkflowType.resilient(
              "waits",
              String.class,
              String.class,
              (_, flow) -> {
                flow.run("a", _ -> {});
                String signal = flow.receive(String.class);
                flow.run("b", _ -> CLOCK.pass(WORK));
                return signal;
              })
          .withMessages(String.class);

  private volatile long tripsAtReturnOfParent;
  private final WorkflowType<String, String> parent =
      WorkflowType.resilient(
          "parent",
          String.class,
          String.class,
          (input, flow) -> {
            String result =
                flow.child(STEPS, "child of " + flow.name(), input, StepOptions.undo((_, _) -> {}))
                    .get();
            tripsAtReturnOfParent = tripsOfActors();
            return result;
          });

  private PGSimpleDataSource source;
  private List<List<String>> trips;
  private ActorSystem system;

  private static ActorType<Add> counter(String name, Duration work) {
    return ActorType.of(
            name,
            Add.class,
            () ->
                Actor.<Add, Integer>stateful(
                    () -> 0,
                    (count, add, ctx) -> {
                      if (work.isPositive()) {
                        CLOCK.pass(work);
                      }
                      if (add.withParts) {
                        ctx.emit(count);
                        ctx.rows(HISTORY).put("" + count, count);
                        ctx.rows(HISTORY).remove("" + (count - 1));
                        ctx.remind("" + count, Duration.ofDays(1), add);
                        ctx.cancelReminder("" + (count - 1));
                      }
                      ctx.reply(add, count + 1);
                      return count + 1;
                    }))
        .withState(Integer.class)
        .durable();
  }

  @BeforeEach
  void watchSockets() throws SQLException {
    source = TestPostgres.newSchema();
    trips = CountingSockets.watch(source);
  }

  private void start() {
    system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.postgres(source))
                    .withTimeSource(CLOCK)
                    .withAskTimeout(PATIENCE)
                    .withTypes(
                        COUNTER,
                        ASKED,
                        RICH,
                        STEPS.actors(),
                        ASKS.actors(),
                        parent.actors(),
                        WAITS.actors()));
  }

  @AfterEach
  void close() {
    if (system != null) {
      system.close();
    }
  }

  /// {@return the round trips of statements} Opening and checking a connection does not count.
  private List<List<String>> statements() {
    return trips.stream()
        .filter(it -> it.stream().anyMatch(frame -> frame.startsWith("PostgresSession.")))
        .filter(
            it -> !it.contains("StoreConnectionPool.take") && !it.contains("PostgresSession.close"))
        .toList();
  }

  /// Runs a caller to its end, and waits for all commits that it has caused.
  private void complete(Runnable caller) {
    // The deletion of a delivered message waits 100 ms of real time for the sender's next commit.
    // While the thread of the real timers is blocked, that wait does not end on a slow machine.
    var resumed = new CompletableFuture<Boolean>();
    var _ = RuntimeTimers.SHARED.schedule(Duration.ZERO, resumed::join);
    try {
      var call = CompletableFuture.runAsync(caller, task -> Thread.ofVirtual().start(task));
      CLOCK.advanceUntil("the caller returns", WORK, call::isDone);
      call.join();
    } finally {
      resumed.complete(true);
    }
    Await.until("all stored messages are confirmed", () -> !hasStoredMessages());
    CLOCK.awaitRest();
  }

  private boolean hasStoredMessages() throws SQLException {
    try (var connection = source.getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery("select 1 from talma_message")) {
      return rows.next();
    }
  }

  /// {@return the round trips of an operation, after its type was used once}
  private long tripsOf(Consumer<String> operation) {
    complete(() -> operation.accept("first"));
    trips.clear();
    complete(() -> operation.accept("second"));
    return tripsOfActors();
  }

  private long tripsOfActors() {
    return statements().stream().filter(it -> !Collections.disjoint(it, OF_ACTORS)).count();
  }

  @Test
  @Tag("DU-46")
  void eachCommitOfAnActorTakesOneRoundTrip() {
    start();
    assertEquals(1, tripsOf(_ -> system.actor(COUNTER, "loaded").ask(ADD)), "a loaded actor");
    assertEquals(2, tripsOf(name -> system.actor(COUNTER, name).ask(ADD)), "a new actor");
    assertEquals(2, tripsOf(id -> system.actor(COUNTER, "loaded").askOnce(id, ADD)), "askOnce");
    assertEquals(1, tripsOf(_ -> system.actor(RICH, "loaded").ask(new Add(true))), "many parts");
  }

  @Test
  @Tag("DU-46")
  void workflowsTakeOneRoundTripForEachCommit() {
    start();
    assertEquals(5, tripsOf(name -> STEPS.on(system, name).start("in").result(PATIENCE)));
    assertEquals(11, tripsOf(name -> ASKS.on(system, name).start("in").result(PATIENCE)));
    // The caller waits for one commit after the function has returned. Up to two further commits
    // race with the caller's return, so the caller cannot take the count.
    long inAll = tripsOf(name -> parent.on(system, name).start("in").result(PATIENCE));
    long ofParent = tripsAtReturnOfParent + 1;
    assertTrue(ofParent <= 13, ofParent + " round trips");
    assertTrue(inAll <= 15, inAll + " round trips, with those after the result");
  }

  @Test
  @Tag("DU-46")
  void callerWhoAsksAfterTheEndTakesOneMoreRoundTrip() {
    start();
    long ofLateCaller =
        tripsOf(name -> {
          var workflow = STEPS.on(system, name).start("in");
          assertDoesNotThrow(() -> CLOCK.pass(WORK.multipliedBy(10)));
          assertEquals("in", workflow.result(PATIENCE));
        });
    assertEquals(6, ofLateCaller);
  }

  @Test
  @Tag("DU-46")
  void signalToAPassivatedWorkflowTakesSixRoundTrips() {
    start();
    List.of("first", "second").forEach(name -> WAITS.on(system, name).start("in"));
    CLOCK.advanceUntil(
        "the workflows are passivated",
        Duration.ofMillis(300),
        () -> system.counters().live() == 0);
    long ofSignal =
        tripsOf(name -> {
          WAITS.on(system, name).deliver("1", "paid");
          assertEquals("paid", WAITS.on(system, name).result(PATIENCE));
        });
    assertEquals(6, ofSignal);
  }

  /// After an error of the server, the store would also send a rollback.
  @Test
  @Tag("DU-46")
  void staleAndRepeatedChangesCostOneReadAndCauseNoError() {
    List<ActorId> actors = List.of(new ActorId("counter", "a"), new ActorId("counter", "b"));
    try (Store store = Stores.postgres(source)) {
      List<Loaded> loaded = store.load(actors, Instant.now(), 100);
      var _ = store.load(actors.subList(1, 2), Instant.now(), 100);
      List<Change> group =
          List.of(change(actors.get(0), loaded.get(0)), change(actors.get(1), loaded.get(1)));
      var outcomes = List.of(new Store.Outcome.Stored(), new Store.Outcome.NotOwner());
      for (int attempt = 1; attempt <= 2; attempt++) {
        trips.clear();
        assertEquals(
            outcomes,
            store.commit(
                group,
                Collections.nCopies(group.size(), Remarks.none()),
                Collections.nCopies(group.size(), Attachments.none())));
        assertEquals(2, statements().size(), "attempt " + attempt);
      }
    }
  }

  private static Change change(ActorId actor, Loaded loaded) {
    Instant now = Instant.now();
    return new Change(
        actor,
        loaded.epoch(),
        1,
        new Change.StateChange.Replaced("1"),
        Optional.empty(),
        Optional.empty(),
        List.of(new StoredTimer("new", now, Optional.empty(), "1")),
        List.of("old"),
        List.of(new StoredMessage(2, actor, now, "1")),
        List.of(1L),
        List.of(new StoredReply("id", "1", now)),
        List.of());
  }
}
