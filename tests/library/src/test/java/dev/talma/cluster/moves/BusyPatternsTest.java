package dev.talma.cluster.moves;

import static dev.talma.cluster.moves.BusyPatterns.BEGIN;
import static dev.talma.cluster.moves.BusyPatterns.DAY;
import static dev.talma.cluster.moves.BusyPatterns.ask;
import static dev.talma.cluster.moves.Deploys.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.moves.BusyPatterns.Event;
import dev.talma.cluster.moves.BusyPatterns.Message;
import dev.talma.cluster.moves.BusyPatterns.Read;
import dev.talma.otp.StateAndData;
import dev.talma.streams.TopicType;
import dev.talma.support.LoggedErrors;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestActors;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Actors with open work keep working until they can move.
@Tag("long")
@Tag("C-64")
class BusyPatternsTest {
  private final BusyPatterns patterns = new BusyPatterns();
  private final LoggedErrors log = new LoggedErrors(Level.WARN);
  private Deploys cluster;

  @AfterEach
  void close() {
    patterns.answer.complete("paid");
    if (cluster != null) {
      cluster.close();
    }
    log.close();
  }

  private void start(int leaveSeconds, List<? extends ActorType<?>> types) {
    List<ActorType<?>> all = new ArrayList<>(types);
    all.addAll(List.of(patterns.bank, patterns.till, patterns.feed));
    cluster = new Deploys(1, all, c -> c.withLeaveTimeout(Duration.ofSeconds(leaveSeconds)));
  }

  private static ActorRef<Message> begin(ActorSystem system, ActorType<Message> type, String name) {
    var actor = system.actor(type, name);
    actor.send(BEGIN);
    assertEquals("begin", read(actor));
    return actor;
  }

  private static String read(ActorRef<Message> actor) {
    return actor.ask(new Read(), PATIENCE);
  }

  private static void awaitState(String state, ActorRef<Message> actor) {
    Await.until(actor + " is " + state, PATIENCE, () -> read(actor).equals(state));
  }

  /// Adds a node and closes the old one. Returns when the callers send to the new node.
  private CompletableFuture<Void> deploy(List<ActorType<Message>> types) {
    Cluster old = cluster.oldest();
    Cluster next = cluster.join();
    var left = CompletableFuture.runAsync(() -> cluster.leave(old), Thread::startVirtualThread);
    Await.until(
        "the new owner", PATIENCE, () -> types.stream().allMatch(it -> owns(next, it, "1")));
    return left;
  }

