package dev.talma.cluster.moves;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.Context;
import dev.talma.MailboxFullException;
import dev.talma.NodeLostException;
import dev.talma.Overflow;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.SystemClosedException;
import dev.talma.TargetStoppedException;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Timing;
import dev.talma.routing.Router;
import dev.talma.routing.Routing;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A bike passes a request on to a vehicle on another node. The bike's node shuts down while the vehicle
/// works.
class AskThroughClosingNodeTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);

  record Dock() implements Request<Dock, Integer> {}

  private interface Bike {
    void handle(Dock dock, Context<Dock> ctx) throws InterruptedException;
  }

  private final Gate docking = Gate.closed("docking", PATIENCE);
  private volatile Bike behaviour = (dock, ctx) -> ctx.forward(dock, vehicle(ctx));

  private final ActorType<Dock> vehicles =
      ActorType.stateful(
              "vehicle",
              Dock.class,
              Integer.class,
              () -> 0,
              (docked, dock, ctx) -> {
                docking.pass();
                ctx.reply(dock, docked + 1);
                return docked + 1;
              })
          .durable()
          .withRole("stays");
  private final ActorType<Dock> bikes =
      ActorType.stateful(
              "bike",
              Dock.class,
              Integer.class,
              () -> 0,
              (state, dock, ctx) -> {
                behaviour.handle(dock, ctx);
                return state;
              })
          .durable();

  /// No node may run a depot, so a node that is shutting down rejects its messages for that reason.
  private final ActorType<Dock> depots =
      ActorType.of("depot", Dock.class, () -> Actor.handler(Dock.class, () -> (_, _) -> {}))
          .withRole("absent");

  private final ActorType<Dock> routers =
      ActorType.of(
          "router",
          Dock.class,
          () ->
              Router.pool(
                  2,
                  Actor.handler(Dock.class, () -> (dock, ctx) -> ctx.forward(dock, vehicle(ctx))),
                  Routing.roundRobin()));
  private final WorkflowType<String, Integer> rides =
      WorkflowType.resilient(
          "ride",
          String.class,
          Integer.class,
          (name, flow) -> flow.ask("dock", bikes, name, new Dock()));

  private final MemoryStore store = new MemoryStore();
  private final DevelopmentCluster cluster = start();
  private final Cluster staying = cluster.node(0);
  private final Cluster closing = cluster.add(node -> node.withRoles("leaves"));
  private final String bike = nameOn(closing, bikes);

  private DevelopmentCluster start() {
    return DevelopmentCluster.start(
        1,
        node ->
            node.withTypes(bikes, vehicles, depots, routers, rides.actors())
                .withRoles("stays")
                .withTiming(Timing.wan())
                .withSystem(system -> system.withStore(store).withAskTimeout(PATIENCE)));
  }

  @AfterEach
  void close() {
    docking.open();
    cluster.close();
  }

  private ActorRef<Dock> vehicle(Context<Dock> ctx) {
    return ctx.system().actor(vehicles, "7");
  }

  private String nameOn(Cluster node, ActorType<?> type) {
    return IntStream.range(0, 1_000)
        .mapToObj(number -> "n" + number)
        .filter(name -> node.owner(type, name).orElseThrow().name().equals(node.name()))
        .findFirst()
        .orElseThrow();
  }

  /// {@return the outcome of a call during which the bike's node shuts down}
  private CompletableFuture<Integer> acrossShutdown(Supplier<Integer> call) {
    var outcome = CompletableFuture.supplyAsync(call, Thread::startVirtualThread);
    docking.awaitArrival();
    cluster.leave(closing);
    docking.open();
    return outcome;
  }

  private static Throwable failureOf(CompletableFuture<?> outcome) {
    return assertThrows(CompletionException.class, outcome::join).getCause();
  }

  private int askOnce(Cluster node) {
    return node.actor(bikes, bike).askOnce("ride-1", new Dock());
  }

  private int ask() {
    return staying.actor(bikes, bike).ask(new Dock());
  }

  @Test
  @Tag("C-70")
  void workflowGetsTheReplyToItsForwardedAsk() {
    var ride = rides.on(staying, nameOn(staying, rides.actors()));
    assertEquals(1, acrossShutdown(() -> ride.start(bike).result(PATIENCE)).join());
  }

  @Test
  @Tag("C-70")
  void askOnceGetsTheReplyToItsForwardedAsk() {
    assertEquals(1, acrossShutdown(() -> askOnce(staying)).join());
  }

  @Test
  @Tag("C-70")
  void plainAskThroughARouterLearnsThatTheNodeWasLost() {
    ActorRef<Dock> router = staying.actor(routers, nameOn(closing, routers));
    assertInstanceOf(
        NodeLostException.class, failureOf(acrossShutdown(() -> router.ask(new Dock()))));
  }

  @Test
  @Tag("C-70")
  void deferredReplyEndsWithTheMoveOfItsActor() {
    behaviour =
        (dock, ctx) -> {
          ReplyTo<Integer> reply = ctx.deferReply(dock);
          ActorRef<Dock> vehicle = vehicle(ctx);
          Thread.startVirtualThread(() -> {
            try {
              reply.reply(vehicle.ask(dock));
            } catch (AskException failure) {
              reply.fail(failure);
            }
          });
        };
    assertInstanceOf(TargetStoppedException.class, failureOf(acrossShutdown(this::ask)));
  }

  @Test
  @Tag("C-70")
  void askerOnTheClosingNodeLearnsThatItsSystemIsClosed() {
    Throwable failure = failureOf(acrossShutdown(() -> askOnce(closing)));
    assertInstanceOf(SystemClosedException.class, failure.getCause());
  }

  /// {@return the failure of an ask that the bike handles while its node shuts down}
  private Throwable failureDuringShutdown(Bike late) {
    behaviour =
        (dock, ctx) -> {
          docking.pass();
          late.handle(dock, ctx);
        };
    var outcome = staying.actor(bikes, bike).askAsync(new Dock());
    docking.awaitArrival();
    var shutdown = CompletableFuture.runAsync(closing::close, Thread::startVirtualThread);
    Await.untilPasses(
        PATIENCE,
        () ->
            assertThrows(
                SystemClosedException.class, () -> closing.actor(depots, "7").send(new Dock())));
    docking.open();
    shutdown.join();
    return failureOf(outcome);
  }

  @Test
  @Tag("C-70")
  void crashBecauseOfTheShutdownIsALostNode() {
    Bike asks = (dock, ctx) -> ctx.reply(dock, closing.actor(depots, "7").ask(new Dock()));
    assertInstanceOf(NodeLostException.class, failureDuringShutdown(asks));
  }

  @Test
  @Tag("C-70")
  void failureBecauseOfTheShutdownIsALostNode() {
    Bike asks =
        (dock, ctx) ->
            ctx.fail(
                dock,
                assertThrows(AskException.class, () -> closing.actor(depots, "7").ask(new Dock())));
    assertInstanceOf(NodeLostException.class, failureDuringShutdown(asks));
  }

  @Test
  @Tag("C-70")
  void exceptionOfTheActorsOwnCodeStaysItsFailureDuringAShutdown() {
    Bike fails = (dock, ctx) -> ctx.fail(dock, new SystemClosedException("The depot is closed"));
    assertInstanceOf(RequestFailedException.class, failureDuringShutdown(fails));
  }

  @Test
  @Tag("C-70")
  void closedNodeOfAnotherClusterIsNoLostNodeDespiteItsName() {
    ActorRef<Dock> foreign;
    try (var other = DevelopmentCluster.start(2, depots)) {
      Cluster namesake = other.node(1);
      assertEquals(closing.name(), namesake.name());
      foreign = namesake.actor(depots, "7");
    }
    behaviour = (dock, ctx) -> ctx.forward(dock, foreign);

    var failure = assertThrows(RequestFailedException.class, this::ask);
    assertTrue(failure.getMessage().contains("is closed"), failure.getMessage());
  }

  @Test
  @Tag("C-71")
  void fullMailboxBehindAForwardIsNoFailureOfTheActor() {
    Actor<Dock> busy = Actor.handler(Dock.class, () -> (_, _) -> docking.pass());
    ActorRef<Dock> full = closing.spawn(busy.bounded(1, Overflow.REJECT));
    full.send(new Dock());
    docking.awaitArrival();
    full.send(new Dock());
    behaviour = (dock, ctx) -> ctx.forward(dock, full);

    assertThrows(MailboxFullException.class, () -> closing.actor(bikes, bike).ask(new Dock()));
    assertThrows(MailboxFullException.class, this::ask);
    assertThrows(MailboxFullException.class, () -> askOnce(staying));
  }
}
