package dev.talma.cluster.internal.node;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.agreement.AgreedMember;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Finds the clients that never connect with this node, such as a tool behind a tunnel to another
/// member.
///
/// *Threading*: the thread of the node's checks.
final class NeverConnectedClientDetector {
  /// A new client may send before this node has seen the end of their handshake.
  private static final long PATIENCE = Duration.ofSeconds(3).toNanos();

  private final Map<NodeId, Long> firstSeen = new HashMap<>();

  void check(NodeWiring wiring) {
    List<NodeId> clients =
        wiring.views.view().stream()
            .flatMap(view -> view.members().stream())
            .filter(member -> member.isClient() && !wiring.encoder.reaches(member.id()))
            .map(AgreedMember::id)
            .toList();
    overdue(clients, System.nanoTime()).forEach(wiring.driver::onNeverConnected);
  }

  /// {@return the clients that have had the time to connect}
  ///
  /// @param clients the clients of the view that have no link with this node
  /// @param now the time in nanoseconds
  List<NodeId> overdue(List<NodeId> clients, long now) {
    firstSeen.keySet().retainAll(clients);
    List<NodeId> overdue = new ArrayList<>();
    for (NodeId client : clients) {
      if (now - firstSeen.computeIfAbsent(client, _ -> now) >= PATIENCE) {
        overdue.add(client);
      }
    }
    return overdue;
  }
}
