package dev.talma.actors.paths;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.SystemSettings;
import dev.talma.UnfinishedWorkException;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.Timing;
import dev.talma.durable.Store;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.SystemEvent;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestClusters;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The systems that the cells of one topology share, on one store and one virtual clock.
final class PathSystems implements AutoCloseable {
  /// Longer than the back-off of a first restart, and than [#IDLE_TIMEOUT].
  static final Duration MOMENT = Duration.ofMillis(50);

  /// In real time. Thousands of actors have work at once.
  static final Duration PATIENCE = TestSettings.defaults().patience().multipliedBy(2);

  private static final Duration IDLE_TIMEOUT = Duration.ofMillis(40);
  private static final Duration ASK_TIMEOUT = Duration.ofSeconds(45);

  /// In real time. A node that leaves waits for endless work during four fifths of this timeout.
  private static final Duration SHORT_LEAVE = Duration.ofSeconds(1);

  private static final String HOST = "host";

  final PeerTypes peers = new PeerTypes(this::cellOf);
  final WorkflowCaller workflows = new WorkflowCaller();
  final WorkflowType<String, Bag> workflowsOfCases =
      WorkflowType.resilient(
              "case",
              String.class,
              Bag.class,
              (id, flow) -> cellOf(id).pathCase.workflow.apply(flow, cellOf(id)))
          .withMessages(Word.Tell.class)
          .withRole(HOST);
  final Supplier<CallRecorder.Calls> newCalls;

  private final ActorPlace.Topology topology;
  private final VirtualTime time = new VirtualTime();
  private final MemoryStore store = new MemoryStore();
  private final Map<String, PathCell> cells = new HashMap<>();
  private final Map<String, ActorType<Word>> types = new HashMap<>();
  private final List<ActorType<?>> registered = new ArrayList<>(peers.all());
  private volatile TestSystem local;
  private DevelopmentCluster cluster;

  PathSystems(
      ActorPlace.Topology topology, List<PathCell> all, Supplier<CallRecorder.Calls> newCalls) {
    this.topology = topology;
    this.newCalls = newCalls;
    registered.add(workflows.type.actors());
    registered.add(workflowsOfCases.actors());
    for (PathCell cell : all) {
      cells.put(cell.id, cell);
      cell.runOn(this);
      if (cell.path.isNamed()) {
        types.computeIfAbsent(typeNameOf(cell), name -> newType(name, cell));
      }
    }
  }

  void start() {
    if (topology.isCluster()) {
      cluster =
          DevelopmentCluster.start(
              1,
              node ->
                  node.withRoles(PeerTypes.ROLE)
                      .withTiming(Timing.wan())
                      .withSystem(system -> configure(system).withTimeSource(time)));
      addHost();
    } else {
      startLocalSystem();
    }
  }

  private SystemSettings configure(SystemSettings system) {
    return system
        .withStore(store)
        .withTypes(registered.toArray(ActorType<?>[]::new))
        .withAskTimeout(ASK_TIMEOUT);
  }

  private void startLocalSystem() {
    local =
        TestSystem.create(
            "paths",
            test ->
                test.withTime(time)
                    .withPatience(PATIENCE)
                    .toleratingCrashes()
                    .withSystem(this::configure));
    local.onEvent(
        SystemEvent.Crashed.class,
        crash -> {
          String message = String.valueOf(crash.cause().getMessage());
          if (message.startsWith("A move of")) {
            PathCell crashed = cellOf(crash.ref().path());
            crashed.onFailedTrial(
                crashed == cellOf(message) ? Observation.FAILED_TRIAL : Observation.DISTURBED);
          }
        });
  }

  private void addHost() {
    boolean isCutShort = cells.values().stream().anyMatch(it -> it.pathCase.endsWithShutdown);
    cluster.add(node -> (isCutShort ? node.withLeaveTimeout(SHORT_LEAVE) : node).withRoles(HOST));
  }

  // --- types

  ActorType<Word> typeOf(PathCell cell) {
    return types.get(typeNameOf(cell));
  }

  /// A type costs more than many actors, so cells share their types. But a failed trial, a report and the
  /// check for a shared initial state concern a whole type, so a cell that expects them gets its own.
  /// So does a cell whose type names its actor.
  private static String typeNameOf(PathCell cell) {
    ExecutionPath path = cell.path;
    if (cell.pathCase.alwaysRuns) {
      return cell.id;
    }
    if (cell.pathCase.mayRefuse.test(path)
        && (cell.pathCase.mayBeReported
            || path.is(ActorPlace.TRIAL)
            || (path.is(ActorPlace.DURABLE) && path.hasMutableState()))) {
      return cell.id;
    }
    return path.style() + "-" + path.place() + (cell.pathCase.hasStoredData ? "-data" : "");
  }

