package dev.talma.cluster.internal.raft;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.Agreement;
import dev.talma.cluster.internal.agreement.Message;
import dev.talma.cluster.internal.agreement.Origin;
import dev.talma.cluster.internal.agreement.Rules;
import dev.talma.cluster.internal.agreement.Standing;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a node with seeds knows about clusters: whether its own cluster runs, and whether it should
/// create a new one. [Founding] has the rule; this class keeps the times.
final class Search {
  /// A node gives up a new cluster if it has no view after so many leases.
  private static final int ATTEMPT_LEASES = 4;

  private final NodeId self;
  private final Rules rules;
  private final long lease;
  private final Agreement.Port port;
  private final Map<NodeId, Heard> heard = new LinkedHashMap<>();

  /// The voters of the new clusters that this node has agreed to since its last view.
  private final List<List<Standing.Voter>> attempts = new ArrayList<>();

  /// The new cluster that this node has agreed to; empty if it has a view, or if there is none.
  private Optional<Message.Found> attempt = Optional.empty();

  private long settledUntil;

  /// Since when the nodes in `together` have been able to create a cluster.
  private long togetherSince;

  /// When this node has last found that the nodes in `together` can create a cluster.
  private long togetherAt;

  private List<Standing.Voter> together = List.of();
  private boolean isTogetherSuccessor;
  private boolean hasToldOfWait;

  private record Heard(Standing standing, long at) {}

  Search(NodeId self, Rules rules, Agreement.Port port, long now) {
    this.self = self;
    this.rules = rules;
    this.lease = rules.lease().toNanos();
    this.port = port;
    this.settledUntil = now;
  }

  void heard(NodeId peer, Standing standing, long now) {
    heard.put(peer, new Heard(standing, now));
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

  void agreed(Message.Found found, long now) {
    attempt = Optional.of(found);
    if (!attempts.contains(found.voters())) {
      attempts.add(found.voters());
    }
    together = List.of();
    settledUntil = now + ATTEMPT_LEASES * lease;
  }

  Optional<Message.Found> attempt() {
    return attempt;
  }

  List<List<Standing.Voter>> attempts() {
    return List.copyOf(attempts);
  }

  boolean isAdrift(long now) {
    return now - settledUntil >= 0;
  }

  /// Returns whether this node may agree to a new cluster. If two nodes begin at the same time, the
  /// older cluster wins.
  boolean mayAgree(Message.Found found, long now) {
    boolean outranks = attempt.filter(own -> found.origin().outranks(own.origin())).isPresent();
    return (isAdrift(now) || outranks)
        && found.voters().stream().anyMatch(voter -> voter.id().equals(self))
        && attempts.stream().allMatch(voters -> Founding.blocks(found.voters(), voters));
  }

  /// {@return the cluster that this node should create now; empty if there is none}
  Optional<Message.Found> due(Standing own, long now) {
    List<Standing> peers =
        heard.values().stream()
            .filter(each -> now - each.at <= lease / 2)
            .map(Heard::standing)
            .toList();
    Founding.Decision decision =
        own.state() == Standing.State.ADRIFT
            ? Founding.decide(own, peers, port.founders(), rules)
            : new Founding.Decision.No();
    if (!(decision instanceof Founding.Decision.Yes yes)) {
      if (decision instanceof Founding.Decision.Wait(List<String> absent) && !hasToldOfWait) {
        hasToldOfWait = true;
        port.waitsFor(absent);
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
    if (now - togetherSince < yes.patience() + yes.voters().indexOf(own.self()) * lease / 2) {
      return Optional.empty();
    }
    if (!yes.absent().isEmpty()) {
      port.foundsWithout(yes.absent());
    }
    Origin origin = new Origin(port.wallClock(), self);
    return Optional.of(new Message.Found(origin, yes.voters(), yes.isSuccessor()));
  }
}
