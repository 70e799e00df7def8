package dev.talma.cluster.internal.node;

import dev.talma.ActorType;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Report;
import dev.talma.durable.Store;
import java.time.Duration;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/// Hands the work of a closing node over to the other nodes.
record Departure(NodeId id, ClusterSettings settings, NodeParts parts) {
  private static final Logger LOG = LoggerFactory.getLogger("dev.talma.cluster");

  /// How often a closing node looks whether it only waits for actors that are busy on other nodes.
  private static final Duration STRANDED = Duration.ofMillis(300);

  /// Moves all named actors to other nodes, ends the tasks of leaders, and hands over the vote.
  /// Waits for all this, at most for the leave timeout.
  void leave() {
    if (parts.mover.closed().isPresent()) {
      return; // this node was refused, or has left before
    }
    if (parts.views.view().stream()
        .flatMap(view -> view.members().stream())
        .noneMatch(member -> member.serves() && !member.id().equals(id))) {
      parts.gateway.awaitJobs(); // no other node could take their calls
    }
    long begin = System.nanoTime();
    parts.leases.resign();
    parts.mover.leave(parts.closedNow());
    parts.views.say(report -> report.with(Report.Phase.LEAVES));
    try {
      // The other nodes may have made this node a member, although it does not know it yet. Then
      // they already send messages for named actors to this node.
      if (parts.await(
          parts::isMember, parts.views.isKnownToOthers() ? NodeParts.GOODBYE : Duration.ZERO)) {
        handOver();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    Duration rest = settings.leaveTimeout().minusNanos(System.nanoTime() - begin);
    if (!parts.await(() -> !parts.leases.hasLeaders(), rest)) {
      LOG.warn(
          "This node leaves, although the task of a leader has not ended. Another node may run the"
              + " task at the same time");
    }
    // The others may need this vote for their quorum.
    parts.await(
        () -> !parts.views.hasVoteToHandOver(),
        settings.leaveTimeout().minusNanos(System.nanoTime() - begin));
  }

  /// Waits until all named actors have moved, at most for the leave timeout.
  private void handOver() throws InterruptedException {
    long begin = System.nanoTime();
    Duration left = settings.leaveTimeout();
    while (!parts.mover.awaitLeft(left.compareTo(STRANDED) < 0 ? left : STRANDED)) {
      left = settings.leaveTimeout().minusNanos(System.nanoTime() - begin);
      if (!left.isPositive()) {
        logLeaveTimeout(parts.actors.busy());
      } else if (!parts.actors.isStranded()) {
        continue;
      }
      if (parts.actors.returnStranded(left) || !left.isPositive()) {
        return;
      }
    }
  }

  /// @param busy the paths of the actors that still handle a message
  private void logLeaveTimeout(List<String> busy) {
    List<String> inMemory = busy.stream().filter(path -> !isInSharedStore(path)).toList();
    if (busy.isEmpty()) {
      LOG.warn(
          "This node leaves, although the other nodes have not confirmed that they go on alone");
    } else if (inMemory.isEmpty()) {
      LOG.info(
          "This node leaves while {} durable actors handle a message, such as {}. They go on with"
              + " their stored states on other nodes, and their stored work comes again",
          busy.size(),
          busy.getFirst());
    } else {
      LOG.warn(
          "This node leaves, although {} named actors have not finished their last message, such as"
              + " {}. These actors start on other nodes without their states",
          inMemory.size(),
          inMemory.getFirst());
    }
  }

  private boolean isInSharedStore(String path) {
    ActorType<?> type = parts.types.get(path.substring(1, path.indexOf(':')));
    return type != null
        && type.isDurable()
        && settings.system().store().filter(Store::isShared).isPresent();
  }
}
