package dev.talma.actors.paths;

import static dev.talma.actors.paths.PathSystems.MOMENT;
import static dev.talma.actors.paths.PathSystems.PATIENCE;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.UnfinishedWorkException;
import dev.talma.actors.paths.TieMessage.Crash;
import dev.talma.actors.paths.TieMessage.Ping;
import dev.talma.actors.paths.TieMessage.Reject;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Timing;
import dev.talma.observation.SystemEvent;
import dev.talma.store.MemoryStore;
import dev.talma.streams.TopicType;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestClusters;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// Runs cells of [TiesTest] in lockstep: all set up their ties, all meet their events, and all ties fire.
///
/// No call says that a move or a shutdown is waiting. So the test waits until each actor that should not be
/// awaited has ended, and only then fires the ties of the others.
final class TieSystems {
  static final TopicType<TieMessage> NEWS = TopicType.of("tie-news", TieMessage.class);

  private static final Duration IDLE_TIMEOUT = Duration.ofSeconds(2);
  private static final Duration LONG = Duration.ofMinutes(10);
  private static final String HOST = "host";

  final ActorType<TieMessage> peers =
      ActorType.of("tie-peer", TieMessage.class, () -> TieActors.peer(this::tieOf))
          .withConstantInitialState()
          .withRole(PeerTypes.ROLE);

  private final List<TieCell> cells;
  private final Map<String, TieCell> byName = new HashMap<>();
  private final Map<String, ActorType<TieMessage>> types = new HashMap<>();
  private final VirtualTime time = new VirtualTime();
  private final MemoryStore store = new MemoryStore();
  private volatile Function<String, Gate> gates = name -> Gate.closed(name, PATIENCE);

  TieSystems(List<TieCell> cells) {
    this.cells = cells;
    for (TieCell cell : cells) {
      byName.put(cell.name, cell);
      types.computeIfAbsent(typeNameOf(cell), name -> newType(name, cell.event));
    }
  }

  // --- the runs

  void runInOneSystem() {
    try (TestSystem system =
        TestSystem.create(
            "ties",
            test ->
                test.withTime(time)
                    .withPatience(PATIENCE)
                    .toleratingCrashes()
                    .withSystem(this::configure))) {
      gates = system::gate; // so that a blocked task counts as idle
      runWithoutMoves(system, system::settle);
    }
  }

  /// For the ties that need a cluster. No task may block, because the node would not come to rest.
  void runOnOneNode() {
    try (DevelopmentCluster cluster = startCluster(PeerTypes.ROLE, HOST)) {
      runWithoutMoves(cluster.node(0), () -> TestClusters.settle(cluster.nodes(), PATIENCE));
    }
  }

  private void runWithoutMoves(ActorSystem system, Runnable settle) {
    cells.forEach(cell -> cell.runOn(this, system));
    system.onEvent(
        SystemEvent.Crashed.class,
        crash -> {
          if (!(crash.cause() instanceof PathCase.No)) {
            cellOf(crash.ref().path()).onReport();
          }
        });
    cells.forEach(TieCell::begin);
    advance(MOMENT, settle);
    cells.forEach(TieCell::fireFirstRound);
    advance(MOMENT, settle);
    await("has set up its tie", cells, TieCell::isSetUp);
    at(TieEvent.RESUME, TieEvent.RESTART).forEach(cell -> cell.ask(new Crash()));
    at(TieEvent.REJECTION, TieEvent.ROLLBACK).forEach(cell -> cell.ask(new Reject()));
    advance(IDLE_TIMEOUT, settle);
    advance(IDLE_TIMEOUT, settle);
    at(TieEvent.TRIAL, TieEvent.IDLE).forEach(TieCell::noteWhetherStayed);
    cells.forEach(cell -> cell.ask(new Ping()));
    advance(MOMENT, settle);
    fireAll(settle);
  }

  void runAcrossAMove() {
    DevelopmentCluster cluster = startCluster(PeerTypes.ROLE);
    try {
      Cluster first = cluster.add(node -> node.withRoles(HOST));
      cells.forEach(cell -> cell.runOn(this, cluster.node(0)));
      setUpWithoutRest();
      CompletableFuture<Void> deploy =
          inBackground(() -> {
            cluster.add(node -> node.withRoles(HOST));
            cluster.leave(first);
          });
      fireAwaited(cell -> !cell.isInFirstRun());
      Await.until("the node has left", PATIENCE, deploy::isDone);
      deploy.join();
      pingAll();
      cells.stream().filter(cell -> cell.kind == TieKind.TASK).forEach(TieCell::fire);
      Runnable settle = () -> TestClusters.settle(cluster.nodes(), PATIENCE);
      settle.run();
      fireAll(settle);
    } finally {
      cluster.nodes().forEach(cluster::crash); // a shutdown would move all actors once more
      cluster.close(); // throws if a node has reported a type
    }
  }

