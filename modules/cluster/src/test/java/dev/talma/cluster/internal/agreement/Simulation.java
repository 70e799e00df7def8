package dev.talma.cluster.internal.agreement;

import static dev.talma.cluster.internal.agreement.Invariants.require;

import dev.talma.cluster.NodeId;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/// Runs the [Agreement]s of a whole cluster in one thread, with simulated time and a simulated
/// network. Messages get lost, arrive late, and overtake each other. Links break in one or both
/// directions. Nodes crash, pause, leave, come back under old and new names, and suspect living
/// nodes. The database stops. All of this depends only on the seed.
final class Simulation {
  enum Kind {
    SEEDS,
    DATABASE
  }

  final World world;
  final AgreementSettings agreementSettings;
  final Ledger ledger = new Ledger();
  final Invariants invariants;
  final SimulatedStore store;
  final @Nullable SimulatedDatabase database;

  /// The nodes at the first places are the seeds.
  final int seeds;

  boolean usesLock = true;

  private final Set<ClusterIdentity> founded = new HashSet<>();
  private int runs;

  Simulation(Kind kind, long seed, int count) {
    this(kind, seed, count, 0);
  }

  /// @param seedNodes how many nodes are seeds; 0 for a random number
  Simulation(Kind kind, long seed, int count, int seedNodes) {
    world = new World(seed);
    Random random = world.random;
    agreementSettings =
        new AgreementSettings(
            Duration.ofSeconds(3), Duration.ofSeconds(1), 8, kind == Kind.DATABASE || seed % 3 > 0);
    invariants = new Invariants(world, ledger);
    store = new SimulatedStore(world::at, random);
    database =
        kind == Kind.DATABASE ? new SimulatedDatabase(world, agreementSettings.shards()) : null;
    seeds =
        seedNodes > 0
            ? seedNodes
            : Math.min(count, List.of(1, 2, 3, 3, 3, 5).get(random.nextInt(6)));
    for (int i = 0; i < count; i++) {
      int place = i;
      world.at(random.nextInt(2000), () -> start(place));
    }
  }

  void start(int place) {
    SimulatedNode former = world.nodes.get(place);
    runs++;
    String name =
        former == null || world.random.nextInt(3) == 0
            ? "n" + place + "-" + runs
            : former.id.name();
    var node = new SimulatedNode(this, new NodeId(name, "" + runs), place, former != null);
    world.log(node.id + " starts");
    world.nodes.put(place, node);
    node.tick();
  }

  void founding(AgreementMessage.Found found) {
    if (founded.add(found.identity())) {
      world.log(
          found.identity().founder()
              + " founds with "
              + found.voters().stream().map(FoundingStatus.Voter::id).toList());
      invariants.founding(found, seeds);
    }
  }

  /// Runs the cluster with faults, then without faults, and checks that all nodes agree at the end.
  void run(int faults) {
    try {
      world.advance(5000);
      for (int i = 0; i < faults; i++) {
        fault();
        world.advance(world.random.nextInt(6000));
      }
      heal();
      checkEnd();
    } catch (RuntimeException | AssertionError e) {
      throw new AssertionError(e + " (" + seeds + " seeds)" + world.trace() + actors(), e);
    }
  }

  private String actors() {
    return world.nodes.values().stream()
        .map(n -> n.actors.toString())
        .collect(Collectors.joining());
  }

  private void heal() {
    world.log("no more faults");
    world.broken.clear();
    world.loss = 0;
    world.delay = 2;
    for (int second = 0; second < 22; second++) { // a paused node may still have to leave
      List.copyOf(world.nodes.values()).stream()
          .filter(n -> n.hasEnded)
          .forEach(n -> start(n.place));
      world.advance(1000);
    }
    advanceUntil(this::allAgree, 60);
    ledger.quiet = true;
    // a call of the store takes up to 10 s, and many requests can wait for one actor
    advanceUntil(
        () ->
            allAgree()
                && ledger.isEmpty()
                && world.running().stream().allMatch(n -> n.actors.open() == 0),
        200);
  }

  void advanceUntil(BooleanSupplier condition, int seconds) {
    for (int i = 0; i < 10 * seconds && !condition.getAsBoolean(); i++) {
      world.advance(100);
    }
  }

  private void checkEnd() {
    require(allAgree(), () -> "The nodes do not agree");
    ledger.check();
    for (SimulatedNode node : world.running()) {
      require(node.actors.open() == 0, () -> node.id + " has requests without a reply");
    }
    int locks = invariants.locks();
    advanceUntil(() -> invariants.locks() > locks, 90);
    require(invariants.locks() > locks, () -> "No node gets the lock any more");
  }

