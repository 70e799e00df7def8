package dev.talma.cluster.chaos;

import static java.util.stream.Collectors.joining;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.cluster.Tls;
import dev.talma.postgres.FreePort;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/// The cluster of one chaos test: its nodes, the clients that send messages to them, and the checks
/// at the end. Each node has a fixed port, which it uses again after a restart. By default all
/// nodes are seeds.
final class Arena implements AutoCloseable {
  private static final int CLIENTS = 2;
  private static final int PACE_MILLIS = 2;
  private static final Duration FORMATION = Duration.ofSeconds(60);

  private final String scenario;
  private final long seed;
  private final Optional<Wires> wires;
  private final Duration askTimeout;
  private final List<String> settings = new ArrayList<>();
  private final Map<String, List<String>> special = new HashMap<>();
  private final Map<String, Integer> ports = new LinkedHashMap<>();
  private final Map<String, NodeProcess> nodes = new LinkedHashMap<>();
  private final List<NodeProcess> all = new ArrayList<>();
  private final List<NodeProcess> leaving = new ArrayList<>();
  private final Ledger clients = new Ledger();

  /// The clients that were still running when their node left.
  private final Set<String> leavers = new HashSet<>();

  private Set<String> seeds = Set.of();
  private int names;
  private int burst = 8;
  private int loads;

  Arena(
      String scenario,
      Round round,
      Optional<Wires> wires,
      Duration askTimeout,
      int minMembers,
      String... nodeNames) {
    this.scenario = scenario;
    this.seed = round.seed();
    this.wires = wires;
    this.askTimeout = askTimeout;
    this.names = round.setup().actors;
    for (String name : nodeNames) {
      ports.put(name, wires.isPresent() ? Wires.PORT : freePort());
      wires.ifPresent(there -> there.add(name));
    }
    settings.add("minMembers=" + minMembers);
    Optional<Tls> tls =
        round.setup().hasTls ? Optional.of(TestCertificates.of(nodeHosts())) : Optional.empty();
    tls.ifPresent(
        pem -> settings.add("tls=" + pem.certificate() + "," + pem.key() + "," + pem.authority()));
    say(round.setup() + ", seed " + seed);
  }

  private List<String> nodeHosts() {
    return ports.keySet().stream().map(this::host).distinct().toList();
  }

  /// Adds settings for one node.
  Arena special(String name, String... own) {
    special.put(name, List.of(own));
    return this;
  }

  /// Runs the actors only on nodes with the role "worker".
  Arena workers() {
    settings.add("type=worker");
    return this;
  }

  /// Uses only the given nodes as seeds.
  Arena seeds(String... names) {
    seeds = Set.of(names);
    return this;
  }

  /// Sets the number of named actors.
  Arena names(int number) {
    names = number;
    return this;
  }

  /// Sets how many messages a client sends at most before each ask.
  Arena burst(int messages) {
    burst = messages;
    return this;
  }

  /// Sets the maximum number of frames that wait until they are sent to another node.
  Arena outbound(int frames) {
    settings.add("outbound=" + frames);
    return this;
  }

  void say(String what) {
    System.out.println("chaos: " + scenario + ": " + what);
  }

