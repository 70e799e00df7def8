package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// Decides which members must not run durable actors, although their leases have not ended.
///
/// - *Refused.* One member reports a refused connection, and the suspect has not renewed since
///   then.
/// - *Silent.* Two members report unanswered probes, and the suspect has missed a renewal. An
///   overloaded node reports many members as silent, so one report counts only in a cluster of two.
/// - *No store.* The suspect has not reached the store for three leases, although another member
///   does. The wait lets all members notice an outage of the whole store.
/// - *Cut off.* The suspect is on the losing side of a network partition, as [SplitBrainResolver]
///   decides.
///
/// The first two reasons count only with [AgreementSettings#fastFailover()]. A suspicion lasts
/// until the suspect follows the view that contains it. So the suspect ends its former actors
/// before it gets them back. It also lasts while a member cannot reach the suspect, because the
/// handoff would wait for that.
final class SuspectedMembers {
  private static final int STORE_LEASES = 3;

  private final AgreementSettings agreementSettings;
  private final HeartbeatTracker heartbeats;
  private final SplitBrainResolver splitBrainResolver;

  /// For each member with a refused connection: its beat when the first report was seen.
  private final Map<NodeId, Long> refusedAtBeat = new HashMap<>();

  /// For each member without a store: since when another member has had one.
  private final Map<NodeId, Long> aloneSince = new HashMap<>();

  /// For each member: how many members report it.
  private final Map<NodeId, Integer> reporters = new HashMap<>();

  SuspectedMembers(AgreementSettings agreementSettings, HeartbeatTracker heartbeats) {
    this.agreementSettings = agreementSettings;
    this.heartbeats = heartbeats;
    this.splitBrainResolver = new SplitBrainResolver(agreementSettings);
  }

  void onTable(MembershipTable table, long now) {
    Set<NodeId> refused = new HashSet<>();
    Set<NodeId> withoutStore = new HashSet<>();
    boolean anyHasStore = false;
    reporters.clear();
    for (AgreedMember member : table.view().members()) {
      MemberRow row = table.rows().get(member.id());
      if (row == null || member.isClient()) {
        continue;
      }
      NodeReport report = row.report();
      report.suspects().forEach((suspect, _) -> reporters.merge(suspect, 1, Integer::sum));
      report.suspects().keySet().stream()
          .filter(suspect -> report.suspects().get(suspect) == SuspicionReason.REFUSED)
          .forEach(refused::add);
      if (report.storeFails()) {
        withoutStore.add(member.id());
      } else if (member.serves() && !hasMissedBeat(member.id(), now)) {
        anyHasStore |=
            report.capabilities().types().values().stream()
                .anyMatch(NodeCapabilities.Type::isFenced);
      }
    }
    refusedAtBeat.keySet().retainAll(refused);
    refused.forEach(id -> refusedAtBeat.putIfAbsent(id, beat(table, id)));
    if (!anyHasStore) {
      withoutStore.clear();
    }
    aloneSince.keySet().retainAll(withoutStore);
    withoutStore.forEach(id -> aloneSince.putIfAbsent(id, now));
    if (table.view().voters().isEmpty()) { // with voters, their quorum decides
      splitBrainResolver.onTable(
          table, id -> heartbeats.silence(id, now) <= agreementSettings.lease().toNanos() / 2, now);
    }
  }

  boolean isPartitioned() {
    return splitBrainResolver.exists();
  }

  private static long beat(MembershipTable table, NodeId id) {
    MemberRow row = table.rows().get(id);
    return row == null ? 0 : row.beat();
  }

  private boolean hasMissedBeat(NodeId id, long now) {
    return heartbeats.silence(id, now) > 2 * agreementSettings.period();
  }

  /// Returns whether a member seems to be dead.
  boolean seemsDead(MembershipTable table, NodeId id, long now) {
    Long refusedAt = refusedAtBeat.get(id);
    if (refusedAt != null) {
      return refusedAt == beat(table, id) || hasMissedBeat(id, now);
    }
    int reports = reporters.getOrDefault(id, 0);
    return reports > 0
        && hasMissedBeat(id, now)
        && (reports >= 2
            || table.view().members().stream().filter(m -> !m.isClient()).count() <= 2);
  }

  boolean isReported(NodeId id) {
    return reporters.containsKey(id);
  }

  /// Returns whether a living member cannot reach a suspect. Of two suspects that report each
  /// other, only the later member is out of reach.
  private boolean isOutOfReach(MembershipTable table, AgreedMember suspect, long now) {
    List<AgreedMember> members = table.view().members();
    return members.stream()
        .filter(other -> !other.isClient() && !hasMissedBeat(other.id(), now))
        .filter(other -> !splitBrainResolver.hasLost(other.id()))
        .filter(
            other -> other.suspected() == 0 || members.indexOf(other) < members.indexOf(suspect))
        .map(other -> table.rows().get(other.id()))
        .anyMatch(row -> row != null && row.report().suspects().containsKey(suspect.id()));
  }

  boolean contains(MembershipTable table, AgreedMember member, long now) {
    MemberRow row = table.rows().get(member.id());
    if (row == null || member.isClient()) {
      return false;
    }
    if (member.suspected() > 0
        && (row.follows() < member.suspected()
            || row.report().storeFails()
            || isOutOfReach(table, member, now))) {
      return true;
    }
    long alone = now - aloneSince.getOrDefault(member.id(), now);
    return splitBrainResolver.hasLost(member.id())
        || alone >= STORE_LEASES * agreementSettings.lease().toNanos()
        || (agreementSettings.fastFailover() && seemsDead(table, member.id(), now));
  }
}
