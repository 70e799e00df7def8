package dev.talma.cluster.internal.coordination;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import dev.talma.cluster.internal.agreement.View;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds out whether a living member keeps this node from joining the cluster, for example because
/// the member has the same name as this node. If the member has crashed, the cluster removes it
/// when its lease has ended, and this node can join.
public final class ConflictingMemberDetector {
  private final NodeId self;
  private final Predicate<AgreedMember> isObstacle;
  private final long patience;

  /// Since when a member keeps this node from joining, although the cluster could remove the
  /// member.
  private long since;

  /// @param isObstacle whether a member, while it lives, keeps this node from joining
  public ConflictingMemberDetector(
      NodeId self, Predicate<AgreedMember> isObstacle, Duration lease, long now) {
    this.self = self;
    this.isObstacle = isObstacle;
    this.patience = lease.multipliedBy(3).toNanos();
    this.since = now;
  }

  /// {@return the living member that keeps this node from joining; empty if there is none, or if it
  /// is not certain yet that the member lives}
  ///
  /// @param known the view that this node follows
  /// @param hasSession whether this node has a session with another node
  /// @param reachesEngine whether the engine works, so that it can remove members
  /// @param now the present time, in nanoseconds
  public Optional<AgreedMember> living(
      Optional<View> known, Predicate<NodeId> hasSession, boolean reachesEngine, long now) {
    Optional<View> view = known.filter(each -> !each.contains(self));
    Optional<AgreedMember> obstacle =
        view.stream()
            .flatMap(each -> each.members().stream())
            .filter(each -> !each.leaving())
            .filter(isObstacle)
            .findFirst();
    if (obstacle.isEmpty() || !reachesEngine) {
      since = now;
    }
    return obstacle.filter(each -> hasSession.test(each.id()) || now - since > patience);
  }
}
