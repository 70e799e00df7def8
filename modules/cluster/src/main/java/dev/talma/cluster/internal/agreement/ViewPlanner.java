package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/// Decides which commands bring a [MembershipTable] up to date: it detects failed members, revokes
/// their leases, and proposes the next view. It is the same for all engines.
///
/// *Invariant*: no member is removed before its lease has ended. A lease begins when its node asks
/// for it. Each renewal raises the node's heartbeat counter, [MemberRow#beat()], and the planner
/// sees the new value later. If the planner sees the same value for the length of a lease, the
/// lease has expired, and the planner revokes the member. This command is a compare-and-set on the
/// counter, so it fails if the node has renewed meanwhile. Afterwards, no renewal gives the member
/// a lease, and the next view removes it.
///
/// Several planners do no harm, because each command is a conditional write.
public final class ViewPlanner {
  /// The row of a node that is no member is deleted after this many leases without a renewal.
  private static final int FORGET_LEASES = 10;

  /// The grace period after an outage of a database. A connection pool or a name server can keep a
  /// living node from reconnecting for this long.
  private static final long GRACE_PERIOD = Duration.ofSeconds(40).toNanos();

  private final long lease;
  private final HeartbeatTracker heartbeats;
  private final SuspectedMembers suspects;
  private final LeaseQueue queue = new LeaseQueue();
  private MembershipTable table;

  /// When the last outage of the database ended; empty if there was none.
  private OptionalLong outageEnd = OptionalLong.empty();

  /// Whether a member gets the grace period after that outage.
  private Predicate<AgreedMember> getsGracePeriod = _ -> false;

  /// The last input for which [NextViewBuilder] has found no change. It is cached, because the
  /// computation costs about a millisecond while actors move.
  private @Nullable PlanInput lastStableInput;

  private record PlanInput(ClusterIdentity identity, long number, NextViewBuilder.Facts facts) {}

  public ViewPlanner(AgreementSettings agreementSettings, MembershipTable first, long now) {
    this.lease = agreementSettings.lease().toNanos();
    this.heartbeats = new HeartbeatTracker(now);
    this.suspects = new SuspectedMembers(agreementSettings, heartbeats);
    this.table = new MembershipTable(first.view(), Map.of());
    onTable(first, now);
  }

  /// Makes a newer table the current one, and updates the queue for named leases, the heartbeats
  /// and the suspicions from it. The planner has to get each later table.
  ///
  /// @param now a time after the table has arrived
  public void onTable(MembershipTable next, long now) {
    for (var each : next.rows().entrySet()) {
      MemberRow former = table.rows().get(each.getKey());
      Map<String, Long> wanted = each.getValue().report().leases();
      if (!wanted.equals(former == null ? Map.of() : former.report().leases())) {
        queue.update(each.getKey(), wanted);
      }
    }
    for (NodeId node : table.rows().keySet()) {
      if (!next.rows().containsKey(node)) {
        queue.update(node, Map.of());
      }
    }
    table = next;
    heartbeats.onTable(next, now);
    suspects.onTable(next, now);
  }

  /// Excuses the renewals that were missed before the given time, because the engine was not
  /// available. This only keeps living members from being removed; safety does not depend on it.
  public void ignoreSilenceUntil(long time) {
    heartbeats.ignoreSilenceUntil(time);
  }

  /// Begins the grace period after an outage of a database, in which some members get more time for
  /// their first renewal.
  ///
  /// @param awaited whether a member still seems to live, and so gets the grace period
  void beginGracePeriod(Predicate<AgreedMember> awaited, long now) {
    outageEnd = OptionalLong.of(now);
    getsGracePeriod = awaited;
  }

  /// Returns whether a member suspects a node.
  boolean isReported(NodeId node) {
    return suspects.isReported(node);
  }

  /// Returns whether this planner has seen a node renew.
  boolean hasRenewed(NodeId node) {
    return heartbeats.hasChanged(node);
  }

  /// Returns whether each lease that a node can have from a renewal in the current table had
  /// expired by the given time.
  boolean hadNoLease(NodeId node, long time) {
    return heartbeats.age(node, time) >= leaseOf(node);
  }

  private long leaseOf(NodeId node) {
    MemberRow row = table.rows().get(node);
    return row == null ? lease : Math.max(lease, row.report().capabilities().lease().toNanos());
  }

