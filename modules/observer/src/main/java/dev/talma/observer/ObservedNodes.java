package dev.talma.observer;

import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.observer.Reply.Neighbours;
import java.util.Map;
import java.util.Optional;

/// The nodes that a page shows. The agents of the nodes answer the questions of the page.
interface ObservedNodes {
  /// Why a node does not know the questions of the page.
  String NO_OBSERVER =
      "This node does not have the module talma-observer, or has another version of it";

  /// Says which nodes can be asked. The keys are the names of the nodes.
  ///
  /// @param agents the agent of each node that can answer
  /// @param others for each other node, the reason why it cannot be asked
  record Reach(Map<String, ActorRef<Question>> agents, Map<String, String> others) {}

  /// {@return which nodes can be asked now}
  Reach reach();

  /// {@return the members of the cluster; empty if there is no cluster}
  Optional<Neighbours> neighbours();

  /// {@return the nodes of a system: all nodes of its cluster, or only the system itself}
  static ObservedNodes of(ActorSystem system) {
    ActorRef<Question> own = ownAgent(system);
    // the module of the cluster is optional, so only `ClusterNodes` may use its classes
    return isClusterPresent() && ClusterNodes.isNode(system)
        ? new ClusterNodes(system, own)
        : new ObservedNodes() {
          @Override
          public Reach reach() {
            return new Reach(Map.of(system.name(), own), Map.of());
          }

          @Override
          public Optional<Neighbours> neighbours() {
            return Optional.empty();
          }
        };
  }

  /// {@return the agent of the node to which the page belongs} The first question starts it. This
  /// is no named actor, because the page must also work while the node is cut off from its cluster.
  private static ActorRef<Question> ownAgent(ActorSystem system) {
    return system.via(
        "the agent of the page",
        () -> {
          Optional<ActorRef<?>> running = system.find("/" + Agent.OWN);
          return Optional.of(running.isPresent() ? typed(running.get()) : start(system));
        });
  }

  private static ActorRef<Question> start(ActorSystem system) {
    try {
      return system.spawn(Agent.OWN, Agent.create());
    } catch (dev.talma.NameTakenException startedMeanwhile) {
      return typed(system.find("/" + Agent.OWN).orElseThrow(() -> startedMeanwhile));
    }
  }

  @SuppressWarnings("unchecked") // only this class uses the name
  private static ActorRef<Question> typed(ActorRef<?> agent) {
    return (ActorRef<Question>) agent;
  }

  private static boolean isClusterPresent() {
    try {
      Class<?> _ = Class.forName("dev.talma.cluster.Cluster");
      return true;
    } catch (ClassNotFoundException e) {
      return false;
    }
  }
}
