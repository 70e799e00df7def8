package dev.talma.cluster.internal.agreement;

import static org.junit.jupiter.api.Assertions.fail;

import dev.talma.cluster.Address;
import dev.talma.cluster.NodeId;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/// Runs the [Agreement]s of a whole cluster in one thread, with simulated time and a simulated
/// network. Messages get lost, arrive late, and overtake each other. Links break in one or both
/// directions. Nodes crash, restart, pause and leave, and their clocks run at different speeds. All
/// of this depends only on the seed.
final class Simulation {
  private static final long MILLI = 1_000_000;

  /// Whether the trace of a failed run contains all messages.
  private static final boolean TRACED = Boolean.getBoolean("talma.trace");

  private static final Duration LEASE = Duration.ofSeconds(3);
  private static final Voting VOTING =
      new Voting(LEASE, Duration.ofSeconds(1), 8, Optional.empty(), false);

  private final Random random;
  private final StringBuilder trace = new StringBuilder();
  private final PriorityQueue<Event> events =
      new PriorityQueue<>(
          (a, b) -> a.at != b.at ? Long.compare(a.at, b.at) : Long.compare(a.order, b.order));
  private final Map<String, Node> nodes = new TreeMap<>();
  private final Map<String, Integer> runs = new HashMap<>();
  private final Set<List<String>> broken = new HashSet<>();
  private final Map<Message.Known, View> decided = new HashMap<>();
  private final Map<List<NodeId>, Queue<SimulatedActors.Frame>> links = new HashMap<>();
  private final Ledger ledger = new Ledger();
  private final SimulatedStore store;
  private final int founders;
  private int loss;
  private int delay = 2;
  private long now;
  private long orders;

  private record Event(long at, long order, Runnable action) {}

  Simulation(long seed, int count) {
    random = new Random(seed);
    store = new SimulatedStore(this::at, random);
    founders = 1 + random.nextInt(Math.min(3, count));
    for (int i = 0; i < count; i++) {
      String name = "n" + i;
      at(random.nextInt(2000), () -> start(name));
    }
  }

  /// One run of a node.
  private final class Node implements Agreement.Port, SimulatedActors.Host {
    final NodeId id;
    final double speed = 1 + (random.nextInt(41) - 20) / 1000.0;
    final long offset = random.nextInt(1_000_000) * MILLI;
    final Agreement agreement;
    final Set<NodeId> peers = new HashSet<>();
    final SimulatedActors actors;
    boolean crashed;
    long pausedUntil;
    long lease;
    @Nullable View view;

    Node(NodeId id) {
      this.id = id;
      this.lease = clock();
      Report report = Report.of(new Address(id.name(), 1), 1, Set.of(), Map.of("t", ""));
      agreement = new Agreement(id, report, VOTING, random, this, clock());
      actors = new SimulatedActors(id, this);
    }

    @Override
    public boolean isValid() {
      return mayRun();
    }

    @Override
    public void send(NodeId to, SimulatedActors.Frame frame) {
      links.computeIfAbsent(List.of(id, to), _ -> new ArrayDeque<>()).add(frame);
      at(1 + random.nextInt(delay), () -> pump(id, to));
    }

    @Override
    public void report(Set<Arrived> arrived) {
      agreement.say(report -> report.with(arrived), clock());
    }

    @Override
    public void later(int millis, Runnable action) {
      at(millis, () -> runLater(action));
    }

    private void runLater(Runnable action) {
      if (pausedUntil > now) {
        events.add(new Event(pausedUntil, orders++, () -> runLater(action)));
      } else if (!crashed) {
        action.run();
      }
    }

    @Override
    public Random random() {
      return random;
    }

    @Override
    public Ledger ledger() {
      return ledger;
    }

    @Override
    public SimulatedStore store() {
      return store;
    }

    long clock() {
      return offset + (long) (now * speed);
    }

    boolean mayRun() {
      return !crashed && view != null && view.contains(id) && lease - clock() > 0;
    }

    @Override
    public void send(NodeId to, Message message) {
      deliver(this, to, message);
    }

    @Override
    public void follow(View next) {
      log(id + " follows " + brief(next));
      if (next.number() == 1 && !decided.containsKey(Message.Known.of(next))) {
        ledger.foundAgain(isBesideAnother(next));
      }
      forgetLinks(next);
      view = next;
      actors.follow(next);
      View other = decided.putIfAbsent(Message.Known.of(next), next);
      if (other != null && !other.equals(next)) {
        fail("Two views have one number: " + other + " and " + next + trace);
      }
      for (Node node : nodes.values()) {
        if (node != this && node.mayRun() && isRemoved(node, next)) {
          fail(next + " does not contain " + node.id + ", but its lease is valid" + trace);
        }
        if (other == null && isRemoved(node, next)) {
          node.actors.crash();
        }
      }
    }

