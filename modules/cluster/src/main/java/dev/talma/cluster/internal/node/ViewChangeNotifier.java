package dev.talma.cluster.internal.node;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.coordination.AgreementDriver;
import dev.talma.cluster.internal.placement.RoutingTable;
import dev.talma.jdbc.WarmUp;
import dev.talma.spi.PlainText;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.slf4j.Logger;

/// Tells the parts of a node about each new view and about its lease, and logs what that means for
/// its actors.
final class ViewChangeNotifier implements AgreementDriver.Listener {

  private final Logger log = WarmUp.logger("dev.talma.cluster");
  private final NodeId id;
  private final NodeWiring wiring;
  private volatile boolean allClose;

  // Only the thread of the agreement uses the fields below.
  private boolean valid;
  private boolean wasValid;

  /// When this node has last lost its lease, or got it back.
  private volatile OptionalLong leaseChanged = OptionalLong.empty();

  private boolean lossIsLogged;

  ViewChangeNotifier(NodeId id, NodeWiring wiring) {
    this.id = id;
    this.wiring = wiring;
  }

  /// Called when all nodes of the cluster are about to be closed. After this call, the log does not
  /// say that there are too few members.
  void allClose() {
    allClose = true;
  }

  boolean isAllClosing() {
    return allClose;
  }

  @Override
  public void follow(Optional<View> before, View view) {
    log.debug(
        "{} follows the view {} with the members {} and the voters {}",
        id,
        view.number(),
        view.members(),
        view.voters());
    wiring.roleHostHistory.follow(view);
    View former = before.orElse(view);
    if (former.contains(id) && !view.keeps(former, id)) {
      removed(former.identity(), view.identity());
    } else {
      logSuspicion(former, view);
    }
    for (AgreedMember each : former.members()) {
      // This node may not have been a member in the former view. Meanwhile, the members may have
      // accepted this node, and may have sent actors to it. So the links that work stay.
      boolean stays = !former.contains(id) && wiring.hasSession(each.id());
      if (!each.id().equals(id) && !view.keeps(former, each.id()) && !stays) {
        wiring.router.removed(each.id());
        wiring.linkRegistry.onPeerLost(
            each.id(), id.name() + " regards " + each.id().name() + " as removed");
      }
    }
    if (view.contains(id)) {
      RoutingTable routing = wiring.driver.routing();
      wiring.driver.follow(view);
      wiring.unreachableMembers.followed(wiring.driver.routing());
      if (before.isEmpty() || !view.hasSamePlaces(former)) {
        wiring.members.follow(view);
        logMissingMembers(routing);
      }
    }
    wiring.leases.follow(view.contains(id) ? view.leases() : Map.of());
    // last, so that no event says that a removed member is reachable again
    if (before.isEmpty() || !former.members().equals(view.members())) {
      wiring.membership.follow(view);
    }
  }

  private void logSuspicion(View former, View view) {
    boolean was = former.find(id).filter(member -> member.suspected() > 0).isPresent();
    boolean is = view.find(id).filter(member -> member.suspected() > 0).isPresent();
    if (is && !was) {
      log.warn(
          "The durable actors of this node start on other nodes, because {}. They come back"
              + " afterwards",
          wiring.gateway.storeFails()
              ? "the store fails only for this node"
              : "it seemed to be dead, or older members do not reach it");
    }
  }

  private void logMissingMembers(RoutingTable before) {
    Optional<String> why = wiring.driver.routing().refusal();
    if (why.isPresent()
        && !why.equals(before.refusal())
        && wiring.driver.leaveReason().isEmpty()
        && !allClose) {
      if (before.owners().isPresent() && before.refusal().isEmpty()) {
        log.warn("{}. The named actors of this node stop", why.get());
      } else {
        log.info("{}. Named actors start when there are enough members", why.get());
      }
    }
  }

  @Override
  public void lease(boolean now) {
    if (now == valid) {
      return;
    }
    valid = now;
    if (wasValid) {
      leaseChanged = OptionalLong.of(System.nanoTime());
    }
    wiring.driver.onLeaseChanged(now);
    Optional<View> view = wiring.views.view().filter(known -> known.contains(id));
    wiring.leases.follow(view.filter(_ -> now).map(View::leases).orElse(Map.of()));
    if (wasValid
        && view.isPresent()
        && wiring.driver.leaveReason().isEmpty()
        && now == lossIsLogged) {
      logLease(now, view.get());
      lossIsLogged = !now;
    }
    wasValid = true;
  }

  /// Any thread may call this.
  boolean hasLeaseChangedWithin(Duration time) {
    return leaseChanged.stream().anyMatch(then -> System.nanoTime() - then < time.toNanos());
  }

  private void logLease(boolean now, View view) {
    if (now) {
      log.info("This node has its lease again. Its named actors go on");
    } else {
      log.warn(
          "This node has lost its lease, because it could not renew it with {}. So other nodes may run its"
              + " named actors soon. The named actors of this node stop until it has its lease"
              + " again",
          wiring.engine.shown(view)
              + wiring.views.failure().map(why -> " (" + PlainText.of(why) + ")").orElse(""));
    }
  }

  @Override
  public void refused(String why) {
    wiring.refused(why);
  }

  /// Called when the present named actors of this node have to end, because other nodes may run
  /// actors with the same names.
  ///
  /// @param former the cluster that this node has belonged to
  /// @param next the cluster whose view it follows now
  private void removed(ClusterIdentity former, ClusterIdentity next) {
    wiring.driver.onRemoved();
    if (wiring.driver.leaveReason().isPresent()) {
      return;
    }
    String why;
    if (former.equals(next)) {
      log.warn(
          "The other nodes have removed this node, because it was silent for too long. Its named"
              + " actors have ended without their states. This node joins again");
      why = "the other nodes have removed " + id.name() + ", because it was silent";
    } else if (next.outranks(former)) {
      log.warn(
          "Two clusters of one name have run at the same time. This node leaves the younger one, and"
              + " joins the older one. Its named actors have ended without their states");
      why = id.name() + " has joined an older cluster";
    } else {
      log.warn(
          "The cluster has lost its quorum, and was created again. The named actors of this node have"
              + " ended without their states");
      why = "the cluster of " + id.name() + " was created again";
    }
    wiring.router.dropAll(why);
  }
}
