package dev.talma.cluster.internal.node;

import dev.talma.ActorRef;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.View;
import dev.talma.cluster.internal.placement.RoutingTable;
import dev.talma.cluster.internal.remoting.PendingRemoteAsks;
import dev.talma.cluster.internal.sharding.NamedRoute;
import dev.talma.observation.Problem.Kind;
import dev.talma.observation.Problems;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Acts on the members that this node does not reach: it fails the asks that they will not answer,
/// knows whether this node has lost a partition, and reports [Kind#UNREACHABLE_NODE].
///
/// *Threading*: any thread, except for [#report].
final class UnreachableMembers {
  /// A dead member is removed about a lease after the suspicion began, and is no problem.
  private static final Duration REMOVAL = Duration.ofSeconds(1);

  private final NodeId self;
  private final NodeWiring wiring;
  private final PendingRemoteAsks pendingAsks;

  /// Since when this node has suspected each member.
  private final Map<NodeId, Long> suspects = new ConcurrentHashMap<>();

  /// The routing of the last view, after the unsent messages for former owners were taken back.
  private volatile @Nullable RoutingTable routing;

  private Set<String> reported = Set.of();

  UnreachableMembers(NodeId self, NodeWiring wiring, PendingRemoteAsks pendingAsks) {
    this.self = self;
    this.wiring = wiring;
    this.pendingAsks = pendingAsks;
  }

  /// Called with all members that this node suspects, at each change.
  void suspects(Set<NodeId> all) {
    suspects.keySet().retainAll(all);
    all.forEach(member -> suspects.putIfAbsent(member, System.nanoTime()));
    failAsks();
  }

  /// Called when this node has followed a view.
  void followed(RoutingTable next) {
    routing = next;
    failAsks();
  }

  /// Fails the asks to durable actors that were sent to a member which has lost these actors. If
  /// this node still reaches the member, the asks stay, because the member passes them on.
  private void failAsks() {
    RoutingTable present = routing;
    if (present == null) {
      return;
    }
    for (AgreedMember member : present.owners().orElseThrow().view().members()) {
      NodeId node = member.id();
      if (member.suspected() > 0 && suspects.containsKey(node)) {
        String why = node.name() + " does not answer, and the actor starts on another node";
        wiring.linkRegistry.runAfterFrames(
            node, () -> pendingAsks.lost(node, target -> hasLeft(target, node), why));
      }
    }
  }

  private boolean hasLeft(Object target, NodeId node) {
    return target instanceof ActorRef<?> ref
        && wiring.gateway.route(ref).orElse(null) instanceof NamedRoute named
        && named.type().isDurable()
        && Objects.requireNonNull(routing).owner(named.key()).filter(node::equals).isEmpty();
  }

  /// {@return the members that serve the durable actors in place of this node, and that it does not
  /// reach; empty unless this node is on the losing side of a partition}
  List<AgreedMember> cutOffFrom() {
    return wiring
        .views
        .view()
        .filter(view -> view.find(self).filter(own -> own.suspected() > 0).isPresent())
        .stream()
        .flatMap(view -> view.members().stream())
        .filter(each -> each.serves() && each.suspected() == 0 && suspects.containsKey(each.id()))
        .toList();
  }

  /// Brings the problems up to date. Only the thread of the node's checks calls this method.
  ///
  /// @param newcomers why nodes that want to join were not reached
  void report(Map<NodeId, String> newcomers) {
    View view = wiring.views.view().filter(known -> known.contains(self)).orElse(null);
    Map<String, String> details = new HashMap<>();
    if (view != null && wiring.isOpen()) {
      newcomers.forEach((node, why) -> {
        if (!view.contains(node)) {
          details.put(node.name(), why);
        }
      });
      long now = System.nanoTime();
      long patience = wiring.engine.agreementSettings().lease().plus(REMOVAL).toNanos();
      for (AgreedMember member : view.members()) {
        if (!member.isClient() && now - suspects.getOrDefault(member.id(), now) > patience) {
          details.put(
              member.id().name(),
              "This node does not reach the member %s at %s. Messages for its actors wait"
                  .formatted(member.id(), member.address()));
        }
      }
    }
    Problems problems = wiring.gateway.local().problems();
    details.forEach((name, detail) -> problems.report(Kind.UNREACHABLE_NODE, name, detail));
    reported.stream()
        .filter(name -> !details.containsKey(name))
        .forEach(name -> problems.clear(Kind.UNREACHABLE_NODE, name));
    reported = details.keySet();
  }
}
