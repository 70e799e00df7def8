package dev.talma.cluster.internal.node;

import dev.talma.cluster.internal.placement.Routing;
import dev.talma.observation.Problem.Kind;
import dev.talma.observation.Problems;
import java.time.Duration;

/// Reports the problem [Kind#NO_QUORUM] while named actors cannot run. A starting node first gets
/// some time to join.
///
/// *Threading*: the thread of the node's checks.
final class QuorumCheck {
  private final NodeParts parts;
  private final long joinedBy;
  private boolean wasReady;

  QuorumCheck(NodeParts parts, Duration toJoin) {
    this.parts = parts;
    this.joinedBy = System.nanoTime() + toJoin.toNanos();
  }

  void run() {
    Problems problems = parts.gateway.local().problems();
    Routing routing = parts.mover.routing();
    if (routing.isReady()) {
      wasReady = true;
      problems.clear(Kind.NO_QUORUM, "");
    } else if (parts.isOpen()
        && !parts.viewChanges.isAllClosing()
        && (wasReady || System.nanoTime() - joinedBy > 0)) {
      problems.report(
          Kind.NO_QUORUM, "", "This node cannot run or reach named actors. " + why(routing));
    }
  }

  private String why(Routing routing) {
    if (routing.owners().isEmpty()) {
      return "It is no member of a cluster yet";
    }
    return routing.isValid()
        ? routing.refusal().orElse("")
        : "It does not reach " + parts.engine.shown(routing.owners().get().view());
  }
}
