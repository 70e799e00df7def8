package dev.talma.observer;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterCounters;
import dev.talma.cluster.ClusterView;
import dev.talma.cluster.Member;
import dev.talma.cluster.NodeId;
import dev.talma.observation.Problem;
import dev.talma.observer.Reply.Lease;
import dev.talma.observer.Reply.Move;
import dev.talma.observer.Reply.Neighbour;
import dev.talma.observer.Reply.Neighbours;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/// The nodes of a cluster.
///
/// Each node has an agent, which is a named actor. The cluster decides on which node a named actor
/// lives, and this depends on the name of the actor. So this class tries names until it finds one
/// that belongs to the wanted node.
final class ClusterNodes implements ObservedNodes {
  /// How many names this class tries for each node. A node with a very small share of the names may
  /// need many tries.
  private static final int TRIES = 20_000;

  private final Cluster cluster;
  private final ActorRef<Question> own;

  /// The last known name of the agent of each node.
  private final Map<NodeId, String> names = new ConcurrentHashMap<>();

  ClusterNodes(ActorSystem system, ActorRef<Question> own) {
    this.cluster = (Cluster) system;
    this.own = own;
  }

  static boolean isNode(ActorSystem system) {
    return system instanceof Cluster;
  }

  @Override
  public Reach reach() {
    if (lacksQuorum()) { // questions to other nodes would time out, and be dead letters
      Map<String, ActorRef<Question>> agents = Map.of(cluster.name(), own);
      return new Reach(agents, without(agents, noQuorum()));
    }
    Map<String, ActorRef<Question>> agents = agents();
    return new Reach(agents, cluster.isReady() ? without(agents, NO_OBSERVER) : Map.of());
  }

  private Map<String, ActorRef<Question>> agents() {
    Map<String, ActorRef<Question>> agents = new TreeMap<>();
    List<Member> members = cluster.members();
    names.keySet().retainAll(members.stream().map(Member::id).toList());
    for (Member member : members) {
      if (member.id().equals(cluster.id())) {
        agents.put(member.name(), own);
      } else {
        nameOn(member)
            .ifPresent(name -> agents.put(member.name(), cluster.actor(Agent.TYPE, name)));
      }
    }
    if (!cluster.isReady()) {
      agents.put(cluster.name(), own); // a client is no member, but knows why it reaches none
    }
    return agents;
  }

  /// {@return the given reason for each member that stays and has no agent}
  private Map<String, String> without(Map<String, ActorRef<Question>> agents, String reason) {
    Map<String, String> reasons = new HashMap<>();
    for (Member member : cluster.members()) {
      if (member.status() != Member.Status.LEAVING && !agents.containsKey(member.name())) {
        reasons.put(member.name(), reason);
      }
    }
    return reasons;
  }

  private String noQuorum() {
    return "Without a quorum, %s cannot ask other nodes. Their logs and health checks show their problems"
        .formatted(cluster.name());
  }

  private boolean lacksQuorum() {
    return !cluster.isReady()
        && cluster.problems().now().stream().anyMatch(it -> it.kind() == Problem.Kind.NO_QUORUM);
  }

  private Optional<String> nameOn(Member member) {
    String known = names.get(member.id());
    if (known != null && isOn(member, known)) {
      return Optional.of(known);
    }
    for (int i = 0; i < TRIES; i++) {
      String name = Agent.nameOn(member.name(), i);
      if (isOn(member, name)) {
        names.put(member.id(), name);
        return Optional.of(name);
      }
    }
    return Optional.empty(); // the member leaves, or lacks the type
  }

  private boolean isOn(Member member, String name) {
    return cluster
        .owner(Agent.TYPE, name)
        .filter(owner -> owner.id().equals(member.id()))
        .isPresent();
  }

  @Override
  public Optional<Neighbours> neighbours() {
    Map<NodeId, Double> shares = cluster.shares();
    Optional<ClusterView> view = cluster.view();
    List<NodeId> voters = view.map(ClusterView::voters).orElse(List.of());
    List<Neighbour> members = new ArrayList<>();
    for (Member each : cluster.members()) {
      members.add(
          new Neighbour(
              each.name(),
              each.address().toString(),
              each.status().name(),
              each.roles().stream().sorted().toList(),
              shares.getOrDefault(each.id(), 0.0),
              voters.contains(each.id())));
    }
    List<Lease> leases = new ArrayList<>();
    List<Move> moves = new ArrayList<>();
    view.ifPresent(present -> {
      new TreeMap<>(present.leases())
          .forEach(
              (name, holder) -> leases.add(new Lease(name, holder.node().name(), holder.token())));
      present
          .moves()
          .forEach(move -> moves.add(new Move(move.from().name(), move.to().name(), move.share())));
    });
    return Optional.of(
        new Neighbours(
            cluster.name(),
            cluster.isReady(),
            view.map(ClusterView::number).orElse(0L),
            members,
            leases,
            moves,
            traffic(cluster.clusterCounters())));
  }

  private static Map<String, Long> traffic(ClusterCounters counters) {
    Map<String, Long> traffic = new HashMap<>();
    traffic.put("sent", counters.sent());
    traffic.put("received", counters.received());
    traffic.put("lost", counters.lost());
    traffic.put("movedOut", counters.movedOut());
    traffic.put("movedIn", counters.movedIn());
    return traffic;
  }
}