  private int freePort() {
    try {
      return FreePort.find();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private String host(String name) {
    return wires.isPresent() ? name : "127.0.0.1";
  }

  // --- nodes

  /// Starts nodes, waits until they are one cluster, and starts clients on them. Returns when the
  /// clients have made progress.
  ///
  /// @param answers the number of replies that the clients of each node must get before this method
  ///   returns
  void begin(int answers, String... names) {
    start(names);
    awaitOneMembership();
    load();
    awaitProgress(answers, names);
  }

  /// Starts nodes at the same time, and waits until they run.
  void start(String... names) {
    for (String name : names) {
      List<String> arguments = new ArrayList<>(settings);
      arguments.addAll(special.getOrDefault(name, List.of()));
      arguments.addAll(
          List.of(
              "name=" + name,
              "host=" + host(name),
              "port=" + ports.get(name),
              "seeds="
                  + ports.keySet().stream()
                      .filter(each -> seeds.isEmpty() || seeds.contains(each))
                      .map(each -> host(each) + ":" + ports.get(each))
                      .collect(joining(","))));
      NodeProcess node =
          NodeProcess.start(
              name,
              wires.map(there -> there.option(name)).stream().toList(),
              scenario.replace(' ', '-') + "-" + seed + "-" + name + ".log",
              arguments);
      nodes.put(name, node);
      all.add(node);
    }
    for (String name : names) {
      nodes.get(name).awaitStart();
    }
  }

  NodeProcess node(String name) {
    return nodes.get(name);
  }

  /// Stops the clients of a node, and makes the node leave.
  void leave(String name) {
    NodeProcess node = node(name);
    node.tell("stop");
    node.leave();
    nodes.remove(name);
    clients.add(left(node));
  }

  /// Makes nodes leave at the same time, while their own clients still send. Requests of the
  /// clients on these nodes may fail, because the nodes close.
  void leaveAtWork(String... names) {
    beginToLeave(names);
    awaitLeft();
  }

  /// Does the same as [#leaveAtWork], but does not wait until the nodes have left.
  void beginToLeave(String... names) {
    for (String name : names) {
      NodeProcess node = Objects.requireNonNull(nodes.remove(name));
      node.leave();
      leaving.add(node);
    }
  }

  void awaitLeft() {
    for (NodeProcess node : leaving) {
      Ledger last = left(node);
      last.accounts().forEach(account -> leavers.add(account.client()));
      clients.add(last);
    }
    leaving.clear();
  }

  private Ledger left(NodeProcess node) {
    Ledger last = Ledger.of(node.awaitLeft());
    say(node.name() + " has left");
    return last;
  }

  /// Kills a node. The records of the clients on this node are lost.
  void kill(String name) {
    node(name).kill();
    nodes.remove(name);
  }

  /// Waits until all running nodes agree on the members of the cluster: all running nodes, and no
  /// other nodes.
  void awaitOneMembership() {
    awaitOneMembership(nodes.keySet());
  }

  void awaitOneMembership(Collection<String> of) {
    Map<String, List<String>> seen = new TreeMap<>();
    Await.until(
        of + " have the same view, without other members",
        FORMATION,
        () -> {
          for (String name : of) {
            seen.put(name, node(name).tell("members"));
          }
          Set<List<String>> different = new HashSet<>(seen.values());
          return different.size() == 1
              && seen.values().iterator().next().size() == of.size()
              && seen.values().iterator().next().stream().allMatch(m -> m.endsWith(" UP"))
              && of.stream().allMatch(name -> isSettled(name, of.size()));
        });
  }

  private boolean isSettled(String name, int members) {
    return node(name).tell("settled " + members).equals(List.of("true"));
  }

  /// Waits until a node sees the given number of members with the status `UP`.
  void awaitUp(String name, int members) {
    Await.until(
        name + " sees " + members + " members up",
        FORMATION,
        () ->
            node(name).tell("members").stream().filter(m -> m.endsWith(" UP")).count() == members);
  }

  void awaitNothingRuns(String name) {
    Await.until("nothing runs on " + name, FORMATION, () -> node(name).tell("running").isEmpty());
  }

  /// If `available` is true, waits until an ask from the node gets a reply. Otherwise, waits until
  /// an ask from the node fails because no node may own the actor.
  void awaitAvailable(boolean available, String name) {
    Await.until(
        (available ? "an actor answers " : "no node owns an actor for ") + name,
        FORMATION,
        () -> {
          String answer = node(name).tell("try n0").getFirst();
          return available
              ? ports.containsKey(answer)
              : answer.equals("ClusterUnavailableException");
        });
  }

  /// {@return the number of named actors}
  int names() {
    return names;
  }

  /// {@return the number of states that the running nodes have dropped, because an actor had run
  /// twice}
  long conflicts() {
    return nodes.values().stream()
        .mapToLong(node -> Long.parseLong(node.tell("conflicts").getFirst()))
        .sum();
  }

  /// {@return the owner node of each named actor, according to one node}
  Map<String, String> owners(String name) {
    return owners(name, names);
  }

  Map<String, String> owners(String name, int count) {
    return node(name).tell("owners " + count).stream()
        .map(line -> line.split(" ", -1))
        .collect(toMap(words -> words[0], words -> words[1]));
  }

  // --- load

  /// Starts clients on nodes when these are ready, as a load balancer does.
  void loadWhenReady(String... on) {
    for (String name : on) {
      Await.until(name + " is ready", FORMATION, () -> node(name).tell("ready").contains("true"));
    }
    load(List.of(on));
  }

  /// Starts clients on nodes.
  void load(Collection<String> on) {
    for (String name : on) {
      node(name)
          .tell(
              "load %d %d %d %d %d %d"
                  .formatted(
                      CLIENTS,
                      names,
                      seed * 1000 + 10L * loads++,
                      askTimeout.toMillis(),
                      PACE_MILLIS,
                      burst));
    }
  }

  void load() {
    load(nodes.keySet());
  }

  /// Waits until the clients of each node have got the given number of further replies.
  void awaitProgress(long answers, String... names) {
    Map<String, Long> before = new HashMap<>();
    for (String name : names) {
      before.put(name, acknowledged(name));
    }
    for (String name : names) {
      Await.until(
          answers + " answers to clients on " + name,
          Duration.ofSeconds(30),
          () -> acknowledged(name) - before.get(name) >= answers);
    }
  }

  private long acknowledged(String name) {
    return Long.parseLong(node(name).tell("progress").getFirst());
  }

  private void stopLoad(String name) {
    clients.add(node(name).tell("stop"));
  }

  // --- the end

  /// Stops the clients, and compares their records with the records of the actors.
  ///
  /// @param lossless whether no message and no state may be lost
  /// @return the records of the clients
  Ledger check(boolean lossless) {
    nodes.keySet().forEach(this::stopLoad);
    awaitOneMembership();
    Map<String, Ledger> seen = new TreeMap<>();
    for (String name : nodes.keySet()) {
      seen.put(name, Ledger.of(node(name).tell("books " + names)));
    }
    say(clients.sums());
    Ledger actors = seen.values().iterator().next();
    for (Map.Entry<String, Ledger> each : seen.entrySet()) {
      assertEquals(actors.lives, each.getValue().lives, "the actors that answer " + each.getKey());
      assertEquals(actors.nodes, owners(each.getKey()), "the owners as seen by " + each.getKey());
    }
    List<String> faults = new ArrayList<>();
    Map<String, String> running = new TreeMap<>();
    for (String name : nodes.keySet()) {
      for (String actor : node(name).tell("running")) {
        String other = running.put(actor, name);
        if (other != null) {
          faults.add(actor + " runs on " + other + " and on " + name);
        }
      }
    }
    faults.addAll(
        lossless ? Audit.lossless(clients, leavers, actors) : Audit.lossy(clients, actors));
    say(
        actors.faults.stream().filter(Audit::isOfOrder).count()
            + " messages were handled after later messages of the same sender");
    assertEquals(actors.nodes, running, "the nodes on which the actors run");
    if (!faults.isEmpty()) {
      nodes.values().forEach(node -> say(node.name() + " " + node.tell("counters")));
    }
    assertEquals(List.of(), faults);
    return clients;
  }

  /// Measures the time from `sinceMillis` to the first reply of each selected actor. Prints the
  /// shortest, the middle and the longest of these times.
  void sayFirstAnswers(
      String what, long sinceMillis, Predicate<String> names, Predicate<Ledger.Move> fits) {
    Map<String, Long> first = new TreeMap<>();
    clients.moves.stream()
        .filter(move -> move.millis() >= sinceMillis && names.test(move.name()) && fits.test(move))
        .forEach(move -> first.merge(move.name(), move.millis() - sinceMillis, Math::min));
    List<Long> sorted = first.values().stream().sorted().toList();
    say(
        sorted.isEmpty()
            ? what + ": no answers"
            : "%s: %d names, first after %d ms, half after %d ms, last after %d ms"
                .formatted(
                    what,
                    sorted.size(),
                    sorted.getFirst(),
                    sorted.get(sorted.size() / 2),
                    sorted.getLast()));
  }

  @Override
  public void close() {
    for (NodeProcess node : all) {
      try {
        node.kill();
      } catch (AssertionError e) {
        say(String.valueOf(e.getMessage()));
      }
    }
  }
}
