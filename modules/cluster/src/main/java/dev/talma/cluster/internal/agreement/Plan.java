package dev.talma.cluster.internal.agreement;

import dev.talma.cluster.NodeId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Computes the next view from the present view and the reports of the nodes.
///
/// *Shards.* If the [Ring] assigns a shard to another node than before, the shard begins to move:
/// its new owner gets the actors from the former owner. The shard can move again only when the new
/// owner has got all these actors. If the new owner is lost during the move, the former owner hands
/// over the actors to another node. If the former owner is lost, the new owner goes on without the
/// actors that it has not got.
final class Plan {
  /// The greatest number of voters. With 5 voters, two of them may fail at the same time.
  private static final int MOST_VOTERS = 5;

  private final View now;
  private final Map<NodeId, Report> reports;
  private final long number;
  private final List<AgreedMember> members;
  private final Map<String, Group> types;
  private final Map<Group, Map<Integer, Move>> moves = new HashMap<>();
  private final Map<String, Grant> leases = new HashMap<>();
  private long lastToken;

  private Plan(View now, Map<NodeId, Report> reports, Set<NodeId> lost) {
    this.now = now;
    this.reports = reports;
    this.number = now.number() + 1;
    this.members = members(lost);
    this.types = new TreeMap<>(now.types());
    this.lastToken = now.lastToken();
  }

  /// {@return the next view; empty if the present view is right}
  ///
  /// @param now the present view
  /// @param reports the last report of each living node
  /// @param lost the members to remove
  /// @param voting says which nodes may vote
  /// @param queue the nodes that want leases
  static Optional<View> next(
      View now, Map<NodeId, Report> reports, Set<NodeId> lost, Voting voting, LeaseQueue queue) {
    Plan plan = new Plan(now, reports, lost);
    return plan.members.isEmpty() ? Optional.empty() : plan.view(voting, queue);
  }

  private Optional<View> view(Voting voting, LeaseQueue queue) {
    List<NodeId> voters =
        voting.witnessDecides()
            ? voting.witness().stream().toList()
            : voters(now.voters(), members, voting.witness());
    moveShards();
    changeTypes();
    grantLeases(queue);
    boolean right =
        members.equals(now.members())
            && voters.equals(now.voters())
            && types.equals(now.types())
            && moves.equals(now.moves())
            && leases.equals(now.leases());
    return right
        ? Optional.empty()
        : Optional.of(
            new View(
                now.origin(),
                number,
                voters,
                members,
                now.shards(),
                types,
                moves,
                leases,
                lastToken));
  }

  // --- members

  private List<AgreedMember> members(Set<NodeId> lost) {
    List<AgreedMember> all = new ArrayList<>();
    for (AgreedMember member : now.members()) {
      if (!lost.contains(member.id())) {
        all.add(leaves(reports.get(member.id())) ? member.asLeaving() : member);
      }
    }
    // The founders of a cluster come first. So if another node has the same name as a founder, the
    // founder becomes the member.
    reports.entrySet().stream()
        .sorted(
            Comparator.comparing(
                    (Map.Entry<NodeId, Report> each) -> !now.voters().contains(each.getKey()))
                .thenComparing(each -> each.getKey().toString()))
        .filter(each -> each.getValue().phase() == Report.Phase.STAYS)
        .filter(each -> !lost.contains(each.getKey()) && hasFreeName(each.getKey(), all))
        .filter(each -> all.stream().allMatch(one -> one.fits(each.getValue().versions())))
        .forEach(each -> all.add(member(each.getKey(), each.getValue())));
    return List.copyOf(all);
  }

  private static boolean leaves(@Nullable Report report) {
    return report != null && report.phase() != Report.Phase.STAYS;
  }

  private static boolean hasFreeName(NodeId id, List<AgreedMember> members) {
    return members.stream().noneMatch(member -> member.id().name().equals(id.name()));
  }

  private AgreedMember member(NodeId id, Report report) {
    return new AgreedMember(
        id, report.versions(), report.address(), report.weight(), report.roles(), number, false);
  }

  private boolean isMember(NodeId id) {
    return members.stream().anyMatch(member -> member.id().equals(id));
  }

  /// Keeps the present voters as far as possible. The number of voters is odd, because 4 voters
  /// survive no more failures than 3 voters.
  private static List<NodeId> voters(
      List<NodeId> now, List<AgreedMember> members, Optional<NodeId> witness) {
    List<NodeId> able =
        members.stream().filter(member -> !member.leaving()).map(AgreedMember::id).toList();
    if (able.isEmpty()) {
      able = members.stream().map(AgreedMember::id).toList();
    }
    int most =
        able.size() == 2 && witness.isPresent() ? 2 : odd(Math.min(able.size(), MOST_VOTERS));
    List<NodeId> voters = new ArrayList<>(now);
    voters.retainAll(able);
    for (NodeId id : able) {
      if (!voters.contains(id)) {
        voters.add(id);
      }
    }
    List<NodeId> chosen = new ArrayList<>(voters.subList(0, Math.min(most, voters.size())));
    if (chosen.size() == 2) {
      witness.ifPresent(chosen::add);
    }
    return List.copyOf(chosen);
  }

