package dev.talma.cluster.internal.node;

import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.placement.RoutingTable;
import dev.talma.observation.Problem.Kind;
import dev.talma.observation.Problems;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/// Reports the problem [Kind#NO_QUORUM] while named actors cannot run. A starting node first gets
/// some time to join.
///
/// *Threading*: the thread of the node's checks.
final class QuorumCheck {
  private final NodeWiring wiring;
  private final long joinedBy;
  private boolean wasReady;

  QuorumCheck(NodeWiring wiring, Duration toJoin) {
    this.wiring = wiring;
    this.joinedBy = System.nanoTime() + toJoin.toNanos();
  }

  void run() {
    Problems problems = wiring.gateway.local().problems();
    RoutingTable routing = wiring.driver.routing();
    List<AgreedMember> winners = wiring.unreachableMembers.cutOffFrom();
    if (routing.isReady() && winners.isEmpty()) {
      wasReady = true;
      problems.clear(Kind.NO_QUORUM, "");
    } else if (wiring.isOpen()
        && !wiring.viewChangeNotifier.isAllClosing()
        && (wasReady || System.nanoTime() - joinedBy > 0)) {
      problems.report(
          Kind.NO_QUORUM,
          "",
          "This node cannot run or reach named actors. " + why(routing, winners));
    }
  }

  private static List<String> shown(List<AgreedMember> members) {
    return members.stream().map(each -> each.id() + " at " + each.address()).toList();
  }

  private String why(RoutingTable routing, List<AgreedMember> winners) {
    if (routing.isReady()) {
      return "It is cut off from the members that serve the durable actors, " + shown(winners);
    }
    if (!wiring.migration().isDone()) {
      return "It joins when its store has migrated the tables";
    }
    Optional<String> failure = wiring.views.failure();
    if (failure.isPresent() && !routing.isValid()) {
      return "It cannot renew its lease in the database of its cluster: "
          + PlainText.of(failure.get());
    }
    if (routing.owners().isEmpty()) {
      return "It is no member of a cluster yet"
          + wiring
              .views
              .view()
              .map(view ->
                  ". It has to reach the members %s, and they have to reach it at %s"
                      .formatted(shown(view.members()), wiring.address()))
              .orElse("");
    }
    return routing.isValid()
        ? routing.refusal().orElse("")
        : "It does not reach " + wiring.engine.shown(routing.owners().get().view());
  }
}
