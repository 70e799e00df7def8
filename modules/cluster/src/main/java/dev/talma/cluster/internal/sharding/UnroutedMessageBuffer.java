package dev.talma.cluster.internal.sharding;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.PeerLink;
import dev.talma.cluster.internal.link.PeerLinks;
import dev.talma.cluster.internal.link.RemoteTarget;
import dev.talma.cluster.internal.placement.ActorLocation;
import dev.talma.cluster.internal.placement.RoutingTable;
import dev.talma.cluster.internal.remoting.OutboundEncoder;
import dev.talma.cluster.internal.remoting.UnsentEnvelope;
import dev.talma.remote.Gateway;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;

/// The messages and signals for named actors that wait on this node for a way to their owner node.
/// They wait here if this node has no view yet or no link with the owner, and after their actor has
/// got another owner.
///
/// While two members have a link but no connection, messages wait in the queue of the link. When
/// the routing changes, [#recall()] moves the unsent messages from there to this class.
///
/// *Order.* A message stays in the queue of its name until it has been passed on. As long as a name
/// has a queue, later messages go behind it.
///
/// *Threading*: callers add messages under a lock of the [PlacementDriver]. Only the thread of the
/// driver calls [#flush()].
final class UnroutedMessageBuffer {
  /// How many messages of a name are passed on before the other tasks of the driver get their turn.
  private static final int BATCH = 1024;

  private final NamedActorRouter router;
  private final EnvelopeDispatcher dispatcher;
  private final PeerLinks links;
  private final PlacementDriver driver;
  private final ConcurrentMap<RemoteTarget.Named, Deque<ShardEnvelope.OfMessage>> queues =
      new ConcurrentHashMap<>();

  UnroutedMessageBuffer(
      NamedActorRouter router,
      EnvelopeDispatcher dispatcher,
      PeerLinks links,
      PlacementDriver driver) {
    this.router = router;
    this.dispatcher = dispatcher;
    this.links = links;
    this.driver = driver;
  }

  /// Returns whether messages for an actor wait here.
  boolean holds(RemoteTarget.Named target) {
    return !queues.isEmpty() && queues.containsKey(target);
  }

  /// Adds an envelope that cannot be passed on before the next review.
  void add(ShardEnvelope.OfMessage shardEnvelope) {
    queues.compute(
        shardEnvelope.to().target(),
        (_, present) -> {
          Deque<ShardEnvelope.OfMessage> queue =
              present == null ? new ConcurrentLinkedDeque<>() : present;
          queue.add(shardEnvelope);
          return queue;
        });
  }

  /// Adds an envelope behind the waiting envelopes of its actor. {@return false if there are none}
  boolean addBehind(ShardEnvelope.OfMessage shardEnvelope) {
    return queues.computeIfPresent(
            shardEnvelope.to().target(),
            (_, queue) -> {
              queue.add(shardEnvelope);
              return queue;
            })
        != null;
  }

  void forEach(Consumer<? super ShardEnvelope.OfMessage> action) {
    queues.values().forEach(queue -> queue.forEach(action));
  }

  /// Removes the requests whose askers have left. Only the thread of the driver calls this. {@return these
  /// requests}
  List<ShardEnvelope> removeAbandoned() {
    List<ShardEnvelope> abandoned = new ArrayList<>();
    for (RemoteTarget.Named target : queues.keySet()) {
      long stamp = driver.readLock();
      try {
        queues.computeIfPresent(
            target,
            (_, queue) -> {
              queue.removeIf(it -> it.isAbandoned() && abandoned.add(it));
              return queue.isEmpty() ? null : queue;
            });
      } finally {
        driver.unlockRead(stamp);
      }
    }
    return abandoned;
  }

  // --- taking messages back

  /// Takes back the unsent messages that wait for a node which does not own their actors any more.
  /// The caller holds the write lock.
  void recall() {
    RoutingTable routing = driver.routing();
    for (PeerLink link : links.all()) {
      Optional<NodeId> peer = Optional.of(link.peer());
      recall(link, target -> !routing.owner(router.route(target).key()).equals(peer));
    }
  }

  /// Takes back all unsent messages that wait for a removed member, and closes its link for later
  /// messages.
  void retire(PeerLink link) {
    driver.runExclusively(() -> {
      link.retire();
      recallAll(link);
    });
  }

