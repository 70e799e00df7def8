package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/// Computes the next view from the current view, and from what the [ViewPlanner] has concluded: the
/// members, the holders of named leases, and, through [ShardRebalancer], the owners of the shards.
final class NextViewBuilder {
  private final View current;
  private final Facts facts;
  private final long number;
  private final List<AgreedMember> members;

  /// The highest fencing token of the other clusters that the nodes have belonged to.
  private final long foreignToken;

  private long lastToken;

  /// All that the next view depends on, besides the current view and the queue for named leases.
  ///
  /// @param reports the reports of the members, and of the nodes that may join
  /// @param quiet the members that have not renewed recently; they get no named lease
  /// @param lost the members to remove
  /// @param suspected the members that must not run durable actors
  /// @param isPartitioned whether some living members do not reach each other
  /// @param voters the voters of the engine
  record Facts(
      Map<NodeId, NodeReport> reports,
      Set<NodeId> quiet,
      Set<NodeId> lost,
      Set<NodeId> suspected,
      boolean isPartitioned,
      List<NodeId> voters) {}

  private NextViewBuilder(View current, Facts facts) {
    this.current = current;
    this.facts = facts;
    this.number = current.number() + 1;
    this.members = members();
    this.foreignToken =
        facts.reports().values().stream().mapToLong(NodeReport::lastToken).max().orElse(0);
    this.lastToken = Math.max(current.lastToken(), foreignToken);
  }

  /// {@return the next view; empty if the current view needs no change, or if no member other than
  /// a client would remain}
  ///
  /// @param queue the nodes that want named leases
  /// @param wallClock the current time in milliseconds since 1970
  static Optional<View> next(View current, Facts facts, LeaseQueue queue, long wallClock) {
    NextViewBuilder builder = new NextViewBuilder(current, facts);
    if (builder.members.stream().allMatch(AgreedMember::isClient)) {
      return Optional.empty();
    }
    Map<String, LeaseGrant> leases = builder.leases(queue, wallClock);
    Map<String, ShardAllocation> types =
        new ShardRebalancer(current, builder.members, facts.reports(), facts.isPartitioned())
            .next();
    boolean isRight =
        builder.members.equals(current.members())
            && facts.voters().equals(current.voters())
            && types.equals(current.types())
            && leases.equals(current.leases())
            && builder.lastToken == current.lastToken();
    return isRight
        ? Optional.empty()
        : Optional.of(
            new View(
                current.identity(),
                builder.number,
                facts.voters(),
                builder.members,
                current.shards(),
                types,
                leases,
                builder.lastToken));
  }

  // --- members

  /// {@return the members of the next view: the current members that are not lost, followed by the
  /// nodes that join}
  private List<AgreedMember> members() {
    List<AgreedMember> all = new ArrayList<>();
    for (AgreedMember member : current.members()) {
      if (!facts.lost().contains(member.id())) {
        NodeReport report = facts.reports().get(member.id());
        boolean leaves = report != null && report.phase() != NodeReport.Phase.STAYS;
        long suspected = member.suspected() == 0 ? number : member.suspected();
        all.add(
            member.with(
                member.leaving() || leaves,
                facts.suspected().contains(member.id()) ? suspected : 0));
      }
    }
    // The founders of a cluster come first. So if another node has the same name as a founder, the
    // founder becomes the member.
    List<NodeId> candidates =
        facts.reports().keySet().stream()
            .filter(id -> !current.contains(id))
            .sorted(
                Comparator.comparing((NodeId id) -> !current.voters().contains(id))
                    .thenComparing(NodeId::toString))
            .toList();
    for (NodeId id : candidates) {
      NodeReport report = Objects.requireNonNull(facts.reports().get(id));
      if (report.phase() == NodeReport.Phase.STAYS
          && !report.isMember()
          && all.stream().allMatch(member -> admits(member, id, report.capabilities()))) {
        all.add(AgreedMember.of(id, report.capabilities(), number));
      }
    }
    return List.copyOf(all);
  }

  /// Returns whether a node can join beside a member: the two have different names, and a version
  /// of the protocol in common.
  private static boolean admits(AgreedMember member, NodeId id, NodeCapabilities capabilities) {
    return !member.id().name().equals(id.name()) && member.fits(capabilities.versions());
  }

  private boolean isMember(NodeId id) {
    return members.stream().anyMatch(member -> member.id().equals(id));
  }

  // --- leases

  /// {@return the named leases of the next view} A free lease goes to the first waiting member that
  /// has renewed recently.
  ///
  /// *Invariant*: each new fencing token is higher than all tokens that the view and the reports
  /// know, and is at least the current time. So the tokens also grow if all nodes restart, and the
  /// engine has forgotten them.
  ///
  /// After a merge of two clusters, external systems may have seen the token 900 of the other
  /// cluster, and would reject the token 500 of a lease in this one forever. So that lease gets the
  /// token 901, which tells a leader to give it up; the holder of a lock keeps its lease until it
  /// closes it. A direct grant to the next node would make two holders.
  private Map<String, LeaseGrant> leases(LeaseQueue queue, long wallClock) {
    Map<String, LeaseGrant> leases = new HashMap<>(current.leases());
    leases.entrySet().removeIf(each -> !isKept(each.getKey(), each.getValue()));
    for (String name : new TreeSet<>(leases.keySet())) {
      leases.computeIfPresent(
          name,
          (_, grant) ->
              grant.token() > foreignToken
                  ? grant
                  : new LeaseGrant(grant.holder(), grant.ticket(), nextToken(wallClock)));
    }
    for (var waiting : queue.all().entrySet()) {
      for (var wish : waiting.getValue().entrySet()) {
        NodeId node = wish.getKey();
        if (!leases.containsKey(waiting.getKey())
            && isMember(node)
            && !facts.quiet().contains(node)) {
          leases.put(waiting.getKey(), new LeaseGrant(node, wish.getValue(), nextToken(wallClock)));
        }
      }
    }
    return leases;
  }

  private long nextToken(long wallClock) {
    lastToken = Math.max(lastToken + 1, wallClock);
    return lastToken;
  }

  /// Returns whether a grant remains in the next view: its holder is a member, and has not released
  /// the lease. The report is never older than the grant, because both come from one
  /// [MembershipTable].
  private boolean isKept(String name, LeaseGrant grant) {
    NodeReport holder = facts.reports().get(grant.holder());
    return isMember(grant.holder())
        && (holder == null || Long.valueOf(grant.ticket()).equals(holder.leases().get(name)));
  }
}
