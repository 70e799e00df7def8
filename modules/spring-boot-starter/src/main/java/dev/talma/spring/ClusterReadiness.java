package dev.talma.spring;

import dev.talma.SystemClosedException;
import dev.talma.cluster.Cluster;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.SmartLifecycle;

/// Lets the web server wait until the cluster node can reach named actors. If the cluster does not
/// become ready in time, the application starts nevertheless: the first node of a new cluster is
/// ready only when other nodes have started, too. The health indicator then says that the node is
/// not ready.
final class ClusterReadiness implements SmartLifecycle {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.spring");

  private final Cluster cluster;
  private final Duration timeout;
  private volatile boolean running;

  ClusterReadiness(Cluster cluster, Duration timeout) {
    this.cluster = cluster;
    this.timeout = timeout;
  }

  @Override
  public void start() {
    running = true;
    try {
      if (!cluster.awaitReady(timeout)) {
        LOG.warn(
            "The cluster node {} cannot reach named actors after {} s. The application starts"
                + " nevertheless, and its health indicator says when the node is ready",
            cluster.id(),
            timeout.toSeconds());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new SystemClosedException("The start of the cluster node was interrupted");
    }
  }

  @Override
  public void stop() {
    running = false;
  }

  @Override
  public boolean isRunning() {
    return running;
  }

  @Override
  public int getPhase() {
    return SystemLifecycle.PHASE + 1;
  }
}
