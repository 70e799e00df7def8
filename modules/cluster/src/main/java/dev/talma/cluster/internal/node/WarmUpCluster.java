package dev.talma.cluster.internal.node;

import dev.talma.ActorType;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.Timing;
import dev.talma.cluster.internal.coordination.MemoryViewStore;
import dev.talma.cluster.internal.link.WarmUpActor;
import dev.talma.cluster.internal.link.WarmUpActor.Follow;
import dev.talma.cluster.internal.link.WarmUpActor.Message;
import dev.talma.cluster.internal.link.WarmUpActor.Visit;
import dev.talma.cluster.internal.transport.ProtocolVersions;
import dev.talma.durable.Store;
import dev.talma.jdbc.WarmUp;
import dev.talma.streams.ActorStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/// The part of a [WarmUp] for named actors: a deploy of two temporary nodes on the loopback interface.
/// Actors start on the first node, move to the second one, and move back when that node leaves.
final class WarmUpCluster implements WarmUp.Part {
  /// Enough names that both nodes get some of each type.
  private static final List<String> NAMES =
      IntStream.range(0, 8).mapToObj(Integer::toString).toList();

  private final boolean isDurable;
  private final MemoryViewStore views = new MemoryViewStore();
  private final List<ActorType<Message>> types = new ArrayList<>();
  private final List<ClusterNode> nodes = new ArrayList<>();

  private WarmUpCluster(boolean isDurable) {
    this.isDurable = isDurable;
  }

  /// {@return this part if a node has use for it; otherwise nothing}
  ///
  /// @param settings the settings of the node, with only the program's types
  /// @param isFirstInJvm whether this JVM has not started a node before
  static List<WarmUp.Part> neededBy(ClusterSettings settings, boolean isFirstInJvm) {
    boolean isForced = settings.system().warmUp().orElse(false);
    List<ActorType<?>> used =
        settings.types().stream()
            .filter(it -> isForced || (isFirstInJvm && hosts(settings, it)))
            .toList();
    return used.isEmpty()
        ? List.of()
        : List.of(new WarmUpCluster(used.stream().anyMatch(ActorType::isDurable)));
  }

  private static boolean hosts(ClusterSettings settings, ActorType<?> type) {
    return !settings.isClient() && type.role().map(settings.roles()::contains).orElse(true);
  }

  @Override
  public void run() throws InterruptedException {
    Optional<Store> store = isDurable ? WarmUp.temporaryStore() : Optional.empty();
    types.add(WarmUpActor.type(WarmUpActor.NAME));
    if (store.isPresent()) {
      types.add(WarmUpActor.type(WarmUpActor.NAME + "-durable").durable());
    }
    ClusterSettings settings =
        ClusterSettings.defaults()
            .withClusterName(UUID.randomUUID().toString()) // no other node can join by accident
            .withBind("127.0.0.1", 0)
            .withTiming(Timing.local().withLease(Timing.wan().lease())) // outlasts the warm-up
            .withSystem(s -> store.map(s::withStore).orElse(s))
            .withTypes(types.toArray(ActorType<?>[]::new));
    try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
      try {
        deploy(settings, readers);
      } finally {
        readers.shutdownNow();
      }
    } finally {
      nodes.forEach(ClusterNode::crash); // unlike close(), this waits for no other node
    }
  }

  private void deploy(ClusterSettings settings, ExecutorService readers)
      throws InterruptedException {
    ClusterNode staying = start(settings.withNode("warm-up-1"));
    askAll(staying);
    followAll(staying, readers);

    ClusterNode leaving = start(settings.withNode("warm-up-2"));
    staying.wiring().membership.probe(leaving.id());
    askAll(staying);
    followAll(staying, readers);
    askAll(leaving);

    leaving.terminate();
    askAll(staying);
    inTime(leaving.awaitTermination(WarmUp.timeLeft()));
    nodes.remove(leaving);
    askAll(staying);
  }

  /// {@return a new node, when its actors have arrived}
  private ClusterNode start(ClusterSettings settings) throws InterruptedException {
    ClusterNode node =
        ClusterNode.start(
            settings.withLeaveTimeout(WarmUp.timeLeft()), views, ProtocolVersions.KNOWN);
    nodes.add(node);
    inTime(node.awaitExactly(nodes.size(), WarmUp.timeLeft()));
    return node;
  }

  private void askAll(ClusterNode from) {
    for (ActorType<Message> type : types) {
      for (String name : NAMES) {
        var _ = from.actor(type, name).ask(new Visit(name), WarmUp.timeLeft());
      }
    }
  }

  /// Returns when each new stream has had an event. The streams stay open for the next move.
  private void followAll(ClusterNode from, ExecutorService readers) throws InterruptedException {
    for (String name : NAMES) {
      var received = new CountDownLatch(1);
      var stream = ActorStream.of(from, types.getLast(), name, Follow::new);
      var _ = readers.submit(() -> stream.forEach(_ -> received.countDown()));
      inTime(received.await(WarmUp.timeLeft().toNanos(), TimeUnit.NANOSECONDS));
    }
  }

  private static void inTime(boolean isMet) {
    if (!isMet) {
      throw new IllegalStateException("The temporary nodes have run out of time");
    }
  }
}
