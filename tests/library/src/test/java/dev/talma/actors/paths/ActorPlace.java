package dev.talma.actors.paths;

/// Where the actor of a case runs, and what happens to it after each step of its client.
enum ActorPlace {
  SPAWNED(Topology.ONE_SYSTEM, false),
  NAMED(Topology.ONE_SYSTEM, false),
  DURABLE(Topology.ONE_SYSTEM, true),
  /// `TestActors.moving` moves the actor.
  TRIAL(Topology.ONE_SYSTEM, false),
  /// The idle timeout ends the actor, and its next message loads it.
  PASSIVATED(Topology.ONE_SYSTEM, true),
  /// The system shuts down, and a new system loads the actor.
  RESTARTED(Topology.RESTARTS, true),
  /// The actor runs on another node than its client.
  REMOTE(Topology.TWO_NODES, false),
  REMOTE_DURABLE(Topology.TWO_NODES, true),
  /// The actor's node leaves, and a new node takes over.
  MOVED(Topology.DEPLOYS, false),
  MOVED_DURABLE(Topology.DEPLOYS, true);

  /// The places of one topology share their systems.
  enum Topology {
    ONE_SYSTEM,
    RESTARTS,
    TWO_NODES,
    DEPLOYS;

    boolean isCluster() {
      return this == TWO_NODES || this == DEPLOYS;
    }
  }

  final Topology topology;
  final boolean isDurable;

  ActorPlace(Topology topology, boolean isDurable) {
    this.topology = topology;
    this.isDurable = isDurable;
  }
}
