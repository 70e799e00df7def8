package dev.talma.cluster.internal.agreement;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/// Checks the views, leases and locks of a [Simulation]. Each check throws an
/// `IllegalStateException`.
final class Invariants {
  private final World world;
  private final Ledger ledger;
  private final Map<FoundingStatus.Known, View> decided = new HashMap<>();
  private final Map<ClusterIdentity, View> newest = new HashMap<>();
  private final Map<ClusterIdentity, Long> lastTokens = new HashMap<>();

  /// The grants that a cluster has made while another one still had nodes: the stated limit.
  private final Set<LeaseGrant> grantedApart = new HashSet<>();

  private final Set<LeaseGrant> granted = new HashSet<>();

  /// The clusters whose creation falls under the stated limit of seeds alone.
  private final Set<ClusterIdentity> excused = new HashSet<>();

  /// How often two clusters have run at once, within the stated limit.
  private int doubles;

  private int locks;

  Invariants(World world, Ledger ledger) {
    this.world = world;
    this.ledger = ledger;
  }

  /// Called when a node begins to create a cluster.
  ///
  /// The stated limit: one of the founders has been restarted, and so has forgotten the former
  /// cluster. Besides, either the former cluster has replaced the founders by other voters, or all
  /// seeds have been restarted.
  void founding(AgreementMessage.Found found, int seeds) {
    List<SimulatedNode> founders =
        found.voters().stream().flatMap(voter -> world.find(voter.id()).stream()).toList();
    boolean hasForgotten = founders.stream().anyMatch(node -> node.isRestart && node.view == null);
    boolean areAllSeedsNew =
        founders.stream().filter(node -> node.place < seeds && node.view == null).count() == seeds;
    boolean areReplaced =
        newest.values().stream()
            .anyMatch(view -> {
              long others =
                  view.voters().stream()
                      .flatMap(id -> world.find(id).stream())
                      .filter(node -> !founders.contains(node))
                      .count();
              return 2 * others >= view.voters().size();
            });
    if (hasForgotten && (areReplaced || areAllSeedsNew)) {
      excused.add(found.identity());
    }
  }

  /// Called when a node follows a view.
  void followed(View next) {
    View other = decided.putIfAbsent(FoundingStatus.Known.of(next), next);
    require(other == null || other.equals(next), () -> "Two views have one number: " + next);
    if (other != null) {
      return;
    }
    for (LeaseGrant grant : next.leases().values()) {
      if (granted.add(grant) && isAnotherClusterLeft(next)) {
        grantedApart.add(grant);
      }
    }
    newest.merge(next.identity(), next, (a, b) -> a.number() > b.number() ? a : b);
    for (SimulatedNode node : world.nodes.values()) {
      if (node.isRemovedBy(next)) {
        require(!node.isValid(), () -> next + " removes " + node.id + ", but its lease is valid");
        node.actors.crash();
      }
    }
  }

  /// Whether a node has not brought the tokens of its former cluster into a view yet.
  private boolean isAnotherClusterLeft(View view) {
    return doubles > 0
        && world.running().stream()
            .anyMatch(node ->
                node.view != null
                    && !node.identity().equals(view.identity())
                    && !view.contains(node.id));
  }

  /// Called when a node has renewed its lease.
  void renewed(SimulatedNode node) {
    if (!node.isValid()) {
      return;
    }
    require(
        !node.isRemovedBy(Objects.requireNonNull(newest.get(node.identity()))),
        () -> node.id + " has a valid lease, but does not know that it was removed");
    for (SimulatedNode other : world.nodes.values()) {
      if (other.isValid() && !other.identity().equals(node.identity())) {
        require(
            excused.contains(node.identity()) || excused.contains(other.identity()),
            () -> node.id + " and " + other.id + " have leases of two clusters");
        doubles++;
        ledger.twoClustersRun();
      }
    }
  }

  /// Called when a node takes the lock. If two clusters have run, each has its own lock until only
  /// one cluster is left.
  void locked(SimulatedNode node, LeaseGrant grant) {
    long token = grant.token();
    locks++;
    boolean areTwo = false;
    for (SimulatedNode other : world.running()) {
      boolean isApart =
          doubles > 0 && other.view != null && !other.identity().equals(node.identity());
      areTwo |= isApart;
      require(
          other == node || isApart || !other.holdsLock(),
          () -> node.id + " and " + other.id + " hold the lock");
    }
    long last =
        areTwo || grantedApart.contains(grant)
            ? lastTokens.getOrDefault(node.identity(), 0L)
            : lastTokens.values().stream().max(Long::compare).orElse(0L);
    require(token > last, () -> node.id + " has the token " + token + " after " + last);
    lastTokens.put(node.identity(), token);
  }

  boolean hasSeenTwoClusters() {
    return doubles > 0;
  }

  int locks() {
    return locks;
  }

  static void require(boolean holds, Supplier<String> otherwise) {
    if (!holds) {
      throw new IllegalStateException(otherwise.get());
    }
  }
}
