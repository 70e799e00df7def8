package dev.talma.actors.streams;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.durable.overload.ClockDriver;
import dev.talma.observation.ActorSnapshot;
import dev.talma.observation.SystemEvent;
import dev.talma.spi.TimeSource;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.testkit.TestSettings;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/// The source on one node, and its readers on another.
final class RemoteEnds implements Ends {
  private final MemoryStore store = new MemoryStore();
  private final VirtualTime time = new VirtualTime();
  private final List<Gate> gates = new ArrayList<>();
  private final List<SystemEvent.Crashed> crashes = new CopyOnWriteArrayList<>();
  private final DevelopmentCluster cluster;
  private final ClockDriver driver;
  private boolean toleratesCrashes;

  RemoteEnds(boolean hasVirtualTime, List<ActorType<?>> sources, List<ActorType<?>> readers) {
    ActorType<?>[] types =
        Stream.concat(
                sources.stream().map(type -> type.withRole("node-1")),
                readers.stream().map(type -> type.withRole("node-2")))
            .toArray(ActorType<?>[]::new);
    boolean isDurable = Stream.of(types).anyMatch(ActorType::isDurable);
    TimeSource clock = hasVirtualTime ? time : TimeSource.system();
    cluster =
        DevelopmentCluster.start(
            2,
            node ->
                node.withRoles(node.node())
                    .withTypes(types)
                    .withSystem(
                        it -> (isDurable ? it.withStore(store) : it).withTimeSource(clock)));
    cluster.nodes().forEach(node -> node.onEvent(SystemEvent.Crashed.class, crashes::add));
    driver = new ClockDriver(time, TestSettings.defaults().patience(), cluster::nodes);
  }

  @Override
  public ActorSystem sources() {
    return cluster.node(0);
  }

  @Override
  public ActorSystem readers() {
    return cluster.node(1);
  }

  @Override
  public MemoryStore store() {
    return store;
  }

  /// Both nodes are in this JVM, so the plain reference would bypass the network.
  @Override
  @SuppressWarnings("unchecked") // it is the same actor
  public <M> ActorRef<M> forReaders(ActorRef<M> source) {
    return (ActorRef<M>) ((ClusterNode) readers()).own(source);
  }

  @Override
  public Gate gate(String name) {
    gates.add(Gate.closed(name));
    return gates.getLast();
  }

  @Override
  public void settle() {
    Await.until(
        "both nodes are at rest",
        () -> {
          List<Object> before = counters();
          driver.advanceUntil(Duration.ZERO, () -> {});
          return isIdle() && before.equals(counters());
        });
  }

  private List<Object> counters() {
    return cluster.nodes().stream()
        .<Object>map(node ->
            List.of(
                node.counters(), node.clusterCounters().sent(), node.clusterCounters().received()))
        .toList();
  }

  /// The driver sees only queues. It misses an actor that is parked in the middle of a message, and
  /// a message that waits for the placement of its actor.
  private boolean isIdle() {
    long busy = cluster.nodes().stream().mapToLong(node -> busyActors(node.snapshot())).sum();
    return busy <= gates.stream().mapToInt(Gate::waiting).sum()
        && cluster.nodes().stream()
            .allMatch(node -> ((ClusterNode) node).settledPlacement().isPresent());
  }

  private static long busyActors(ActorSnapshot actor) {
    return (actor.state() == ActorSnapshot.State.IDLE ? 0 : 1)
        + actor.children().stream().mapToLong(RemoteEnds::busyActors).sum();
  }

  @Override
  public void advance(Duration by) {
    Duration end = time.elapsed().plus(by);
    settle();
    while (time.elapsed().compareTo(end) < 0) {
      Duration left = end.minus(time.elapsed());
      time.advance(time.untilNext().filter(next -> next.compareTo(left) < 0).orElse(left));
      settle();
    }
  }

  @Override
  public void expectCrash(ActorRef<?> actor, Class<? extends Throwable> cause) {
    Await.until(
        actor + " has crashed with " + cause,
        () ->
            crashes.removeIf(
                it -> it.ref().path().equals(actor.path()) && cause.isInstance(it.cause())));
  }

  @Override
  public void tolerateCrashes() {
    toleratesCrashes = true;
  }

  @Override
  public void close() {
    List<SystemEvent.Crashed> unexpected = toleratesCrashes ? List.of() : List.copyOf(crashes);
    gates.forEach(Gate::open);
    cluster.close();
    assertEquals(List.of(), unexpected);
  }
}
