package dev.talma.internal;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.ExitReason;
import dev.talma.NameTakenException;
import dev.talma.durable.ActorId;
import dev.talma.observation.DeadLetter;
import dev.talma.remote.AskFailure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/// The named actors of one system. Finds an actor by its type and name, and starts it if it does
/// not run. [Names] creates the paths of these actors.
final class TypedActors {
  private final LocalSystem system;
  private final ActorCell<?> owner;
  private final Map<String, ActorType<?>> types = new ConcurrentHashMap<>();

  /// Whether [#begin()] has run. The field is set before any other code gets the system.
  private boolean begun;

  /// The tasks that wait until a type is known, by the name of the type.
  private final Map<String, List<Runnable>> awaited = new ConcurrentHashMap<>();

  TypedActors(LocalSystem system, ActorCell<?> owner) {
    this.system = system;
    this.owner = owner;
  }

  /// Called when the system is complete. After this call, the system starts the actors that have to
  /// run even if they get no messages.
  void begin() {
    system.settings().types().forEach(this::learn); // all types before the first actor
    begun = true;
    types.values().forEach(this::startThoseWithWork);
  }

  /// Remembers a type. Two types with the same name must have the same protocol.
  void learn(ActorType<?> type) {
    if (type.isDurable()) {
      StoreWriter _ = system.storeWriter(type); // fails if there is no store
    }
    ActorType<?> known = types.putIfAbsent(type.name(), type);
    if (known == null) {
      if (begun) {
        startThoseWithWork(type);
      }
    } else if (known.protocol() != type.protocol()) {
      throw new IllegalStateException(
          "Two actor types have the name \""
              + type.name()
              + "\": one has the protocol "
              + known.protocol().getName()
              + ", the other one "
              + type.protocol().getName()
              + "; rename one of them");
    }
  }

  /// Starts the actors of a type that have to run even if they get no messages. The system then
  /// checks regularly whether there are more such actors to start.
  private void startThoseWithWork(ActorType<?> type) {
    if (type.isDurable()) {
      system.storeWriter(type).dueActors.add(type);
    }
    AlwaysRunning.begin(system, type);
    runAwaited(type.name());
  }

  /// Runs a task as soon as this system knows a type. The task must not wait.
  ///
  /// @return whether the type is known already
  boolean whenKnown(String type, Runnable task) {
    awaited.computeIfAbsent(type, _ -> new CopyOnWriteArrayList<>()).add(task);
    if (!types.containsKey(type)) {
      return false;
    }
    runAwaited(type);
    return true;
  }

  private void runAwaited(String type) {
    List<Runnable> tasks = awaited.remove(type);
    if (tasks != null) {
      tasks.forEach(Runnable::run);
    }
  }

  /// {@return the actor of this type and name in this system, started if it does not run}
  ///
  /// @param state the state that the former actor with this name has saved
  <M> ActorRef<M> get(ActorType<M> type, String name, Optional<Object> state) {
    String key = Names.step(type.name(), Names.checkNamed(type.name(), name));
    learn(type); // after the checks of the arguments
    while (true) {
      ActorCell<?> there = owner.children().byName(key);
      if (there != null) {
        return typed(there);
      }
      try {
        return system.start(owner, key, recipe(type, name), prepare(type, name, state));
      } catch (NameTakenException takenMeanwhile) {
        Thread.onSpinWait();
      }
    }
  }

  private static <M> Actor<M> recipe(ActorType<M> type, String name) {
    Actor<M> made = type.factory().apply(name);
    if (made == null) {
      throw new NullPointerException(
          "The factory of the type \"" + type.name() + "\" has returned null for " + name);
    }
    return made;
  }

  private Consumer<ActorCell<?>> prepare(ActorType<?> type, String name, Optional<Object> state) {
    return child -> {
      child.lease =
          system
              .extension()
              .map(node -> new NodeLease(node, node.named(child, new ActorId(type.name(), name))))
              .orElse(null);
      if (type.isDurable()) {
        var durability =
            new Durability((ActorRuntime<?>) child, type, name, system.storeWriter(type));
        child.resources().durability = durability;
        child.isDurable = true;
        durability.commits.load();
      } else {
        state.ifPresent(left -> child.resources().begin(left));
      }
      type.idleTimeout()
          .filter(_ -> !type.alwaysRunning().contains(name))
          .ifPresent(limit -> Idleness.begin(child, limit));
    };
  }

  /// {@return the present actor with this type and name, started if it does not run}
  <M> ActorCell<?> currentActor(ActorType<M> type, String name) {
    return (ActorCell<?>) get(type, name, Optional.empty());
  }

  /// Decides what happens to the waiting messages of a named actor that ends. Either the next actor
  /// with the same name gets the messages, or they become dead letters.
  ///
  /// @return true if the next actor gets the messages. The messages become dead letters after a
  ///   crash or a kill, and when the system closes. The messages also become dead letters if the
  ///   actor ends by itself and has never taken a message. Without this rule, an actor that always
  ///   ends at once would be started again and again
  boolean leavesMessages(ActorRuntime<?> cell, ExitReason reason) {
    boolean inOrder = reason instanceof ExitReason.Normal || reason instanceof ExitReason.Shutdown;
    return inOrder
        && cell.owner == owner
        && !owner.children().isClosed()
        && (cell.hasServed() || cell.life.order() != null || Idleness.hasEnded(cell));
  }