  private ActorType<Word> newType(String typeName, PathCell cell) {
    ExecutionPath path = cell.path;
    ActorType<Word> type =
        path.style()
            .withState(ActorType.of(typeName, Word.class, name -> path.style().actor(cellOf(name))))
            .withRole(HOST);
    if (path.is(ActorPlace.TRIAL)) {
      return TestActors.moving(type);
    }
    if (path.isDurable()) {
      type = type.durable();
    }
    if (cell.pathCase.hasStoredData) {
      type =
          type.withRows(PathCase.ROWS)
              .withRows(PathCase.PAIRS)
              .withEvents(Word.Tell.class)
              .withJournal();
    }
    if (cell.pathCase.alwaysRuns) {
      type = type.withAlwaysRunning(cell.nameOf(PathCell.FIRST));
    }
    if (path.is(ActorPlace.PASSIVATED)) {
      type = type.withIdleTimeout(IDLE_TIMEOUT);
    }
    registered.add(type);
    return type;
  }

  private PathCell cellOf(String actor) {
    return cells.get(PathCell.ID.matcher(actor).results().findFirst().orElseThrow().group());
  }

  // --- between the steps

  ActorSystem ofClient() {
    return cluster == null ? local : cluster.node(0);
  }

  private List<? extends ActorSystem> nodes() {
    return cluster == null ? Stream.ofNullable(local).toList() : cluster.nodes();
  }

  void settle() {
    TestClusters.settle(nodes(), PATIENCE);
  }

  void advance(Duration by) {
    time.advance(by);
    settle();
  }

  /// Replaces the system or the node of the actors, if the topology says so.
  void deploy() {
    if (topology == ActorPlace.Topology.RESTARTS) {
      local.close();
      startLocalSystem();
    } else if (topology == ActorPlace.Topology.DEPLOYS) {
      addHost();
      cluster.leave(cluster.node(1));
    }
    settle();
  }

  /// Shuts down the system or the node of the actors. {@return "closed", or the exception}
  Object shutDown() {
    try {
      if (cluster == null) {
        systemBehindTestSystem().close();
      } else {
        if (topology == ActorPlace.Topology.DEPLOYS) {
          addHost();
        }
        cluster.leave(cluster.node(1));
      }
      return "closed";
    } catch (UnfinishedWorkException e) {
      return e;
    }
  }

  /// The `close()` of a `TestSystem` only logs a loss.
  private ActorSystem systemBehindTestSystem() {
    var system = new CompletableFuture<ActorSystem>();
    local.<Word>spawn((_, ctx) -> system.complete(ctx.system()));
    return system.join();
  }

  /// Starts a system or a cluster with one type, as the topology says, and closes it.
  void startAndCloseAnother(Store ownStore, ActorType<?> type) {
    UnaryOperator<SystemSettings> settings = system -> system.withStore(ownStore).withTypes(type);
    if (topology.isCluster()) {
      DevelopmentCluster.start(1, node -> node.withRoles(HOST).withSystem(settings)).close();
    } else {
      ActorSystem.create("another", settings).close();
    }
  }

  /// Waits until the cells know of all failed trials so far.
  void awaitListeners() {
    if (local != null) {
      local.settle();
    }
  }

  /// {@return the cells that have an actor which is not idle}
  List<PathCell> busyCells() {
    return nodes().stream()
        .flatMap(node -> busyPaths(node.snapshot()))
        .filter(PathCell.ID.asPredicate())
        .map(this::cellOf)
        .distinct()
        .toList();
  }

  private static Stream<String> busyPaths(ActorSnapshot actor) {
    return Stream.concat(
        Stream.of(actor.path())
            .filter(_ ->
                actor.state() != ActorSnapshot.State.IDLE
                    && actor.state() != ActorSnapshot.State.RESTARTING),
        actor.children().stream().flatMap(PathSystems::busyPaths));
  }

  /// The nodes crash, because a shutdown would move all actors once more, or wait for one that hangs.
  @Override
  public void close() {
    if (cluster != null) {
      cluster.nodes().forEach(cluster::crash);
      closeCluster();
    } else if (local != null) {
      local.close();
    }
  }

  /// Fails if a node has reported an actor whose case expects no report.
  private void closeCluster() {
    try {
      cluster.close();
    } catch (IllegalStateException reports) {
      List<PathCell> reported =
          PathCell.ID
              .matcher(reports.getMessage())
              .results()
              .map(it -> cellOf(it.group()))
              .toList();
      if (reported.isEmpty() || !reported.stream().allMatch(it -> it.pathCase.mayBeReported)) {
        throw new AssertionError("Reported: " + reported, reports);
      }
    }
  }
}