  /// Takes back all unsent messages that wait for a node. The caller holds the write lock.
  void recallAll(PeerLink link) {
    recall(link, _ -> true);
  }

  private void recall(PeerLink link, Predicate<RemoteTarget.Named> selected) {
    for (UnsentEnvelope each : dispatcher.encoder().withdraw(link, selected).reversed()) {
      queues
          .computeIfAbsent(each.target(), _ -> new ConcurrentLinkedDeque<>())
          .addFirst(
              new ShardEnvelope.OfMessage(
                  router.route(each.target()), each.envelope(), each.source()));
    }
  }

  /// Removes all envelopes. {@return the envelopes}
  List<ShardEnvelope.OfMessage> clear() {
    List<ShardEnvelope.OfMessage> all = new ArrayList<>();
    driver.runExclusively(() -> {
      queues.values().forEach(all::addAll);
      queues.clear();
    });
    return all;
  }

  // --- passing messages on

  /// Passes on all envelopes for which there is a way now.
  void flush() {
    // A failed ask runs code of the program. If that code sends, it must not wait for this thread.
    ScopedValue.where(Gateway.AT_ONCE, true).run(() -> queues.keySet().forEach(this::flush));
  }

  private void flush(RemoteTarget.Named target) {
    for (int i = 0; i < BATCH; i++) {
      Optional<ShardEnvelope.OfMessage> first = first(target);
      if (first.isEmpty() || !pass(first.get())) {
        return;
      }
    }
    driver.runLater(() -> ScopedValue.where(Gateway.AT_ONCE, true).run(() -> flush(target)));
  }

  private Optional<ShardEnvelope.OfMessage> first(RemoteTarget.Named target) {
    return Optional.ofNullable(queues.get(target)).map(Deque::peek);
  }

  /// Passes on the first envelope of a name, unless the routing changes meanwhile. {@return false
  /// if the envelope has to wait longer}
  private boolean pass(ShardEnvelope.OfMessage shardEnvelope) {
    ActorLocation location = shardEnvelope.to().locate(driver.routing());
    if (OutboundEncoder.isAbandoned(shardEnvelope.envelope())) {
      if (take(shardEnvelope, location, () -> true, () -> {})) {
        OutboundEncoder.abandoned(shardEnvelope.envelope(), shardEnvelope.to().ref());
      }
      return true;
    }
    switch (location) {
      case ActorLocation.Unknown() -> {
        return false;
      }
      case ActorLocation.Nowhere(String why) -> {
        if (take(shardEnvelope, location, () -> true, () -> {})) {
          shardEnvelope.refuse(dispatcher, shardEnvelope.to().ref(), why);
        }
      }
      case ActorLocation.There(NodeId owner, _) -> {
        Optional<PeerLink> link = links.find(owner).filter(PeerLink::isUsable);
        if (link.isEmpty()) {
          return false;
        }
        boolean _ =
            take(
                shardEnvelope,
                location,
                link.get()::isUsable,
                shardEnvelope.prepare(dispatcher, link.get(), false));
      }
      case ActorLocation.Here _, ActorLocation.Later _ -> {
        boolean _ =
            take(
                shardEnvelope,
                location,
                () -> true,
                () -> router.accept(shardEnvelope, false, location == ActorLocation.HERE));
      }
    }
    return true;
  }

  /// Runs the operation that passes an envelope on, and removes the envelope. {@return false if
  /// nothing was done, because the location of the actor or the first envelope has changed, or the
  /// way is closed}
  private boolean take(
      ShardEnvelope.OfMessage shardEnvelope,
      ActorLocation location,
      BooleanSupplier isOpen,
      Runnable operation) {
    RemoteTarget.Named target = shardEnvelope.to().target();
    long stamp = driver.readLock();
    try {
      if (first(target).orElse(null) != shardEnvelope
          || !shardEnvelope.to().locate(driver.routing()).equals(location)
          || !isOpen.getAsBoolean()) {
        return false;
      }
      try {
        operation.run();
      } finally {
        queues.computeIfPresent(
            target,
            (_, queue) -> {
              queue.remove();
              return queue.isEmpty() ? null : queue;
            });
      }
      return true;
    } finally {
      driver.unlockRead(stamp);
    }
  }
}
