package dev.talma.cluster.moves;

import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.cluster.internal.node.ClusterNode;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.UnaryOperator;

/// A cluster on virtual time. Its first node stays, and is that of the callers. The types that it gets
/// as `moving` live on the other nodes, which a deploy replaces.
final class Deploys implements AutoCloseable {
  static final Duration PATIENCE = Duration.ofSeconds(40);

  final VirtualTime time = new VirtualTime();
  private final DevelopmentCluster cluster;
  private final Deque<Cluster> workers = new ArrayDeque<>();

  Deploys(int workers, List<? extends ActorType<?>> moving) {
    this(workers, moving, UnaryOperator.identity());
  }

  Deploys(int count, List<? extends ActorType<?>> moving, UnaryOperator<ClusterSettings> more) {
    var store = new MemoryStore();
    ActorType<?>[] types =
        moving.stream()
            .map(it -> it.role().isPresent() ? it : it.withRole("worker"))
            .toArray(ActorType<?>[]::new);
    cluster =
        DevelopmentCluster.start(
            1,
            c ->
                more.apply(
                    c.withRoles("caller")
                        .withTypes(types)
                        .withSystem(s -> s.withStore(store).withTimeSource(time))));
    for (int i = 0; i < count; i++) {
      join();
    }
  }

  ActorSystem caller() {
    return cluster.node(0);
  }

  Cluster join() {
    workers.add(cluster.add(c -> c.withRoles("worker")));
    return workers.getLast();
  }

  Cluster oldest() {
    return workers.getFirst();
  }

  void leave(Cluster worker) {
    workers.remove(worker);
    cluster.leave(worker);
  }

  /// Replaces each worker, so each actor moves at least once, and waits until all moves are over.
  /// The cluster itself waits only a few seconds for them.
  void roll() {
    for (int left = workers.size(); left > 0; left--) {
      join();
      leave(oldest());
    }
    Await.until(
        "all moves are over",
        PATIENCE,
        () ->
            cluster.nodes().stream()
                .allMatch(it -> ((ClusterNode) it).settledPlacement().isPresent()));
  }

  @Override
  public void close() {
    cluster.close();
  }
}