  /// {@return keeps the messages of an actor that ends for the next actor with the same name; null
  /// if they become dead letters} In a cluster, the result is always null, because the cluster
  /// keeps the messages: see [dev.talma.remote.Extension#left].
  @Nullable LeftMessages leftMessagesOf(ActorRuntime<?> cell, ExitReason reason) {
    if (system.extension().isPresent() || !leavesMessages(cell, reason)) {
      return null;
    }
    Optional<ActorId> found = nameOf(cell);
    if (found.isEmpty()) {
      return null;
    }
    ActorType<?> type = types.get(found.get().type());
    return type == null ? null : new LeftMessages(this, owner.children(), type, found.get().name());
  }

  /// Frees the name of an actor that ends. If the actor has left messages, starts the next actor
  /// with this name, which gets these messages.
  void passName(ActorRuntime<?> former, LeftMessages leftMessages) {
    try {
      if (!leftMessages.pass(messages -> messages == null && freeName(former))) {
        startSuccessor(former, leftMessages);
      }
    } catch (Throwable failure) { // most likely the system closes
      Log.noSuccessor(former, failure);
      AtomicReference<@Nullable Envelope> left = new AtomicReference<>();
      boolean _ =
          leftMessages.pass(
              messages -> {
                left.set(messages);
                return freeName(former);
              });
      AskFailure why = new AskFailure.Failed(failure);
      Undeliverable.discard(former, left.get(), DeadLetter.Reason.STOPPED, why);
    }
  }

  private boolean freeName(ActorCell<?> former) {
    owner.children().freeName(former);
    return true;
  }

  /// Starts the next actor with this name. The new actor has the blueprint of the former actor, as
  /// after a restart. This method does not call the [factory][ActorType#factory()] of the type,
  /// because the factory is code of the user and may block.
  private void startSuccessor(ActorCell<?> former, LeftMessages leftMessages) {
    ActorRuntime<?> next = system.cell(owner, former.givenName, former.blueprint);
    boolean _ =
        leftMessages.pass(
            messages -> {
              owner.children().replace(former, next);
              next.inherit(messages);
              return true;
            });
    system.begin(next, prepare(leftMessages.type, leftMessages.name, Optional.empty()));
  }

  /// {@return the type and name of an actor; empty if the actor is not a named actor}
  Optional<ActorId> nameOf(ActorCell<?> cell) {
    return cell.givenName == null || cell.owner != owner
        ? Optional.empty()
        : Optional.ofNullable(idIn(cell.givenName));
  }

  /// {@return the type and name in a step of a path; null if the step does not belong to a named
  /// actor}
  private static @Nullable ActorId idIn(String step) {
    int colon = step.indexOf(':');
    return colon < 0 || step.indexOf('/') >= 0
        ? null
        : new ActorId(step.substring(0, colon), Names.nameIn(step));
  }

  /// {@return the type and name of a named actor whose type this system knows; null for another
  /// actor}
  @Nullable ActorId named(AbstractActorRef<?> reference) {
    ActorId id = idIn(reference.path().substring(1));
    return id != null && types.containsKey(id.type()) ? id : null;
  }

  /// {@return the type and name of a durable actor; null for another actor}
  @Nullable ActorId durable(AbstractActorRef<?> reference) {
    ActorId id = named(reference);
    ActorType<?> type = id == null ? null : types.get(id.type());
    return type != null && type.isDurable() ? id : null;
  }

  @Nullable ActorType<?> type(String name) {
    return types.get(name);
  }

  /// {@return the type and name of the actor to which a reference leads}
  ///
  /// @throws IllegalArgumentException if the actor is not a named actor
  ActorId identify(ActorRef<?> reference) {
    if (reference instanceof ViaRef<?> via && via.named != null) {
      return via.named;
    }
    ActorId id = idIn(AbstractActorRef.of(reference).path().substring(1));
    if (id == null) {
      throw new IllegalArgumentException(
          reference
              + " is no named actor, so no reference to it can be stored: it does not survive the"
              + " end of its process. Store a reference from system.actor(type, name)");
    }
    return id;
  }

  /// Starts a named actor that has to run even if it gets no message. In a cluster, its owner node
  /// starts it.
  void wake(ActorId actor) {
    ActorType<?> type = types.get(actor.type());
    if (type != null) {
      wake(type, actor.name());
    }
  }

  private <M> void wake(ActorType<M> type, String name) {
    ActorRef<M> actor = system.actor(type, name); // which starts it, except in a cluster
    if (system.extension().isPresent()) {
      SystemCalls.send(actor, new WakeUp());
    }
  }

  /// {@return a reference that looks up the named actor at each use, and starts the actor if it
  /// does not run}
  ActorRef<?> refer(ActorId actor) {
    return new ViaRef<>(system, actor.toString(), () -> Optional.of(resolve(actor)), actor);
  }

  /// {@return the present actor with this type and name}
  @SuppressWarnings("unchecked") // the code that reads the stored value checks the protocol
  ActorRef<Object> resolve(ActorId actor) {
    ActorType<?> type = types.get(actor.type());
    if (type == null) {
      throw new IllegalStateException(
          "A stored reference leads to "
              + actor
              + ", and this system does not know its type yet; name it in SystemSettings.withTypes");
    }
    return (ActorRef<Object>) system.actor(type, actor.name());
  }

  @SuppressWarnings("unchecked") // learn() has checked the protocol of the type
  private static <M> ActorRef<M> typed(ActorCell<?> cell) {
    return (ActorRef<M>) cell;
  }
}
