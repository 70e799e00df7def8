package dev.talma.cluster.internal.node;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.durable.ActorId;
import dev.talma.remote.EndListener;
import dev.talma.remote.Gateway;
import dev.talma.remote.Parcel;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// Contains the named actors that run on this node, and the messages that wait here for named
/// actors. Starts the actors.
///
/// *Threading*: every thread may call every method.
final class Residents {
  /// How long a start waits before it checks again whether the name is free.
  private static final long PAUSE_NANOS = 200_000;

  private final Desk desk;
  private final Relatives relatives;
  private final ConcurrentMap<Target.Named, Resident> all = new ConcurrentHashMap<>();

  /// The names of the running actors, and of ended actors whose references are still in use.
  private final Map<ActorRef<?>, Target.Named> targets =
      Collections.synchronizedMap(new WeakHashMap<>());

  /// The actors that were killed by [#abandon]. They may still run code of the program.
  private final Set<ActorRef<?>> abandoned =
      Collections.newSetFromMap(Collections.synchronizedMap(new WeakHashMap<>()));

  /// Gets a call when a named actor starts or ends. [#begins] and [#replaced] are called while the
  /// entry of the name is locked. So the two methods must not block, and must not read the locked
  /// entry.
  interface Relatives {
    /// Called when a thread begins to start an actor.
    void begins(Target.Named target);

    /// Called when an actor has started.
    void started(Resident resident);

    /// Sends an item to the present owner node of its actor.
    void redirect(Item item);

    /// Called when an ended actor loses its name. Another actor may get the name at once.
    void replaced(Resident former);

    /// Called when an actor has ended.
    void ended(Resident resident, ExitReason reason);

    /// Called when a leaving actor has finished its last message. Its state and its messages are
    /// kept.
    void left(Resident resident);
  }

  Residents(Desk desk, Relatives relatives) {
    this.desk = desk;
    this.relatives = relatives;
  }

  /// {@return the actor of a name; null if it does not run on this node}
  @Nullable ActorRef<?> actor(Target.Named target) {
    Resident there = all.get(target);
    return there == null ? null : there.actor();
  }

  /// {@return the resident with a name; null if there is none, or if its actor has just ended}
  @Nullable Resident find(Target.Named target) {
    Resident there = all.get(target);
    return there == null || there.hasEnded() ? null : there;
  }

  /// {@return the resident with a name; makes one if there is none}
  Resident enter(NamedRoute to) {
    Resident there = find(to.target());
    return there == null ? all.compute(to.target(), (_, other) -> next(to, other)) : there;
  }

  private Resident next(NamedRoute to, @Nullable Resident there) {
    if (there == null) {
      return new Resident(to, null);
    }
    if (!there.hasEnded()) {
      return there;
    }
    relatives.replaced(there);
    Resident next = there.next();
    return next == null ? new Resident(to, there.last()) : next;
  }

  /// Called when an actor ends, and has not handled all its messages. Keeps the messages for the
  /// next actor of the name.
  void left(ActorRef<?> ref, List<Parcel> messages) {
    Optional<Resident> resident = targetOf(ref).map(all::get);
    if (resident.isEmpty()) {
      messages.forEach(parcel -> Desk.ended(parcel, ref));
      return;
    }
    NamedRoute to = resident.get().to();
    List<Item> items =
        messages.stream()
            .<Item>map(parcel -> new Item.OfParcel(to, parcel, desk.outgoing().self()))
            .toList();
    if (!resident.get().keepLeft(items)) {
      items.forEach(relatives::redirect);
    }
  }

  /// Runs code with the resident that has a name. While the code runs, no actor can get or lose
  /// this name.
  void with(Target.Named target, Consumer<Optional<Resident>> code) {
    all.compute(
        target,
        (_, there) -> {
          code.accept(Optional.ofNullable(there));
          return there;
        });
  }

  Collection<Resident> all() {
    return all.values();
  }

  /// Removes a resident that is over.
  void remove(Resident resident) {
    all.remove(resident.to().target(), resident);
  }

  /// Kills an actor, because another node may have started it again. {@return the messages that
  /// still wait for it}
  List<Item> abandon(Resident resident) {
    List<Item> rest = resident.abandon();
    kill(resident);
    remove(resident);
    return rest;
  }

  private void kill(Resident resident) {
    ActorRef<?> actor = resident.last();
    if (actor != null) {
      abandoned.add(actor);
      desk.gateway().kill(actor);
    }
  }

  /// {@return the type and the name of an actor of this node; empty if it is not a named actor}
  Optional<Target.Named> targetOf(ActorRef<?> ref) {
    Target.Named known = targets.get(ref);
    return known == null ? desk.gateway().named(ref).map(Residents::target) : Optional.of(known);
  }

