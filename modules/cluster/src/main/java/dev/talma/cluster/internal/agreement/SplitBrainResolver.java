package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/// Decides which side of a network partition serves the durable actors, while both sides reach the
/// database.
///
/// Two members are *apart* if both renew, and each has suspected the other for a lease. By then, a
/// third member would have forwarded their connection. The oldest member wins. Each later member
/// wins, too, unless it is apart from a winner. Members that cannot serve durable actors count as
/// the youngest.
final class SplitBrainResolver {
  private final long lease;

  /// Since when two members have suspected each other.
  private final Map<Set<NodeId>, Long> since = new HashMap<>();

  private final Set<NodeId> losers = new HashSet<>();

  SplitBrainResolver(AgreementSettings agreementSettings) {
    this.lease = agreementSettings.lease().toNanos();
  }

  /// @param renews whether a member has renewed lately
  void onTable(MembershipTable table, Predicate<NodeId> renews, long now) {
    Map<NodeId, NodeReport> living = ranked(table, renews);
    Set<Set<NodeId>> pairs = new HashSet<>();
    living.forEach((id, report) -> {
      for (NodeId suspect : report.suspects().keySet()) {
        NodeReport other = living.get(suspect);
        if (other != null && !suspect.equals(id) && other.suspects().containsKey(id)) {
          pairs.add(Set.of(id, suspect));
        }
      }
    });
    since.keySet().retainAll(pairs);
    pairs.forEach(pair -> since.putIfAbsent(pair, now));
    losers.clear();
    if (pairs.isEmpty()) {
      return;
    }
    Set<NodeId> winners = new HashSet<>();
    for (NodeId id : living.keySet()) {
      boolean isApart =
          winners.stream()
              .anyMatch(winner -> now - since.getOrDefault(Set.of(id, winner), now) >= lease);
      (isApart ? losers : winners).add(id);
    }
  }

  /// {@return the reports of the living members, in the order in which they win}
  private static Map<NodeId, NodeReport> ranked(MembershipTable table, Predicate<NodeId> renews) {
    Map<NodeId, NodeReport> first = new LinkedHashMap<>();
    Map<NodeId, NodeReport> last = new LinkedHashMap<>();
    for (AgreedMember member : table.view().members()) {
      MemberRow row = table.rows().get(member.id());
      if (row != null && !member.isClient() && renews.test(member.id())) {
        (canServe(member, row.report()) ? first : last).put(member.id(), row.report());
      }
    }
    first.putAll(last);
    return first;
  }

  private static boolean canServe(AgreedMember member, NodeReport report) {
    return member.serves()
        && !(member.suspected() > 0 && report.storeFails())
        && report.capabilities().types().values().stream()
            .anyMatch(NodeCapabilities.Type::isFenced);
  }

  boolean exists() {
    return !losers.isEmpty();
  }

  boolean hasLost(NodeId member) {
    return losers.contains(member);
  }
}
