package dev.talma.cluster.internal.sharding;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.NodeMessage;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.placement.ActorLocation;
import dev.talma.cluster.internal.remoting.RemoteWatchers;
import dev.talma.cluster.internal.remoting.RemoteWatchers.Wish;
import dev.talma.remote.Handle;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/// Manages the watches of named actors. For each actor of this node, this class knows the nodes
/// that watch the actor. For each watched reference of this node, this class knows the node that
/// was told about the watch. When an actor moves, each watching node sees that in the new view, and
/// tells the new owner node about its watch.
public final class NamedWatches {
  private final NamedActorRouter router;
  private final EnvelopeDispatcher dispatcher;
  private final PlacementDriver driver;
  private final Activations activations;
  private final RemoteWatchers<RemoteTarget.Named> watchers = new RemoteWatchers<>();

  /// For each actor that has ended: the nodes that still need a report of its end.
  private final RemoteWatchers<Activation> former = new RemoteWatchers<>();

  NamedWatches(
      NamedActorRouter router,
      EnvelopeDispatcher dispatcher,
      PlacementDriver driver,
      Activations activations) {
    this.router = router;
    this.dispatcher = dispatcher;
    this.driver = driver;
    this.activations = activations;
  }

  // --- references here

  /// Called when an actor of this node begins to watch a named actor. Later messages of the
  /// watching actor arrive after the watch. The caller holds the lock of the reference, which must
  /// be taken before the lock of the [PlacementDriver].
  void watch(NamedRoute route) {
    endIf(router.handle(route.target()), _ -> renew(route, false));
  }

  void unwatch(NamedRoute route) {
    NodeId node = route.watchedAt();
    if (node != null) {
      route.watchedAt(null);
      unwatch(route.target(), node, false);
    }
  }

  private void unwatch(RemoteTarget.Named target, NodeId node, boolean moved) {
    if (node.equals(dispatcher.encoder().self())) {
      end(target, node, moved);
    } else {
      dispatcher.encoder().tell(node, new NodeMessage.Unwatch(target, moved));
    }
  }

  /// Called when the owners of actors may have changed, or when waiting messages were routed again.
  /// Tells the new owner nodes of watched actors about the watches. Reports actors that do not run
  /// here to the nodes that wait for their end. Starts watched actors whose start had to wait.
  void renew() {
    watchers.actors(Wish.ABSENCE).forEach(this::tellAbsence);
    watchers.actors(Wish.START).forEach(target -> start(router.route(target)));
    for (Handle<?> handle : router.handles()) {
      endIf(handle, route -> handle.isWatched() ? renew(route, true) : Optional.empty());
    }
  }

  /// Ends all watches of an actor if there is a reason. Other threads may begin or end watches at
  /// the same time, so the reference is locked while this method looks for the reason. A watch that
  /// begins after the end of the actor does not report that end.
  private void endIf(Handle<?> handle, Function<NamedRoute, Optional<ExitReason>> reason) {
    Runnable telling = () -> {};
    synchronized (handle) {
      NamedRoute route = router.route(handle);
      Optional<ExitReason> over = reason.apply(route);
      if (over.isPresent()) {
        unwatch(route);
        telling = handle.forget(over.get());
      }
    }
    telling.run(); // may take time, so it runs without the lock
  }

  /// Tells the owner node of an actor about the watch. Called while the reference is locked.
  /// {@return the exit reason to report if the watch has ended; empty if the watch goes on}
  private Optional<ExitReason> renew(NamedRoute route, boolean onlyIfMoved) {
    Optional<NodeId> owner = driver.routing().owner(route.key());
    if (owner.isEmpty()) {
      route.watchedAt(null); // no node owns the actor now
      return Optional.empty();
    }
    if (onlyIfMoved && owner.get().equals(route.watchedAt())) {
      return Optional.empty();
    }
    NodeId former = route.watchedAt();
    if (former != null && !isMember(former)) {
      return Optional.of(ExitReason.noConnection()); // the actor has not moved; its node is lost
    }
    if (!dispatcher.encoder().reaches(owner.get())) {
      return Optional.empty(); // this method runs again when the two nodes are connected
    }
    if (former == null) { // the actor may stay on its former owner, and end there
      former =
          driver
              .routing()
              .formerOwnerOfAnyMove(route.key())
              .filter(it -> watchAt(it, route))
              .orElse(null);
    }
    if (former != null && !former.equals(owner.get())) {
      unwatch(route.target(), former, true);
    }
    route.watchedAt(owner.get());
    return watchAt(owner.get(), route) ? Optional.empty() : Optional.of(ExitReason.noConnection());
  }

  /// {@return false if there is no connection with the node}
  private boolean watchAt(NodeId node, NamedRoute route) {
    if (node.equals(dispatcher.encoder().self())) {
      begin(route.target(), node, route.isStarted());
      return true;
    }
    return dispatcher
        .encoder()
        .tell(node, new NodeMessage.Watch(route.target(), route.isStarted()));
  }