  private static int odd(int count) {
    return count % 2 == 0 ? Math.max(0, count - 1) : count;
  }

  // --- shards

  private void moveShards() {
    boolean same = members.equals(now.members());
    Owners before = new Owners(now);
    Owners after = new Owners(with(members));
    Set<Group> groups = new HashSet<>(now.types().values());
    groups.addAll(now.moves().keySet());
    for (Group group : groups) {
      if (same && !now.moves().containsKey(group)) {
        continue; // all shards are where they belong
      }
      Map<Integer, Move> next = new HashMap<>();
      for (int shard = 0; shard < now.shards(); shard++) {
        Optional<NodeId> target = after.byRing(group.role(), shard);
        Move move = next(before.move(group, shard), before.owner(group, shard), target);
        if (move != null && !(move.from().isEmpty() && target.equals(Optional.of(move.owner())))) {
          next.put(shard, move);
        }
      }
      if (!next.isEmpty()) {
        moves.put(group, Map.copyOf(next));
      }
    }
  }

  private View with(List<AgreedMember> others) {
    return new View(
        now.origin(),
        number,
        now.voters(),
        others,
        now.shards(),
        now.types(),
        Map.of(),
        Map.of(),
        0);
  }

  /// {@return the next owner of a shard; null if the shard has no owner}
  ///
  /// @param move the present move of the shard, if there is one
  /// @param owner the present owner
  /// @param target the node to which the shard should belong
  private @Nullable Move next(
      @Nullable Move move, Optional<NodeId> owner, Optional<NodeId> target) {
    Optional<NodeId> from =
        move == null ? Optional.empty() : move.from().filter(id -> isStillHandingOver(id, move));
    long since = move == null ? 0 : move.since();
    if (owner.filter(this::isMember).isEmpty()) { // the owner is lost
      if (target.isEmpty() || target.equals(from)) {
        return from.map(id -> new Move(id, Optional.empty(), number)).orElse(null);
      }
      return new Move(target.get(), from, number);
    }
    if (from.isEmpty() && target.isPresent() && !target.equals(owner)) {
      return new Move(target.get(), owner, number);
    }
    return new Move(owner.get(), from, from.isEmpty() && !target.equals(owner) ? 0 : since);
  }

  private boolean isStillHandingOver(NodeId from, Move move) {
    Report owner = reports.get(move.owner());
    return isMember(from)
        && (owner == null || !owner.arrived().contains(new Arrived(from, move.since())));
  }

  // --- types

  /// Adds new actor types. If all members report the same new role for a type, the actors of the
  /// type move to nodes with the new role.
  private void changeTypes() {
    Map<String, Set<String>> roles = new TreeMap<>();
    for (AgreedMember member : members) {
      Report report = reports.get(member.id());
      if (report == null) {
        return; // decide when all members have reported
      }
      if (!member.leaving()) {
        report
            .types()
            .forEach((type, role) -> roles.computeIfAbsent(type, _ -> new HashSet<>()).add(role));
      }
    }
    for (AgreedMember member : members) {
      reports
          .getOrDefault(member.id(), NOTHING)
          .types()
          .forEach((type, role) -> types.putIfAbsent(type, Group.of(role)));
    }
    roles.forEach(
        (type, all) -> {
          if (all.size() == 1) {
            changeRole(type, all.iterator().next());
          }
        });
  }

  private static final Report NOTHING =
      Report.of(new dev.talma.cluster.Address("none", 0), 1, Set.of(), Map.of());

  private void changeRole(String type, String role) {
    Group group = types.getOrDefault(type, Group.of(role));
    if (moves.containsKey(group)) {
      return; // one move after the other
    }
    if (group.isOwn() || group.role().equals(role)) {
      types.put(type, Group.of(group.role()));
      return;
    }
    Owners before = new Owners(now);
    Owners after = new Owners(with(members));
    Map<Integer, Move> next = new HashMap<>();
    for (int shard = 0; shard < now.shards(); shard++) {
      Optional<NodeId> owner = before.owner(group, shard).filter(this::isMember);
      Optional<NodeId> target = after.byRing(role, shard);
      if (owner.isPresent() && target.isPresent() && !owner.equals(target)) {
        next.put(shard, new Move(target.get(), owner, number));
      }
    }
    Group own = new Group(role, type);
    types.put(type, next.isEmpty() ? Group.of(role) : own);
    if (!next.isEmpty()) {
      moves.put(own, Map.copyOf(next));
    }
  }

  // --- leases

  private void grantLeases(LeaseQueue queue) {
    now.leases()
        .forEach(
            (name, grant) -> {
              Report holder = reports.get(grant.holder());
              boolean isWanted =
                  holder == null || Long.valueOf(grant.ticket()).equals(holder.leases().get(name));
              if (isWanted && isMember(grant.holder())) {
                leases.put(name, grant);
              }
            });
    queue
        .all()
        .forEach(
            (name, nodes) -> {
              if (!leases.containsKey(name)) {
                nodes.entrySet().stream()
                    .filter(each -> isMember(each.getKey()) && reports.containsKey(each.getKey()))
                    .findFirst()
                    .ifPresent(
                        each ->
                            leases.put(
                                name, new Grant(each.getKey(), each.getValue(), ++lastToken)));
              }
            });
  }
}
