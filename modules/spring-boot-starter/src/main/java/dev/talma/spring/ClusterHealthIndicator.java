package dev.talma.spring;

import dev.talma.cluster.Cluster;
import org.springframework.boot.health.contributor.Health;

/// A cluster node is healthy if its actors reply, and if the node can reach named actors.
final class ClusterHealthIndicator extends ActorHealthIndicator {
  private final Cluster cluster;

  ClusterHealthIndicator(Cluster cluster) {
    super(cluster);
    this.cluster = cluster;
  }

  @Override
  protected void doHealthCheck(Health.Builder builder) {
    super.doHealthCheck(builder);
    builder.withDetail("node", cluster.id().name()).withDetail("members", cluster.members().size());
    if (!cluster.isReady()) {
      builder.outOfService().withDetail("reason", "the node cannot reach named actors");
    }
  }
}
