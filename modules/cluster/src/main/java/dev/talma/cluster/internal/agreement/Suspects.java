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
/// - *Cut off.* The suspect is on the losing side of a [Partition].
///
/// The first two reasons count only with [Rules#fastFailover()]. A suspicion lasts until the
/// suspect follows the view that contains it. So the suspect ends its former actors before it gets
/// them back. It also lasts while a member cannot reach the suspect, because the handoff would wait
/// for that.
final class Suspects {
  private static final int STORE_LEASES = 3;

  private final Rules rules;
  private final Beats beats;
  private final Partition partition;

  /// For each member with a refused connection: its beat when the first report was seen.
  private final Map<NodeId, Long> refusedAtBeat = new HashMap<>();

  /// For each member without a store: since when another member has had one.
  private final Map<NodeId, Long> aloneSince = new HashMap<>();

  /// For each member: how many members report it.
  private final Map<NodeId, Integer> reporters = new HashMap<>();

  Suspects(Rules rules, Beats beats) {
    this.rules = rules;
    this.beats = beats;
    this.partition = new Partition(rules);
  }

  void saw(Table table, long now) {
    Set<NodeId> refused = new HashSet<>();
    Set<NodeId> withoutStore = new HashSet<>();
    boolean anyHasStore = false;
    reporters.clear();
    for (AgreedMember member : table.view().members()) {
      Row row = table.rows().get(member.id());
      if (row == null || member.isClient()) {
        continue;
      }
      Report report = row.report();
      report.suspects().forEach((suspect, _) -> reporters.merge(suspect, 1, Integer::sum));
      report.suspects().keySet().stream()
          .filter(suspect -> report.suspects().get(suspect) == Suspicion.REFUSED)
          .forEach(refused::add);
      if (report.storeFails()) {
        withoutStore.add(member.id());
      } else if (member.serves() && !hasMissedBeat(member.id(), now)) {
        anyHasStore |= report.offer().types().values().stream().anyMatch(Offer.Type::isFenced);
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
      partition.saw(table, id -> beats.silence(id, now) <= rules.lease().toNanos() / 2, now);
    }
  }

  boolean isPartitioned() {
    return partition.exists();
  }

  private static long beat(Table table, NodeId id) {
    Row row = table.rows().get(id);
    return row == null ? 0 : row.beat();
  }

  private boolean hasMissedBeat(NodeId id, long now) {
    return beats.silence(id, now) > 2 * rules.period();
  }

  /// Returns whether a member seems to be dead.
  boolean seemsDead(Table table, NodeId id, long now) {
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
  private boolean isOutOfReach(Table table, AgreedMember suspect, long now) {
    List<AgreedMember> members = table.view().members();
    return members.stream()
        .filter(other -> !other.isClient() && !hasMissedBeat(other.id(), now))
        .filter(other -> !partition.hasLost(other.id()))
        .filter(
            other -> other.suspected() == 0 || members.indexOf(other) < members.indexOf(suspect))
        .map(other -> table.rows().get(other.id()))
        .anyMatch(row -> row != null && row.report().suspects().containsKey(suspect.id()));
  }

  boolean contains(Table table, AgreedMember member, long now) {
    Row row = table.rows().get(member.id());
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
    return partition.hasLost(member.id())
        || alone >= STORE_LEASES * rules.lease().toNanos()
        || (rules.fastFailover() && seemsDead(table, member.id(), now));
  }
}