  /// {@return how long ago the last renewal of a node was first seen}
  public long age(NodeId node, long now) {
    return heartbeats.age(node, now);
  }

  /// Returns whether a member can be expected to plan: it is no client, is not revoked, has not
  /// left, has not been silent for half a lease, and does not seem to be dead.
  boolean canPlan(AgreedMember member, long now) {
    MemberRow row = table.rows().get(member.id());
    return row != null
        && !member.isClient()
        && row.revoked() < member.since()
        && row.report().phase() != NodeReport.Phase.HAS_LEFT
        && heartbeats.silence(member.id(), now) < lease / 2
        && !suspects.seemsDead(table, member.id(), now);
  }

  /// Returns whether the next view removes a member.
  boolean isLost(AgreedMember member, long now) {
    MemberRow row = table.rows().get(member.id());
    return row == null ? isSilent(member, now) : row.revoked() >= member.since();
  }

  /// Returns whether a member has not renewed for the length of its lease, and is not within the
  /// grace period after an outage.
  private boolean isSilent(AgreedMember member, long now) {
    long sinceOutage = now - outageEnd.orElse(now - GRACE_PERIOD);
    boolean mayReturn =
        sinceOutage < GRACE_PERIOD
            && heartbeats.age(member.id(), now) >= sinceOutage
            && getsGracePeriod.test(member);
    return heartbeats.silence(member.id(), now) >= leaseOf(member.id()) && !mayReturn;
  }

  /// {@return the commands that bring the current table up to date; empty if it needs no change} If
  /// a member has to be revoked, the result contains only revocations, and a later call proposes
  /// the next view.
  ///
  /// @param mayJoin whether a node that has renewed recently may become a member
  /// @param voters the voters of the engine; a voter that has left remains a member until it has
  ///   handed over its vote
  /// @param wallClock the current time in milliseconds since 1970
  public List<TableCommand> plan(
      Predicate<NodeId> mayJoin, List<NodeId> voters, long now, long wallClock) {
    View view = table.view();
    List<TableCommand> commands = new ArrayList<>();
    Set<NodeId> members = new HashSet<>();
    // A move to a new member would stop its actors, and then wait for the removal of a dead member.
    // In a partition, it would wait for the other side.
    boolean admits = !suspects.isPartitioned();
    NextViewBuilder.Facts facts =
        new NextViewBuilder.Facts(
            new HashMap<>(),
            new HashSet<>(),
            new HashSet<>(),
            new HashSet<>(),
            suspects.isPartitioned(),
            voters);
    for (AgreedMember member : view.members()) {
      NodeId id = member.id();
      MemberRow row = table.rows().get(id);
      members.add(id);
      if (isLost(member, now)) {
        facts.lost().add(id);
      } else if (row != null && (isSilent(member, now) || hasLeft(id, row, voters))) {
        commands.add(new TableCommand.Revoke(id, row.beat(), member.since()));
      }
      admits &= facts.lost().contains(id) || !suspects.seemsDead(table, id, now);
      if (suspects.contains(table, member, now)) {
        facts.suspected().add(id);
      }
    }
    if (!commands.isEmpty()) {
      return commands;
    }
    for (var each : table.rows().entrySet()) {
      NodeId id = each.getKey();
      boolean isRecent = heartbeats.age(id, now) <= lease / 2;
      if (members.contains(id) || (admits && isRecent && mayJoin.test(id))) {
        facts.reports().put(id, each.getValue().report());
      } else if (heartbeats.silence(id, now) > FORGET_LEASES * lease) {
        commands.add(new TableCommand.Forget(id, each.getValue().beat()));
      }
      if (!isRecent) {
        facts.quiet().add(id);
      }
    }
    PlanInput input = new PlanInput(view.identity(), view.number(), facts);
    if (!input.equals(lastStableInput)) {
      NextViewBuilder.next(view, facts, queue, wallClock)
          .ifPresentOrElse(
              next -> commands.add(new TableCommand.Replace(next)), () -> lastStableInput = input);
    }
    return commands;
  }

  private static boolean hasLeft(NodeId id, MemberRow row, List<NodeId> voters) {
    return row.report().phase() == NodeReport.Phase.HAS_LEFT && !voters.contains(id);
  }
}