  boolean allAgree() {
    View first = world.nodes.isEmpty() ? null : world.nodes.values().iterator().next().view;
    return first != null
        && first.members().size() == world.nodes.size()
        && first.members().stream().allMatch(member -> member.suspected() == 0)
        && first.moves().findAny().isEmpty()
        && world.nodes.values().stream().allMatch(node -> node.isValid() && first.equals(node.view))
        && areVotersRight(first.voters());
  }

  private boolean areVotersRight(List<NodeId> voters) {
    if (database != null) {
      return voters.isEmpty();
    }
    List<NodeId> ofSeeds =
        world.nodes.values().stream().filter(n -> n.place < seeds).map(n -> n.id).toList();
    int count = world.nodes.size();
    return seeds >= 3
        ? Set.copyOf(voters).equals(Set.copyOf(ofSeeds))
        : voters.size() == Math.min(5, count - 1 + count % 2);
  }

  private void fault() {
    Random random = world.random;
    List<SimulatedNode> all = List.copyOf(world.nodes.values());
    SimulatedNode node = all.get(random.nextInt(all.size()));
    SimulatedNode other = all.get(random.nextInt(all.size()));
    int millis = random.nextInt(8000);
    switch (random.nextInt(13)) {
      case 0, 1 -> {
        world.log(node.id + " crashes");
        node.crash();
      }
      case 2, 3, 4 ->
          all.stream()
              .filter(each -> each.hasEnded && random.nextBoolean())
              .forEach(each -> start(each.place));
      case 5 -> {
        world.log(node.id + " pauses for " + millis + " ms");
        node.pause(millis);
      }
      case 6 -> {
        world.loss = random.nextInt(30);
        world.delay = 1 + random.nextInt(300);
        world.log("loss " + world.loss + " %, delay up to " + world.delay + " ms");
      }
      case 7 -> {
        int to = database != null && random.nextBoolean() ? World.DATABASE : other.place;
        world.log("the link from " + node.id + " to the place " + to + " breaks");
        world.broken.add(List.of(node.place, to));
      }
      case 8 ->
          cut(all.stream().filter(_ -> random.nextBoolean()).map(each -> each.place).toList());
      case 9 -> {
        world.log(node.id + " leaves");
        node.leave();
      }
      case 10 -> {
        world.log(node.id + " suspects " + other.id + " for " + millis + " ms");
        node.slander(other.id, millis);
      }
      case 11 -> {
        if (database != null) {
          world.log("the database stops for " + millis + " ms");
          database.stopFor(millis);
        }
      }
      default -> {
        world.log("all links work");
        world.broken.clear();
      }
    }
  }

  void cut(List<Integer> side) {
    world.log("the network is cut around the places " + side);
    for (int one : world.nodes.keySet()) {
      for (int other : world.nodes.keySet()) {
        if (side.contains(one) != side.contains(other)) {
          world.broken.add(List.of(one, other));
        }
      }
    }
  }

  /// {@return how many milliseconds the nodes need to become the members of one cluster}
  ///
  /// @param delay the greatest delay of a message, in milliseconds
  long formation(int delay) {
    world.delay = delay;
    world.advance(2000);
    advanceUntil(
        () ->
            world.running().stream()
                .allMatch(n ->
                    n.isValid() && n.view != null && n.view.members().size() == world.nodes.size()),
        120);
    return world.now / World.MILLI;
  }

  /// {@return whether all nodes of an idle cluster keep their leases while messages are slow}
  ///
  /// @param delay the greatest delay of a message, in milliseconds
  boolean keepsLeases(int delay) {
    settle();
    world.delay = delay;
    BooleanSupplier isLost = () -> !world.running().stream().allMatch(SimulatedNode::isValid);
    advanceUntil(isLost, 20);
    return !isLost.getAsBoolean();
  }

  void settle() {
    ledger.quiet = true;
    usesLock = false;
    world.advance(20_000);
    require(allAgree(), () -> "The nodes do not agree" + world.trace());
  }

  /// {@return the most messages and calls that a node without a vote makes in ten idle seconds}
  long idleMessages() {
    settle();
    world.running().forEach(node -> node.messages = 0);
    world.advance(10_000);
    return world.running().stream()
        .filter(node -> node.view != null && !node.view.voters().contains(node.id))
        .mapToLong(node -> node.messages)
        .max()
        .orElseThrow();
  }
}
