package dev.talma.cluster.internal.membership;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.SuspicionReason;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.Consumer;

/// Turns unanswered probes into [SuspicionReason#SILENT], and ends the suspicion when the member
/// answers.
///
/// After an unanswered probe, the member gets one more ping before it is suspected, because this
/// node itself may have paused. After that, it gets pings until it answers. In a large cluster, its
/// next regular probe would come much later. In a cluster of two, no other member can probe it, so
/// a further ping takes the place of the indirect probe.
///
/// *Threading*: only the thread of [MembershipEventLoop] calls the methods.
final class FailedProbeTracker {
  private final MembershipEventLoop loop;
  private final Duration patience;
  private final Duration grace;
  private final Consumer<NodeId> ping;
  private final LocalSuspicions suspicions;

  /// For each member, the time from which its silence counts.
  private final Map<NodeId, Long> members = new HashMap<>();

  /// For each member that has not answered, the end of the wait for its last ping.
  private final Map<NodeId, Future<?>> waits = new HashMap<>();

  /// @param patience how long the answer to a ping may take
  /// @param grace how long a new member may take for its first answer, because it has to connect
  /// @param ping sends a direct ping
  FailedProbeTracker(
      MembershipEventLoop loop,
      Duration patience,
      Duration grace,
      Consumer<NodeId> ping,
      LocalSuspicions suspicions) {
    this.loop = loop;
    this.patience = patience;
    this.grace = grace;
    this.ping = ping;
    this.suspicions = suspicions;
  }

  void add(NodeId member) {
    members.putIfAbsent(member, System.nanoTime() + grace.toNanos());
  }

  void remove(NodeId member) {
    members.remove(member);
    answered(member);
  }

  /// Called when a member has answered neither directly nor through other members.
  void unanswered(NodeId member) {
    Long from = members.get(member);
    if (from != null && System.nanoTime() - from >= 0 && !waits.containsKey(member)) {
      if (members.size() == 1) {
        ping.accept(member);
        waits.put(member, loop.after(patience, () -> pingAgain(member)));
      } else {
        pingAgain(member);
      }
    }
  }

  private void pingAgain(NodeId member) {
    ping.accept(member);
    waits.put(
        member,
        loop.after(
            patience,
            () -> {
              pingAgain(member);
              suspicions.suspect(member, SuspicionReason.SILENT);
            }));
  }

  /// Called when a node has answered a probe, or has sent any frame of the membership.
  void answered(NodeId node) {
    members.replace(node, System.nanoTime());
    Future<?> wait = waits.remove(node);
    if (wait != null) {
      wait.cancel(false);
      suspicions.answered(node);
    }
  }
}