  private boolean isMember(NodeId node) {
    return driver.routing().owners().filter(owners -> owners.view().contains(node)).isPresent();
  }

  /// Called when a node reports the end of an actor that this node watches.
  public void heard(RemoteTarget.Named target, NodeId from, ExitReason reason) {
    endIf(
        router.handle(target),
        route -> {
          if (from.equals(route.watchedAt())) {
            route.watchedAt(null); // that node needs no unwatch
          }
          // the report may also come from the former owner node; it counts, too
          return Optional.of(reason);
        });
  }

  /// Called when the connection with a node is lost.
  public void lost(NodeId node) {
    watchers.forget(node, _ -> true);
    former.forget(node, _ -> true);
    for (LinkedActorLocations.Between link : dispatcher.linkedLocations().lost(node)) {
      ActorRef<?> there = router.handle(link.there()).ref();
      dispatcher.exit(link.here(), there);
    }
    for (Handle<?> handle : router.handles()) {
      endIf(
          handle,
          route -> isWith(node, route) ? Optional.of(ExitReason.noConnection()) : Optional.empty());
    }
  }

  private boolean isWith(NodeId node, NamedRoute route) {
    return node.equals(route.watchedAt())
        || driver.routing().owner(route.key()).equals(Optional.of(node));
  }

  // --- actors here

  /// Called when a node begins to watch an actor that belongs to this node.
  ///
  /// @param starts whether the actor is started if it does not run
  public void begin(RemoteTarget.Named target, NodeId watcher, boolean starts) {
    NamedRoute route = router.route(target);
    if (starts) {
      activations.with(target, there -> begin(target, watcher, there));
      if (watchers.has(target, Wish.START)) {
        start(route);
      }
    } else {
      watchers.put(target, watcher, Wish.ABSENCE);
      tellAbsence(target);
    }
  }

  /// Adds a watching node. If the actor runs, the watching node gets a report when the actor ends.
  /// If no actor runs, the watching node gets a report when the next actor of the name ends.
  private void begin(RemoteTarget.Named target, NodeId watcher, Optional<Activation> there) {
    boolean runs = there.filter(each -> each.isActive() && !each.hasEnded()).isPresent();
    watchers.put(target, watcher, runs ? Wish.END : Wish.START);
  }

  /// Starts an actor for its watchers, if it may run on this node.
  private void start(NamedRoute route) {
    if (route.locate(driver.routing()) == ActorLocation.HERE) {
      activations.startLater(activations.enter(route), true);
    }
  }

  /// If an actor belongs to this node and does not run, reports that to the nodes that asked for
  /// such a report.
  private void tellAbsence(RemoteTarget.Named target) {
    Activation there = activations.find(target);
    if ((there == null || !there.isActive())
        && router.route(target).locate(driver.routing()) == ActorLocation.HERE) {
      tell(watchers.take(target, wish -> wish == Wish.ABSENCE), target, ExitReason.noProcess());
    }
  }

  /// Called when a node ends its watch.
  ///
  /// @param moved true if the watch ends because the actor now belongs to another node; the
  ///   watching node still gets a report if the actor ends here before it has moved
  public void end(RemoteTarget.Named target, NodeId watcher, boolean moved) {
    if (moved) {
      watchers.change(target, (node, wish) -> node.equals(watcher) ? Wish.LEAVER : wish);
    }
    if (!moved || activations.find(target) == null) {
      watchers.remove(target, watcher);
    }
    if (!moved) {
      former.forget(watcher, activation -> activation.to().target().equals(target));
    }
  }

  /// Called when a named actor has started on this node.
  void began(RemoteTarget.Named target) {
    watchers.change(target, (_, wish) -> wish == Wish.START ? Wish.END : wish);
  }

  /// Called when a named actor of this node has ended. Later watches are for the next actor of the
  /// same name.
  void replaced(Activation activation) {
    for (NodeId node : watchers.take(activation.to().target(), wish -> wish != Wish.START)) {
      former.put(activation, node, Wish.END);
    }
  }

  /// Called when an actor of this node has ended, after [#replaced(Activation)]. Tells its
  /// watchers.
  void ended(Activation activation, ExitReason reason) {
    tell(former.take(activation, _ -> true), activation.to().target(), reason);
  }

  /// Called when an actor has moved to another node, or has ended because it was idle.
  void departed(RemoteTarget.Named target) {
    List<NodeId> _ = watchers.take(target, wish -> wish == Wish.LEAVER);
    tellAbsence(target);
  }

  private void tell(List<NodeId> nodes, RemoteTarget.Named target, ExitReason reason) {
    for (NodeId node : nodes) {
      if (node.equals(dispatcher.encoder().self())) {
        heard(target, node, reason);
      } else {
        dispatcher.encoder().tell(node, new NodeMessage.Ended(target, reason));
      }
    }
  }

  /// {@return the number of watched actors of this node}
  public int size() {
    return watchers.size() + former.size();
  }
}