    /// Drops the frames that wait for nodes that are no longer members. If this node itself was
    /// removed, drops all its waiting frames.
    private void forgetLinks(View next) {
      View known = view;
      if (known == null) {
        return;
      }
      links.forEach(
          (ends, frames) -> {
            if (ends.get(0).equals(id)
                && !(next.keeps(known, id) && next.keeps(known, ends.get(1)))) {
              frames.forEach(actors::lost);
              frames.clear();
            }
          });
    }

    @Override
    public void renewed(long until) {
      lease = until;
      if (mayRun() && decided.values().stream().anyMatch(next -> isRemoved(this, next))) {
        fail(id + " has a valid lease, but does not know that it was removed" + trace);
      }
    }

    @Override
    public long wallClock() {
      return now / MILLI;
    }
  }

  private static boolean isRemoved(Node node, View next) {
    View known = node.view;
    return known != null
        && known.origin().equals(next.origin())
        && next.number() > known.number()
        && known.contains(node.id)
        && !next.keeps(known, node.id);
  }

  /// Returns whether a node that is not in the new cluster still belongs to another cluster.
  private boolean isBesideAnother(View founded) {
    return nodes.values().stream()
        .anyMatch(
            node ->
                !node.crashed
                    && node.view != null
                    && node.view.contains(node.id)
                    && !node.view.origin().equals(founded.origin())
                    && !founded.contains(node.id));
  }

  private static String brief(View view) {
    return view.origin().founder()
        + "/"
        + view.number()
        + " "
        + view.members().stream().map(each -> each.id() + (each.leaving() ? "-" : "")).toList()
        + " voters "
        + view.voters();
  }

  private void log(String what) {
    trace.append('\n').append(now / MILLI).append(" ms: ").append(what);
  }

  private void at(long millis, Runnable action) {
    events.add(new Event(now + millis * MILLI, orders++, action));
  }

  private void start(String name) {
    NodeId id = new NodeId(name, String.valueOf(runs.merge(name, 1, Integer::sum)));
    log(id + " starts");
    Node node = new Node(id);
    nodes.put(name, node);
    tick(node);
  }

  private void tick(Node node) {
    if (node.crashed) {
      return;
    }
    if (node.pausedUntil > now) {
      events.add(new Event(node.pausedUntil, orders++, () -> tick(node)));
      return;
    }
    connect(node);
    node.agreement.tick(node.clock());
    node.actors.tick();
    at(80 + random.nextInt(40), () -> tick(node));
  }

  /// Opens and closes the connections of a node.
  private void connect(Node node) {
    Set<NodeId> reached = new HashSet<>();
    for (Node other : nodes.values()) {
      if (other != node && !other.crashed && isOpen(node, other) && isOpen(other, node)) {
        reached.add(other.id);
      }
    }
    Set<NodeId> gone = new HashSet<>(node.peers);
    gone.removeAll(reached);
    gone.forEach(node.agreement::disconnected);
    Set<NodeId> fresh = new HashSet<>(reached);
    fresh.removeAll(node.peers);
    node.peers.clear();
    node.peers.addAll(reached);
    Set<NodeId> able = new HashSet<>();
    reached.stream().filter(id -> isFounder(id.name())).forEach(able::add);
    node.agreement.found(new Founders(founders, isFounder(node.id.name()), able));
    fresh.forEach(peer -> node.agreement.connected(peer, node.clock()));
  }

  private boolean isFounder(String name) {
    return Integer.parseInt(name.substring(1)) < founders;
  }

  private boolean isOpen(Node from, Node to) {
    return !broken.contains(List.of(from.id.name(), to.id.name()));
  }

  private void deliver(Node from, NodeId to, Message message) {
    Node target = nodes.get(to.name());
    if (target == null || !target.id.equals(to) || random.nextInt(100) < loss) {
      return;
    }
    at(1 + random.nextInt(delay), () -> arrive(from, target, message));
  }

  private void arrive(Node from, Node target, Message message) {
    if (target.crashed || !isOpen(from, target)) {
      return;
    }
    if (target.pausedUntil > now) {
      events.add(new Event(target.pausedUntil, orders++, () -> arrive(from, target, message)));
      return;
    }
    if (TRACED) {
      log(from.id + " -> " + target.id + " " + message);
    }
    target.agreement.received(from.id, message, target.clock());
  }