  /// Each cell has a system of its own, because one tie holds up a whole shutdown.
  void runAcrossAClose() {
    for (TieCell cell : cells) {
      cell.runOn(
          this,
          ActorSystem.create(
              cell.name,
              system ->
                  (cell.event == TieEvent.CLOSE ? system : system.withTimeSource(time))
                      .withAskTimeout(LONG)));
    }
    try {
      runFirstEvents();
      setUpWithoutRest();
      Map<TieCell, CompletableFuture<Void>> closes = new HashMap<>();
      cells.stream()
          .sorted(Comparator.comparing(cell -> !cell.expected.equals(TieCell.AWAITED)))
          .forEach(cell -> closes.put(cell, inBackground(() -> close(cell))));
      fireAwaited(cell -> closes.get(cell).isDone());
      await("has closed", cells, cell -> closes.get(cell).isDone());
      closes.values().forEach(CompletableFuture::join);
    } finally {
      cells.forEach(cell -> cell.system().terminate());
    }
  }

  private static void close(TieCell cell) {
    try {
      cell.system().close();
    } catch (UnfinishedWorkException _) {
      cell.onReport();
    }
  }

  // --- their steps

  /// Lets the servers start with empty mailboxes. If a message waited, a shutdown would treat the task of a
  /// first event as one of the initialization code.
  private void runFirstEvents() {
    List<TieCell> servers =
        cells.stream().filter(cell -> cell.origin == TieOrigin.FIRST_EVENT).toList();
    servers.forEach(TieCell::actor);
    await("has had its first event", servers, cell -> !cell.ties.isEmpty());
  }

  /// Waits for replies, because a system with a blocked task does not come to rest.
  private void setUpWithoutRest() {
    cells.forEach(TieCell::begin);
    await("has answered", cells, TieCell::hasAnswered);
    cells.forEach(TieCell::fireFirstRound);
    time.advance(MOMENT);
    await("has set up its tie", cells, TieCell::isSetUp);
    pingAll();
  }

  private void pingAll() {
    cells.forEach(cell -> cell.ask(new Ping()));
    await("has answered", cells, TieCell::hasAnswered);
  }

  private void fireAwaited(Predicate<TieCell> hasEnded) {
    await("has ended", cells, hasEnded.or(cell -> cell.expected.equals(TieCell.AWAITED)));
    cells.forEach(TieCell::noteWhetherStayed);
    cells.stream().filter(TieCell::isInFirstRun).forEach(TieCell::fire);
  }

  private void fireAll(Runnable settle) {
    cells.forEach(TieCell::fire);
    advance(Tie.DELAY, settle);
  }

  private void advance(Duration by, Runnable settle) {
    settle.run();
    time.advance(by);
    settle.run();
  }

  private Stream<TieCell> at(TieEvent... events) {
    return cells.stream().filter(cell -> List.of(events).contains(cell.event));
  }

  private static void await(String what, List<TieCell> cells, Predicate<TieCell> condition) {
    try {
      Await.until("each cell " + what, PATIENCE, () -> cells.stream().allMatch(condition));
    } catch (AssertionError e) {
      throw new AssertionError(
          "Not each cell " + what + ": " + cells.stream().filter(condition.negate()).toList(), e);
    }
  }

  private static CompletableFuture<Void> inBackground(Runnable action) {
    return CompletableFuture.runAsync(action, Thread::startVirtualThread);
  }

  // --- systems and types

  private DevelopmentCluster startCluster(String... roles) {
    return DevelopmentCluster.start(
        1,
        node ->
            node.withRoles(roles)
                .withTiming(Timing.wan())
                .withLeaveTimeout(PATIENCE.multipliedBy(2))
                .withSystem(system -> configure(system).withTimeSource(time)));
  }

  private SystemSettings configure(SystemSettings system) {
    List<ActorType<?>> all = new ArrayList<>(List.of(peers, NEWS.actors()));
    all.addAll(types.values());
    return system.withStore(store).withTypes(all.toArray(ActorType<?>[]::new)).withAskTimeout(LONG);
  }

  Gate newGate(String name) {
    return gates.apply(name);
  }

  ActorType<TieMessage> typeOf(TieCell cell) {
    return types.get(typeNameOf(cell));
  }

  /// A failed trial stops its whole type.
  private static String typeNameOf(TieCell cell) {
    return cell.event == TieEvent.TRIAL ? cell.name : cell.event.name();
  }

  private ActorType<TieMessage> newType(String typeName, TieEvent event) {
    ActorType<TieMessage> type =
        ActorType.of(typeName, TieMessage.class, name -> TieActors.of(cellOf(name)))
            .withState(Integer.class)
            .withRole(HOST);
    return switch (event) {
      case TRIAL -> TestActors.moving(type);
      case IDLE -> type.durable().withIdleTimeout(IDLE_TIMEOUT);
      default -> event.isDurable() ? type.durable() : type;
    };
  }

  private TieCell cellOf(String actor) {
    return byName.get(PathCell.ID.matcher(actor).results().findFirst().orElseThrow().group());
  }

  private Tie tieOf(String peer) {
    return cellOf(peer).ties.get(Integer.parseInt(peer.substring(peer.lastIndexOf('-') + 1)));
  }
}