  private static Target.Named target(ActorId name) {
    return new Target.Named(name.type(), name.name());
  }

  // --- starts

  /// Starts an actor on a new thread, unless it runs already.
  ///
  /// @param wanted whether the actor is needed even if there are no messages for it
  void startLater(Resident resident, boolean wanted) {
    if (resident.claim(wanted)) {
      var _ =
          Thread.ofVirtual()
              .name("talma-start")
              .start(
                  () -> {
                    try {
                      ActorRef<?> _ = start(resident);
                    } catch (StartFailure failure) {
                      // the waiting messages were reported already
                    }
                  });
    }
  }

  /// Starts an actor, and gives it the messages that wait for it. Before this call, the calling
  /// thread must have claimed the start with [Resident#claim]. This method calls code of the
  /// program, so the caller must hold no lock.
  ///
  /// @return the actor
  /// @throws StartFailure if the actor cannot be started
  ActorRef<?> start(Resident resident) {
    Target.Named target = resident.to().target();
    with(target, _ -> relatives.begins(target));
    ActorRef<?> ref;
    try {
      ref = run(resident, target);
    } catch (StartFailure failure) {
      List<Item> rest = end(resident);
      rest.forEach(item -> item.notStarted(desk, resident.to().ref(), failure));
      relatives.ended(resident, ExitReason.noProcess());
      throw failure;
    }
    if (resident.state().isPresent()) {
      desk.traffic().movedIn();
    }
    targets.put(ref, target);
    deliverWaiting(resident, ref);
    if (resident.isAbandoned()) {
      kill(resident); // abandon() did not know the actor yet
    }
    Runnable _ = desk.gateway().watch(ref, new OfResident(resident));
    relatives.started(resident);
    return ref;
  }

  /// Delivers the messages that have waited for the start of an actor, and the messages that come
  /// meanwhile.
  private void deliverWaiting(Resident resident, ActorRef<?> ref) {
    List<Item> next = resident.started(ref);
    for (Item item : next) {
      if (!item.deliver(desk, ref)) {
        if (desk.gateway().leavesMessages(ref)) {
          keepForNext(resident, item);
        } else {
          item.ended(desk, ref);
        }
      }
    }
    while (!next.isEmpty()) {
      next = resident.started(ref);
      for (Item item : next) {
        // The sender of this item may know already that the actor has ended. Then the next actor
        // gets the item. An actor that has just ended can still accept messages, but loses them.
        if (!ref.isAlive() || !item.deliver(desk, ref)) {
          keepForNext(resident, item);
        }
      }
    }
  }

  private void keepForNext(Resident resident, Item item) {
    if (!resident.keepForNext(item)) {
      relatives.redirect(item);
    }
  }

  private ActorRef<?> run(Resident resident, Target.Named target) {
    ActorType<?> type = resident.to().type();
    Gateway gateway = desk.gateway();
    if (UnknownType.is(type)) {
      desk.traffic().refused();
      NodeLog.unknownType(target);
      throw new StartFailure(UnknownType.refusal(target, gateway.local().name()));
    }
    try {
      ActorRef<?> ref = gateway.start(type, target.name(), resident.state());
      while (ref == resident.former() || abandoned.contains(ref)) { // the name is not free yet
        LockSupport.parkNanos(this, PAUSE_NANOS);
        ref = gateway.start(type, target.name(), resident.state());
      }
      return ref;
      // only this actor fails; messages for other actors are not affected
    } catch (RuntimeException | Error e) {
      NodeLog.notStarted(target, e);
      throw new StartFailure(target, e);
    }
  }

  /// Ends a resident. If there are messages for the next actor, the next resident gets the name and
  /// these messages. {@return the messages that still waited for the present actor}
  private List<Item> end(Resident resident) {
    all.computeIfPresent(
        resident.to().target(),
        (_, there) -> {
          if (there != resident) {
            return there;
          }
          relatives.replaced(resident);
          return resident.next();
        });
    return resident.end();
  }

  private final class OfResident implements EndListener {
    private final Resident resident;

    OfResident(Resident resident) {
      this.resident = resident;
    }

    @Override
    public void ended(ExitReason reason) {
      end(resident).forEach(item -> item.ended(desk, resident.to().ref()));
      relatives.ended(resident, reason); // also starts the next actor, if messages wait for it
      resident.takeForNext().forEach(relatives::redirect);
    }

    @Override
    public void departed() {
      resident.left();
      relatives.left(resident);
    }
  }
}