  /// Delivers the first frame of a link, if the link works and the target follows the view of the
  /// sender.
  private void pump(NodeId from, NodeId to) {
    Queue<SimulatedActors.Frame> frames = links.getOrDefault(List.of(from, to), new ArrayDeque<>());
    SimulatedActors.Frame next = frames.peek();
    Node target = nodes.get(to.name());
    Node source = nodes.get(from.name());
    if (next == null || target == null || !target.id.equals(to) || target.crashed) {
      return;
    }
    boolean works = source != null && source.id.equals(from) && !source.crashed;
    if (!works) {
      return;
    }
    if (!isOpen(source, target) || target.pausedUntil > now || !target.actors.canTake(next)) {
      at(50, () -> pump(from, to));
      return;
    }
    frames.poll();
    if (TRACED) {
      log(from + " => " + to + " " + next);
    }
    target.actors.received(from, next);
  }

  // --- faults

  /// Runs the cluster with faults, then without faults, and checks that all nodes agree at the end.
  void run(int faults) {
    advance(5000);
    for (int i = 0; i < faults; i++) {
      fault();
      advance(random.nextInt(6000));
    }
    log("no more faults");
    broken.clear();
    loss = 0;
    delay = 2;
    for (String name : List.copyOf(nodes.keySet())) {
      if (nodes.get(name).crashed) {
        start(name);
      }
    }
    advance(50_000);
    ledger.quiet = true;
    advance(20_000);
    // a call of the store takes up to 10 s, and many requests can wait for one actor
    for (int i = 0;
        i < 20 && nodes.values().stream().anyMatch(each -> each.actors.open() > 0);
        i++) {
      advance(10_000);
    }
    try {
      ledger.check();
    } catch (IllegalStateException e) {
      nodes.values().forEach(node -> trace.append(node.actors));
      throw new AssertionError(e.getMessage() + trace, e);
    }
    for (Node node : nodes.values()) {
      View view = node.view;
      if (!node.mayRun()
          || view == null
          || view.members().size() != nodes.size()
          || !view.moves().isEmpty()
          || !view.equals(nodes.values().iterator().next().view)) {
        fail("The nodes do not agree: " + node.id + " follows " + view + trace);
      }
      if (node.actors.open() > 0) {
        fail(node.id + " has no reply to " + node.actors.open() + " requests" + trace);
      }
    }
  }

  private void fault() {
    List<Node> all = new ArrayList<>(nodes.values());
    Node node = all.get(random.nextInt(all.size()));
    switch (random.nextInt(9)) {
      case 0, 1 -> {
        log(node.id + " crashes");
        node.crashed = true;
        node.actors.crash();
        links.forEach(
            (ends, frames) -> {
              if (ends.get(0).equals(node.id)) {
                frames.forEach(node.actors::lost);
                frames.clear();
              }
            });
      }
      case 2, 3 -> {
        if (node.crashed) {
          start(node.id.name());
        }
      }
      case 4 -> {
        long millis = random.nextInt(8000);
        log(node.id + " pauses for " + millis + " ms");
        node.pausedUntil = now + millis * MILLI;
      }
      case 5 -> {
        loss = random.nextInt(30);
        delay = 1 + random.nextInt(300);
        log("loss " + loss + " %, delay up to " + delay + " ms");
      }
      case 6 -> {
        Node other = all.get(random.nextInt(all.size()));
        log("the link from " + node.id + " to " + other.id + " breaks");
        broken.add(List.of(node.id.name(), other.id.name()));
      }
      case 7 -> {
        Set<String> side = new HashSet<>();
        all.stream().filter(_ -> random.nextBoolean()).forEach(each -> side.add(each.id.name()));
        log("the network is cut around " + side);
        for (Node one : all) {
          for (Node other : all) {
            if (side.contains(one.id.name()) != side.contains(other.id.name())) {
              broken.add(List.of(one.id.name(), other.id.name()));
            }
          }
        }
      }
      default -> {
        log("all links work");
        broken.clear();
      }
    }
  }

  /// {@return how many milliseconds the nodes need to become the members of one cluster}
  ///
  /// @param delay the greatest delay of a message, in milliseconds
  long formation(int delay) {
    this.delay = delay;
    while (!nodes.values().stream()
            .allMatch(
                node ->
                    node.mayRun()
                        && node.view != null
                        && node.view.members().size() == nodes.size())
        || nodes.isEmpty()) {
      advance(100);
    }
    return now / MILLI;
  }

  private void advance(long millis) {
    long end = now + millis * MILLI;
    while (!events.isEmpty() && events.peek().at <= end) {
      Event next = events.poll();
      now = next.at;
      try {
        next.action.run();
      } catch (IllegalStateException e) {
        throw new AssertionError(e.getMessage() + trace, e);
      }
    }
    now = end;
  }

  /// {@return how many changes the store has refused, because they came from a former owner}
  int refusedChanges() {
    return store.refused();
  }

  Optional<View> view(String name) {
    return Optional.ofNullable(nodes.get(name)).map(node -> node.view);
  }
}
