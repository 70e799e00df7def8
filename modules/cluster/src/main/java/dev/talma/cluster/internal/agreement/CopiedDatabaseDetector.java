package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/// Finds the peers that use another database, although their cluster has the same
/// [ClusterIdentity]. One of the two databases is then a copy of the other, and lists members that
/// never renew in it.
///
/// A peer whose row does not change either uses the other database, or cannot reach this one. So
/// this node asks it whether it has a lease. A lease that no renewal in this database explains
/// comes from another database. Each piece of evidence is compared with a table that was read after
/// it arrived.
final class CopiedDatabaseDetector {
  private final NodeId self;
  private final AgreementSettings agreementSettings;
  private final Agreement.Port port;
  private final Set<NodeId> peers = new LinkedHashSet<>();
  private final Set<NodeId> found = new LinkedHashSet<>();

  /// The peers that have behaved as if they had a row, each with the time of the first such
  /// message.
  private final Map<NodeId, Long> claims = new LinkedHashMap<>();

  private final Map<NodeId, Answer> answers = new LinkedHashMap<>();
  private long nextInquiry;

  /// A peer had a lease at some moment between the two times.
  private record Answer(long asked, long arrived) {}

  CopiedDatabaseDetector(
      NodeId self, AgreementSettings agreementSettings, Agreement.Port port, long now) {
    this.self = self;
    this.agreementSettings = agreementSettings;
    this.port = port;
    this.nextInquiry = now;
  }

  void connected(NodeId peer) {
    peers.add(peer);
  }

  void disconnected(NodeId peer) {
    peers.remove(peer);
    found.remove(peer);
  }

  boolean isConnected(NodeId peer) {
    return peers.contains(peer);
  }

  boolean contains(NodeId peer) {
    return found.contains(peer);
  }

  /// Called for a message that a node sends only after it has written its row.
  void claimsRow(NodeId peer, long now) {
    claims.putIfAbsent(peer, now);
  }

  /// Called when a peer has answered an inquiry.
  void hasLease(NodeId peer, long asked, long now) {
    answers.putIfAbsent(peer, new Answer(asked, now));
  }

  /// Called with each table, after the planner has seen it.
  ///
  /// @param asked a time before the table was read
  void onTable(MembershipTable table, ViewPlanner planner, long asked, long now) {
    claims.forEach((peer, at) -> {
      if (asked - at >= 0 && !table.rows().containsKey(peer)) {
        port.onForeignPeer(peer);
      }
    });
    claims.values().removeIf(at -> asked - at >= 0);
    answers.forEach((peer, answer) -> {
      if (asked - answer.arrived >= 0
          && planner.hadNoLease(peer, answer.asked)
          && peers.contains(peer)
          && found.add(peer)) {
        port.onForeignPeer(peer);
      }
    });
    answers.values().removeIf(answer -> asked - answer.arrived >= 0);
    found.stream().filter(peer -> !table.view().contains(peer)).forEach(port::disconnect);
    if (now - nextInquiry >= 0) {
      nextInquiry = now + agreementSettings.period() / 2;
      AgreementMessage inquiry =
          new AgreementMessage.Hello(now, FoundingStatus.inquiry(self, table.view()));
      peers.stream()
          .filter(peer -> planner.age(peer, now) > agreementSettings.lease().toNanos() / 2)
          .forEach(peer -> port.send(peer, inquiry));
    }
  }
}
