package dev.talma.cluster.internal.sharding;

import dev.talma.cluster.NodeId;
import dev.talma.cluster.internal.link.Link;
import dev.talma.cluster.internal.link.Links;
import dev.talma.cluster.internal.link.Target;
import dev.talma.cluster.internal.placement.Place;
import dev.talma.cluster.internal.placement.Routing;
import dev.talma.cluster.internal.remoting.Outgoing;
import dev.talma.cluster.internal.remoting.Unsent;
import dev.talma.remote.Gateway;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentMap;
import java.util.function.BooleanSupplier;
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
/// *Threading*: callers add messages under a lock of the [Mover]. Only the thread of the mover
/// calls [#flush()].
final class Backlog {
  /// How many messages of a name are passed on before the other tasks of the mover get their turn.
  private static final int BATCH = 1024;

  private final NamedActors actors;
  private final Desk desk;
  private final Links links;
  private final Mover mover;
  private final ConcurrentMap<Target.Named, Deque<Item.OfParcel>> queues =
      new ConcurrentHashMap<>();

  Backlog(NamedActors actors, Desk desk, Links links, Mover mover) {
    this.actors = actors;
    this.desk = desk;
    this.links = links;
    this.mover = mover;
  }

  /// Returns whether messages for an actor wait here.
  boolean holds(Target.Named target) {
    return !queues.isEmpty() && queues.containsKey(target);
  }

  /// Adds an item that cannot be passed on before the next review.
  void add(Item.OfParcel item) {
    queues.compute(
        item.to().target(),
        (_, present) -> {
          Deque<Item.OfParcel> queue = present == null ? new ConcurrentLinkedDeque<>() : present;
          queue.add(item);
          return queue;
        });
  }

  /// Adds an item behind the waiting items of its actor. {@return false if there are none}
  boolean addBehind(Item.OfParcel item) {
    return queues.computeIfPresent(
            item.to().target(),
            (_, queue) -> {
              queue.add(item);
              return queue;
            })
        != null;
  }

  // --- taking messages back

  /// Takes back the unsent messages that wait for a node which does not own their actors any more.
  /// The caller holds the write lock.
  void recall() {
    Routing routing = mover.routing();
    for (Link link : links.all()) {
      Optional<NodeId> peer = Optional.of(link.peer());
      recall(link, target -> !routing.owner(actors.route(target).key()).equals(peer));
    }
  }

  /// Takes back all unsent messages that wait for a removed member, and closes its link for later
  /// messages.
  void retire(Link link) {
    mover.exclusively(
        () -> {
          link.retire();
          recallAll(link);
        });
  }

  /// Takes back all unsent messages that wait for a node. The caller holds the write lock.
  void recallAll(Link link) {
    recall(link, _ -> true);
  }

  private void recall(Link link, Predicate<Target.Named> selected) {
    for (Unsent each : desk.outgoing().withdraw(link, selected).reversed()) {
      queues
          .computeIfAbsent(each.target(), _ -> new ConcurrentLinkedDeque<>())
          .addFirst(new Item.OfParcel(actors.route(each.target()), each.parcel(), each.source()));
    }
  }

  /// Removes all items. {@return the items}
  List<Item.OfParcel> clear() {
    List<Item.OfParcel> all = new ArrayList<>();
    mover.exclusively(
        () -> {
          queues.values().forEach(all::addAll);
          queues.clear();
        });
    return all;
  }

  // --- passing messages on

  /// Passes on all items for which there is a way now.
  void flush() {
    // A failed ask runs code of the program. If that code sends, it must not wait for this thread.
    ScopedValue.where(Gateway.AT_ONCE, true).run(() -> queues.keySet().forEach(this::flush));
  }

  private void flush(Target.Named target) {
    for (int i = 0; i < BATCH; i++) {
      Optional<Item.OfParcel> first = first(target);
      if (first.isEmpty() || !pass(first.get())) {
        return;
      }
    }
    mover.later(() -> ScopedValue.where(Gateway.AT_ONCE, true).run(() -> flush(target)));
  }

  private Optional<Item.OfParcel> first(Target.Named target) {
    return Optional.ofNullable(queues.get(target)).map(Deque::peek);
  }

  /// Passes on the first item of a name, unless the routing changes meanwhile. {@return false if
  /// the item has to wait longer}
  private boolean pass(Item.OfParcel item) {
    Place place = item.to().place(mover.routing());
    if (Outgoing.isAbandoned(item.parcel())) {
      if (take(item, place, () -> true, () -> {})) {
        Outgoing.abandoned(item.parcel(), item.to().ref());
      }
      return true;
    }
    switch (place) {
      case Place.Unknown() -> {
        return false;
      }
      case Place.Nowhere(String why) -> {
        if (take(item, place, () -> true, () -> {})) {
          item.refuse(desk, item.to().ref(), why);
        }
      }
      case Place.There(NodeId owner, _) -> {
        Optional<Link> link = links.find(owner).filter(Link::isUsable);
        if (link.isEmpty()) {
          return false;
        }
        boolean _ = take(item, place, link.get()::isUsable, item.prepare(desk, link.get(), false));
      }
      case Place.Here _, Place.Later _ -> {
        boolean _ =
            take(item, place, () -> true, () -> actors.take(item, false, place == Place.HERE));
      }
    }
    return true;
  }

  /// Runs the step that passes an item on, and removes the item. {@return false if nothing was
  /// done, because the place of the actor or the first item has changed, or the way is closed}
  private boolean take(Item.OfParcel item, Place place, BooleanSupplier isOpen, Runnable step) {
    Target.Named target = item.to().target();
    long stamp = mover.enter();
    try {
      if (first(target).orElse(null) != item
          || !item.to().place(mover.routing()).equals(place)
          || !isOpen.getAsBoolean()) {
        return false;
      }
      try {
        step.run();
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
      mover.leave(stamp);
    }
  }
}
