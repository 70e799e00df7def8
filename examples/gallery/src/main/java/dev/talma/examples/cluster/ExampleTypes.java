package dev.talma.examples.cluster;

import dev.talma.ActorType;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.durable.Store;
import dev.talma.examples.distributed.DistributedCounter;
import dev.talma.examples.distributed.LeaderElection;
import dev.talma.examples.distributed.ServiceRegistry;
import dev.talma.examples.distributed.ShardedCache;
import java.util.List;

/// The kinds of actors that live on the nodes of the examples. Only nodes with the role [#ROLE] get
/// these actors.
public final class ExampleTypes {
  /// The role of the nodes with these actors.
  public static final String ROLE = "node";

  private static final List<ActorType<?>> ALL =
      List.of(
          DistributedCounter.COUNTER,
          ShardedCache.SHARD,
          ServiceRegistry.REGISTRY,
          ServiceRegistry.SERVICE,
          LeaderElection.JOURNAL);

  private ExampleTypes() {}

  /// {@return the settings with the types of all example actors, but without the role}
  ///
  /// @param settings the settings of a node
  public static ClusterSettings known(ClusterSettings settings) {
    return settings
        .withTypes(ALL.toArray(ActorType<?>[]::new))
        .withMessages(ServiceRegistry.Notice.class);
  }

  /// Lets a new node take part in the [LeaderElection], if it has the role of the candidates.
  ///
  /// @param node a node that has just started
  static void begin(Cluster node) {
    boolean isCandidate =
        node.members().stream()
            .filter(member -> member.id().equals(node.id()))
            .anyMatch(member -> member.roles().contains(LeaderElection.CANDIDATE));
    if (isCandidate) {
      LeaderElection.stand(node);
    }
  }

  /// {@return the settings with durable counters}
  ///
  /// @param settings the settings of a node with all types
  /// @param store keeps the counts of all nodes
  static ClusterSettings durable(ClusterSettings settings, Store store) {
    return settings
        .withTypes(
            settings.types().stream()
                .map(type -> type == DistributedCounter.COUNTER ? type.durable() : type)
                .toArray(ActorType<?>[]::new))
        .withSystem(system -> system.withStore(store));
  }
}
