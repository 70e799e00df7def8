package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Agreement;
import dev.talma.cluster.internal.agreement.AgreementMessage;
import dev.talma.cluster.internal.agreement.AgreementSettings;
import dev.talma.cluster.internal.agreement.ClusterIdentity;
import dev.talma.cluster.internal.agreement.FoundingStatus;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Tracks what a node with seeds has discovered about clusters: whether its own cluster runs, and
/// whether it should create a new one. [FoundingPolicy] has the rule; this class keeps the times.
final class ClusterDiscovery {
  /// A node gives up a new cluster if it has no view after so many leases.
  private static final int ATTEMPT_LEASES = 4;

  private final NodeId self;
  private final AgreementSettings agreementSettings;
  private final long lease;
  private final Agreement.Port port;
  private final Map<NodeId, Heard> heard = new LinkedHashMap<>();

  /// The voters of the new clusters that this node has agreed to since its last view.
  private final List<List<FoundingStatus.Voter>> attempts = new ArrayList<>();

  /// The new cluster that this node has agreed to; empty if it has a view, or if there is none.
  private Optional<AgreementMessage.Found> attempt = Optional.empty();

  private long settledUntil;

  /// Since when the nodes in `together` have been able to create a cluster.
  private long togetherSince;

  /// When this node has last found that the nodes in `together` can create a cluster.
  private long togetherAt;

  private List<FoundingStatus.Voter> together = List.of();
  private boolean isTogetherSuccessor;
  private boolean hasToldOfWait;

  private record Heard(FoundingStatus foundingStatus, long at) {}

  ClusterDiscovery(
      NodeId self, AgreementSettings agreementSettings, Agreement.Port port, long now) {
    this.self = self;
    this.agreementSettings = agreementSettings;
    this.lease = agreementSettings.lease().toNanos();
    this.port = port;
    this.settledUntil = now;
  }

  void heard(NodeId peer, FoundingStatus foundingStatus, long now) {
    heard.put(peer, new Heard(foundingStatus, now));
  }

  void forget(NodeId peer) {
    heard.remove(peer);
  }

  /// Called when this node learns that its cluster ran at a time.
  void ranAt(long time) {
    if (attempt.isEmpty() && time + lease - settledUntil > 0) {
      settledUntil = time + lease;
      hasToldOfWait = false;
      together = List.of();
    }
  }

  /// Called when this node has found a running cluster, or when its new cluster has a view.
  void joined(long now) {
    attempt = Optional.empty();
    attempts.clear();
    together = List.of();
    settledUntil = now + lease;
  }

  void agreed(AgreementMessage.Found found, long now) {
    attempt = Optional.of(found);
    if (!attempts.contains(found.voters())) {
      attempts.add(found.voters());
    }
    together = List.of();
    settledUntil = now + ATTEMPT_LEASES * lease;
  }

  Optional<AgreementMessage.Found> attempt() {
    return attempt;
  }

  List<List<FoundingStatus.Voter>> attempts() {
    return List.copyOf(attempts);
  }

  boolean isAdrift(long now) {
    return now - settledUntil >= 0;
  }

  /// Returns whether this node may agree to a new cluster. If two nodes begin at the same time, the
  /// older cluster wins.
  boolean mayAgree(AgreementMessage.Found found, long now) {
    boolean outranks = attempt.filter(own -> found.identity().outranks(own.identity())).isPresent();
    return (isAdrift(now) || outranks)
        && found.voters().stream().anyMatch(voter -> voter.id().equals(self))
        && attempts.stream()
            .allMatch(voters -> FoundingPolicy.blocksQuorum(found.voters(), voters));
  }

  /// {@return the cluster that this node should create now; empty if there is none}
  Optional<AgreementMessage.Found> due(FoundingStatus own, long now) {
    List<FoundingStatus> peers =
        heard.values().stream()
            .filter(each -> now - each.at <= lease / 2)
            .map(Heard::foundingStatus)
            .toList();
    FoundingPolicy.Decision decision =
        own.state() == FoundingStatus.State.ADRIFT
            ? FoundingPolicy.decide(own, peers, port.founders(), agreementSettings)
            : new FoundingPolicy.Decision.No();
    if (!(decision instanceof FoundingPolicy.Decision.Yes yes)) {
      if (decision instanceof FoundingPolicy.Decision.Wait(List<String> absent) && !hasToldOfWait) {
        hasToldOfWait = true;
        port.onWaitingForVoters(absent);
      }
      together = List.of();
      return Optional.empty();
    }
    // A process at a breakpoint holds no election, so the wait begins again after a pause.
    if (together.isEmpty()
        || now - togetherAt > lease
        || !yes.voters().containsAll(together)
        || isTogetherSuccessor != yes.isSuccessor()) {
      togetherSince = now;
    }
    togetherAt = now;
    together = yes.voters();
    isTogetherSuccessor = yes.isSuccessor();
    // If the first node does not create the cluster in time, the second one does, and so on.
    if (now - togetherSince < yes.waitNanos() + yes.voters().indexOf(own.self()) * lease / 2) {
      return Optional.empty();
    }
    if (!yes.absent().isEmpty()) {
      port.onFoundingWithoutVoters(yes.absent());
    }
    ClusterIdentity identity = new ClusterIdentity(port.wallClock(), self);
    return Optional.of(new AgreementMessage.Found(identity, yes.voters(), yes.isSuccessor()));
  }
}