  private boolean owns(Cluster node, ActorType<?> type, String name) {
    return ((Cluster) cluster.caller())
        .owner(type, name)
        .filter(it -> it.id().equals(node.id()))
        .isPresent();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void eachPatternAnswersDuringADeployAndEndsAsWithoutIt(boolean isDurable) {
    var types = patterns.all().stream().map(it -> isDurable ? it.durable() : it).toList();
    start(300, types);
    var actors = types.stream().map(it -> begin(cluster.caller(), it, "1")).toList();
    var left = deploy(types);
    actors.forEach(it -> assertEquals("begin", read(it), it::toString));
    patterns.answer.complete("paid");
    left.join();
    actors.forEach(it -> assertEquals("done", read(it), it::toString));
    assertEquals(List.of(), log.all("a child"));
  }

  @Test
  void eachPatternPassesTheTestOfMoves() {
    try (var system = ActorSystem.create("trial")) {
      var actors =
          patterns.all().stream().map(it -> begin(system, TestActors.moving(it), "1")).toList();
      patterns.answer.complete("paid");
      actors.forEach(it -> awaitState("done", it));
      assertEquals(List.of(), log.all("crashed"));
    }
  }

  @Test
  void sendsKeepTheirOrderWhileTheActorStaysAndMoves() {
    List<String> seen = new CopyOnWriteArrayList<>();
    var type =
        patterns.type(
            "log",
            _ -> {},
            (event, ctx) -> {
              switch (event) {
                case "begin" -> ask(ctx, patterns.bank, "done");
                case "done" -> {}
                default -> seen.add(event);
              }
              if (seen.size() == 500) {
                patterns.answer.complete("paid");
              }
            });
    start(300, List.of(type));
    var actor = begin(cluster.caller(), type, "1");
    var left = deploy(List.of(type));
    var sent = new AtomicInteger();
    Await.until(
        "the old node has left",
        PATIENCE,
        () -> {
          IntStream.range(0, 20).forEach(_ -> actor.send(new Event("" + sent.getAndIncrement())));
          return left.isDone();
        });
    var _ = read(actor);
    assertEquals(IntStream.range(0, sent.get()).mapToObj(String::valueOf).toList(), seen);
  }

  @Test
  void closingNodeFailsEachOpenWorkAndNamesTheMove() {
    var stubborn = patterns.type("stubborn", _ -> {}, (_, ctx) -> ask(ctx, patterns.bank, "done"));
    var types = List.of(patterns.saga(), patterns.sensor(), stubborn);
    start(10, types);
    var actors = types.stream().map(it -> begin(cluster.caller(), it, "1")).toList();
    deploy(types).join();
    for (var actor : actors) {
      assertTrue(read(actor).matches("failed: .*move to another node.*"), read(actor));
    }
    assertTrue(log.next("does not get the results").contains("stubborn"));
  }

  @Test
  void newNodeClosesWithoutWaitingForActorsThatStay() {
    var saga = patterns.saga();
    start(300, List.of(saga));
    var busy = IntStream.range(0, 40).mapToObj(i -> begin(cluster.caller(), saga, "" + i)).toList();
    var idle =
        IntStream.range(40, 400).mapToObj(i -> cluster.caller().actor(saga, "" + i)).toList();
    idle.forEach(it -> it.send(new Event("kept")));
    Cluster next = cluster.join();
    Await.until(
        "the new owner", PATIENCE, () -> busy.stream().anyMatch(it -> owns(next, saga, it.name())));
    var left = CompletableFuture.runAsync(() -> cluster.leave(next), Thread::startVirtualThread);
    List<CompletableFuture<String>> calls = new ArrayList<>();
    Await.until(
        "the new node has left",
        PATIENCE,
        () -> {
          busy.forEach(it -> calls.add(it.askAsync(new Read())));
          return left.isDone();
        });
    calls.forEach(it -> assertEquals("begin", it.join()));
    idle.forEach(it -> assertEquals("kept", read(it)));
    patterns.answer.complete("paid");
    busy.forEach(it -> awaitState("done", it));
  }

  @Test
  void durableSubscriberStartsOnItsNewNodeAndAnIdleActorDoesNot() {
    var prices = TopicType.of("prices", String.class);
    Set<String> heard = ConcurrentHashMap.newKeySet();
    var trader =
        patterns
            .type(
                "trader",
                ctx -> prices.on(ctx.system(), "gold").subscribe(ctx, Event::new),
                (event, _) -> heard.add(event))
            .durable();
    var idle = patterns.type("idle", _ -> {}, (_, _) -> {}).durable();
    start(300, List.of(trader, idle, prices.actors().withRole("caller")));
    String traderPath = begin(cluster.caller(), trader, "1").path();
    String idlePath = begin(cluster.caller(), idle, "1").path();
    String old = cluster.oldest().name();
    cluster.roll();
    Await.until("the start", PATIENCE, () -> !patterns.nodes.get(traderPath).equals(old));
    prices.on(cluster.caller(), "gold").publish("up");
    Await.until("the price", PATIENCE, () -> heard.contains("up"));
    assertEquals(old, patterns.nodes.get(idlePath));
    assertEquals(List.of(), log.all("it loses"));
  }

  @Test
  void remindersOfActorsThatStayWaitForTheirTurns() {
    Gate slot = Gate.closed("the only slot", PATIENCE);
    var order =
        patterns
            .type(
                "order",
                _ -> {},
                (event, ctx) -> {
                  if (event.equals("begin")) {
                    ask(ctx, patterns.bank, "done");
                    ctx.remind("deadline", Duration.ofSeconds(1), new Event("late"));
                  } else if (event.equals("late")) {
                    slot.pass();
                  }
                })
            .durable()
            .withMaxRunning(1);
    start(300, List.of(order));
    var all = IntStream.range(0, 20).mapToObj(i -> begin(cluster.caller(), order, "" + i)).toList();
    cluster.time.advance(Duration.ofSeconds(1));
    slot.awaitArrival();
    Cluster next = cluster.join();
    Await.until(
        "the new owner", PATIENCE, () -> all.stream().anyMatch(it -> owns(next, order, it.name())));
    var answered = new AtomicInteger();
    all.forEach(it -> it.askAsync(new Read()).thenRun(answered::incrementAndGet));
    Await.until("the waiting actors answer", PATIENCE, () -> answered.get() == 19);
    slot.open();
    all.forEach(it -> awaitState("late", it));
  }

  @Test
  void pollInTheBackgroundKeepsNoActorFromMoving() {
    var polls = new AtomicInteger();
    Consumer<Context<Message>> poll =
        ctx ->
            ctx.<String>async(
                () -> polls.incrementAndGet() < 3 ? "news" : patterns.answer.get(),
                _ -> new Event("polled"));
    var view = patterns.type("view", poll, (_, ctx) -> poll.accept(ctx));
    start(300, List.of(view));
    var _ = read(cluster.caller().actor(view, "1"));
    Await.until("the third poll", PATIENCE, () -> polls.get() == 3);
    Await.until("the old node has left", PATIENCE, deploy(List.of(view))::isDone);
    Await.until("the poll on the new node", PATIENCE, () -> polls.get() == 4);
  }

  @Test
  void crashOfAnActorThatStaysCostsItsStateAsAnyCrashDoes() {
    var order =
        patterns.type(
            "order",
            _ -> {},
            (event, ctx) -> {
              if (event.equals("crash")) {
                throw new IllegalStateException("planned");
              }
              ask(ctx, patterns.bank, "done");
            });
    start(300, List.of(order));
    var actor = begin(cluster.caller(), order, "1");
    var left = deploy(List.of(order));
    actor.send(new Event("crash"));
    left.join();
    assertEquals("new", read(actor));
  }

  @Test
  void genericStateInMemoryMoves() {
    Actor<Message> machine =
        (mailbox, ctx) -> {
          String saved = ctx.saved(StateAndData.class).map(Object::toString).orElse("new");
          for (Message read : mailbox) {
            ctx.reply((Read) read, saved);
            ctx.save(new StateAndData<>("open", 7));
          }
        };
    var doors =
        ActorType.of("door", Message.class, () -> machine)
            .withGenericState(StateAndData.class, String.class, Integer.class)
            .withRole("worker");
    start(300, List.of(doors));
    var door = cluster.caller().actor(doors, "1");
    assertEquals("new", read(door));
    cluster.roll();
    assertEquals("StateAndData[state=open, data=7]", read(door));
  }

  @Test
  @Tag("C-45")
  void openWorkGetsItsOutcomeAfterAPauseOfTheDatabase() throws Exception {
    var database = TestPostgres.newDatabase("select 1");
    String name = database.getDatabaseName();
    var source = new CompletableFuture<ActorRef<Message>>();
    var handled = new AtomicInteger();
    var order =
        patterns.type(
            "order",
            _ -> {},
            (event, ctx) -> {
              handled.incrementAndGet();
              if (event.equals("begin")) {
                ctx.ask(
                    source.join(),
                    new Read(),
                    DAY,
                    _ -> new Event("done"),
                    _ -> new Event("failed"));
              }
            });
    var sensor = patterns.sensor();
    try (var admin = TestPostgres.newSchema().getConnection();
        var sql = admin.createStatement();
        var node =
            Cluster.join(c ->
                c.withNode("a")
                    .withRoles("worker")
                    .withPostgres(database)
                    .withTypes(order, sensor))) {
      source.complete(node.spawn(patterns.bank.factory().apply("1")));
      var paying = begin(node, order, "1");
      var measuring = begin(node, sensor, "1");
      sql.execute("alter database " + name + " allow_connections false");
      sql.execute(
          "select pg_terminate_backend(pid) from pg_stat_activity where datname = '" + name + "'");
      Await.until(
          "the work in the background has ended",
          PATIENCE,
          () -> node.snapshot().children().stream().allMatch(it -> it.children().isEmpty()));
      patterns.answer.complete("paid");
      sql.execute("alter database " + name + " allow_connections true");
      awaitState("done", paying);
      assertTrue(read(measuring).contains("the lease of its node has ended"), read(measuring));
      assertEquals(2, handled.get());
    }
  }
}
