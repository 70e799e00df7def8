package dev.talma.otp;

import dev.talma.Actor;
import dev.talma.ActorOwner;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Cancellable;
import dev.talma.Restart;
import dev.talma.plumbing.OutputGuard;
import dev.talma.plumbing.SafeToString;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Finds actors by key: the module `Registry` of Elixir. There are two kinds. In a
/// [UniqueRegistry], a key is the name of one member. In a [DuplicateRegistry], a key is the name
/// of a group.
///
/// {@snippet :
/// UniqueRegistry<String, Cart> carts = Registry.unique(system, "carts");
/// ActorRef<Cart> cart = system.spawn(cart());
/// carts.register("anna", cart);
/// Optional<ActorRef<Cart>> found = carts.lookup("anna");
/// }
///
/// Lookups never return members that have ended. When a monitor, a link, a failed ask or
/// `awaitTermination` reports the end of a member, look-ups no longer find the member, and its keys
/// are free.
///
/// *Threading*: any thread may call these methods. A look-up needs neither a message nor a lock. A
/// registration takes a lock for a short time, and does not wait for a reply.
///
/// *Life cycle*: each registry has an actor, which monitors the members. If this actor crashes, it
/// restarts, and no registration is lost. When this actor ends, look-ups find nothing and
/// registrations fail, but the members continue. If a supervisor starts the registry again, the
/// registry is empty. Members that have to register again can monitor [#ref()].
///
/// @param <K> the type of the keys, with `equals` and `hashCode`
/// @param <M> the type of the messages that all members understand. A member may understand other
///   messages, too
public abstract sealed class Registry<K, M> permits UniqueRegistry, DuplicateRegistry {
  private static final Restart SUPERVISION = Restart.upTo(3).within(Duration.ofSeconds(5));

  final String name;
  final Mutex mutex = new Mutex();

  private final RegistryListeners<K, M> listeners = new RegistryListeners<>(mutex);

  private volatile @Nullable RegistryTable<K, M> table;
  private volatile @Nullable ActorSystem system;

  Registry(String name) {
    this.name = Objects.requireNonNull(name, "name");
  }

  // --- starting

  /// Starts a registry of names.
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the registry's actor among the actors of the owner
  /// @param <K> the type of the keys
  /// @param <M> the type of the members' messages
  /// @return the registry
  public static <K, M> UniqueRegistry<K, M> unique(ActorOwner owner, String name) {
    UniqueRegistry<K, M> registry = new UniqueRegistry<>(name);
    launch(registry, owner);
    return registry;
  }

  /// {@return a registry of names that does not run yet} To start the registry with a supervisor,
  /// use [#childSpec(String)].
  ///
  /// @param name the name in logs and exceptions
  /// @param <K> the type of the keys
  /// @param <M> the type of the members' messages
  public static <K, M> UniqueRegistry<K, M> unique(String name) {
    return new UniqueRegistry<>(name);
  }

  /// Starts a registry of groups.
  ///
  /// @param owner the owner: a system, a context or a scope
  /// @param name the name of the registry's actor among the actors of the owner
  /// @param <K> the type of the keys
  /// @param <M> the type of the members' messages
  /// @return the registry
  public static <K, M> DuplicateRegistry<K, M> duplicate(ActorOwner owner, String name) {
    DuplicateRegistry<K, M> registry = new DuplicateRegistry<>(name);
    launch(registry, owner);
    return registry;
  }

  /// {@return a registry of groups that does not run yet} To start the registry with a supervisor,
  /// use [#childSpec(String)].
  ///
  /// @param name the name in logs and exceptions
  /// @param <K> the type of the keys
  /// @param <M> the type of the members' messages
  public static <K, M> DuplicateRegistry<K, M> duplicate(String name) {
    return new DuplicateRegistry<>(name);
  }

  /// {@return an actor that runs this registry} Spawn this actor to start the registry. While this
  /// actor runs, a second actor of the same registry does not start. A new actor begins with an
  /// empty registry. If the actor has a [supervision][Actor#supervised(dev.talma.Supervision)] and
  /// restarts, the registrations are kept.
  public Actor<?> actor() {
    return GenServer.actor(() -> new RegistryServer<>(this));
  }

  /// {@return this registry as the child of a supervisor} Declare the registry before the children
  /// that use the registry.
  ///
  /// @param id the id of the child
  public ChildSpec<?> childSpec(String id) {
    return ChildSpec.server(id, () -> new RegistryServer<>(this));
  }

  private static <K, M> void launch(Registry<K, M> registry, ActorOwner owner) {
    String name = registry.name;
    ActorRef<RegistryMessage> _ =
        Start.orThrow(
            name,
            Start.start(
                () -> new RegistryServer<>(registry),
                Optional.empty(),
                actor -> owner.spawn(name, actor.supervised(SUPERVISION))));
  }

  /// Called when the registry's actor starts or restarts. {@return the registrations and locks of
  /// the registry}
  final RegistryTable<K, M> begin(ActorRef<RegistryMessage> server, ActorSystem home) {
    return mutex.get(() -> {
      RegistryTable<K, M> former = table;
      if (former != null && former.server.equals(server)) {
        return former;
      }
      if (former != null && !former.server.isEnding()) {
        throw new IllegalStateException(this + " already runs, as " + former.server);
      }
      system = home;
      RegistryTable<K, M> empty = new RegistryTable<>(server, listeners);
      table = empty;
      return empty;
    });
  }

  // --- registering

  /// Removes a registration.
  ///
  /// @param key the key
  /// @param member the member that has the key
  /// @return whether the member had the key
  public final boolean unregister(K key, ActorRef<? super M> member) {
    if (!OutputGuard.current().allowsCall("Registry.unregister")) {
      return false;
    }
    RegistryKey<K> place = RegistryKey.of(key);
    ActorRef<?> actor = resolve(member);
    RegistryTable<K, M> current = running();
    return current != null && mutex.get(() -> current.unregister(place, actor));
  }

  /// Removes all registrations of a member.
  ///
  /// @param member the member
  public final void unregister(ActorRef<? super M> member) {
    if (!OutputGuard.current().allowsCall("Registry.unregister")) {
      return;
    }
    ActorRef<?> actor = resolve(member);
    RegistryTable<K, M> current = running();
    if (current != null) {
      mutex.run(() -> current.removeAll(actor));
      current.server.send(new RegistryMessage.Demonitor(actor));
    }
  }

  /// Changes the value of a registration atomically.
  ///
  /// @param key the key
  /// @param member the member that has the key
  /// @param type the type of the value
  /// @param change computes the new value from the old value; called again if another thread
  ///   changed the value in the meantime
  /// @param <V> the type of the value
  /// @return the new value
  /// @throws NotRegisteredException if the member does not have the key, or the registration has no
  ///   value
  /// @throws ClassCastException if the value is of another type
  public final <V> V updateValue(
      K key, ActorRef<? super M> member, Class<V> type, UnaryOperator<V> change) {
    OutputGuard.current().beforeCall("Registry.updateValue");
    Objects.requireNonNull(change, "change");
    ActorRef<?> actor = resolve(member);
    var entry = at(key).filter(each -> each.member.equals(actor)).findFirst().orElse(null);
    while (true) {
      Object old = entry == null ? null : entry.value.get();
      if (entry == null || old == null) {
        throw new NotRegisteredException(
            member
                + " has no value under "
                + SafeToString.of(key)
                + " in "
                + this
                + "; nothing was changed");
      }
      V next = Objects.requireNonNull(change.apply(type.cast(old)), "the new value");
      if (entry.value.compareAndSet(old, next)) {
        return next;
      }
    }
  }

  /// {@return the actor that a reference leads to now} The registry does not keep references that
  /// look up a name at each use, because such a reference could look up itself.
  @SuppressWarnings("unchecked") // the actor takes the same messages as the reference
  final ActorRef<M> resolve(ActorRef<? super M> reference) {
    Objects.requireNonNull(reference, "member");
    RegistryTable<K, M> current = running();
    return current == null
            || reference.isEnding()
            || system().find(reference.path()).filter(reference::equals).isPresent()
        ? (ActorRef<M>) reference
        : (ActorRef<M>)
            AskWithoutDeadline.ask(current.server, new RegistryMessage.Resolve(reference));
  }

  /// As [#resolve(ActorRef)], but throws if the actor has ended.
  final ActorRef<M> resolveLiving(ActorRef<? super M> reference) {
    ActorRef<M> member = resolve(reference);
    if (member.isEnding()) {
      throw hasEnded(reference);
    }
    return member;
  }

  private NotRegisteredException hasEnded(ActorRef<?> member) {
    return new NotRegisteredException(member + " has ended, and was not registered in " + this);
  }

  /// Called after a registration: throws if the member or the registry has ended in the meantime.
  final void requireLiving(RegistryTable<K, M> in, ActorRef<?> member) {
    if (member.isEnding()) {
      mutex.run(() -> in.removeAll(member));
      throw hasEnded(member);
    }
    if (in.server.isEnding()) {
      throw new NotRegisteredException(notRunning() + "; " + member + " was not registered");
    }
  }

  /// Called when a member has ended: removes all its registrations.
  final void removeAll(ActorRef<?> member) {
    RegistryTable<K, M> current = table;
    if (current != null) {
      mutex.run(() -> current.removeAll(member));
    }
  }

  final boolean hasMember(ActorRef<?> member) {
    RegistryTable<K, M> current = table;
    return current != null && mutex.get(() -> !current.of(member).isEmpty());
  }

  // --- locks

  /// Waits for the lock on a key. Only one caller at a time can have the lock. The other callers
  /// wait, in the order of their calls.
  ///
  /// {@snippet :
  /// try (var _ = carts.lock("anna")) {
  ///   checkOut("anna"); // no other caller has the lock on "anna" now
  /// }
  /// }
  ///
  /// Closing the lock releases it. If the actor that has the lock ends, the lock is released, too.
  /// An actor may keep the lock while it handles several messages. Locks are independent of
  /// registrations: a caller can lock a key that no member has.
  ///
  /// @param key the key
  /// @return the lock; close the lock to release it
  /// @throws IllegalStateException if the caller already has this lock, or the registry was never
  ///   started
  /// @throws dev.talma.AskInterruptedException if the waiting thread is interrupted
  /// @throws dev.talma.AskException if the registry has ended, or the registry's actor crashes
  ///   during the wait
  public final RegistryLock lock(K key) {
    return lock(key, Start.FOREVER);
  }

  /// As [#lock(Object)], with a timeout.
  ///
  /// @param key the key
  /// @param timeout the longest wait; positive
  /// @return the lock; close the lock to release it
  /// @throws IllegalStateException as for [#lock(Object)]
  /// @throws dev.talma.AskTimeoutException if the timeout expires
  /// @throws dev.talma.AskException as for [#lock(Object)]
  /// @throws IllegalArgumentException if the timeout is not positive
  public final RegistryLock lock(K key, Duration timeout) {
    RegistryKey<K> place = RegistryKey.of(key);
    ActorRef<RegistryMessage> server = started().server;
    RegistryLock lock = new RegistryLock(server, key);
    boolean locked = false;
    try {
      locked = server.ask(new RegistryMessage.Lock(place, lock), timeout);
    } finally {
      if (!locked) {
        lock.close(); // the registry may have granted the lock just when the caller gave up
      }
    }
    if (!locked) {
      throw new IllegalStateException("The caller already has the " + lock);
    }
    return lock;
  }

  /// For the registry's actor.
  final RegistryLocks locks() {
    return started().locks;
  }

  // --- reading

  /// {@return the value of a registration; empty if there is no registration or no value}
  ///
  /// @param key the key
  /// @param member the member that has the key
  /// @param type the type of the value
  /// @param <V> the type of the value
  /// @throws ClassCastException if the value is of another type
  public final <V> Optional<V> value(K key, ActorRef<? super M> member, Class<V> type) {
    ActorRef<?> actor = resolve(member);
    return at(key)
        .filter(entry -> entry.member.equals(actor))
        .findFirst()
        .map(entry -> entry.value.get())
        .map(type::cast);
  }

  /// {@return the keys of a member, in the order of registration; empty if the member has ended}
  ///
  /// @param member the member
  public final List<K> keys(ActorRef<? super M> member) {
    ActorRef<?> actor = resolve(member);
    RegistryTable<K, M> current = running();
    return current == null || actor.isEnding()
        ? List.of()
        : mutex.get(() -> current.of(actor).stream().map(RegistryTable.Entry::key).toList());
  }

  /// {@return all keys that have a member, in no particular order}
  public final Set<K> registered() {
    return all().map(RegistryTable.Entry::key).collect(Collectors.toUnmodifiableSet());
  }

  /// {@return all registrations, in no particular order} The result may lack registrations that
  /// other threads make during the call.
  public final List<Registration<K, M>> entries() {
    return all().map(Registry::shown).toList();
  }

  /// {@return the number of registrations} This call takes O(n) time.
  public final int count() {
    return (int) all().count();
  }

  /// {@return the number of members that have the given key}
  ///
  /// @param key the key
  public final int count(K key) {
    return (int) at(key).count();
  }

  final Stream<RegistryTable.Entry<K, M>> at(K key) {
    RegistryKey<K> place = RegistryKey.of(key);
    RegistryTable<K, M> current = running();
    return current == null ? Stream.empty() : current.at(place);
  }

  private Stream<RegistryTable.Entry<K, M>> all() {
    RegistryTable<K, M> current = running();
    return current == null ? Stream.empty() : current.all();
  }

  static <K, M> Registration<K, M> shown(RegistryTable.Entry<K, M> entry) {
    return new Registration<>(entry.key(), entry.member, Optional.ofNullable(entry.value.get()));
  }

  // --- events

  /// Subscribes an actor to the registry: the listener gets an event for each new registration and
  /// for each end of a registration. The events arrive in the order of these changes. The
  /// subscription ends when the listener ends. The subscription continues when the listener or the
  /// registry's actor restarts. A listener may call this method again, for example at each restart,
  /// and still gets each event only once.
  ///
  /// @param listener gets the events; if the mailbox of the listener is full and rejects messages,
  ///   the listener misses events
  /// @return an object that ends the subscription. The object has no effect after a later call of
  ///   this method with the same listener
  public final Cancellable listen(ActorRef<? super RegistryEvent<K, M>> listener) {
    OutputGuard.current().beforeCall("Registry.listen");
    return listeners.add(Objects.requireNonNull(listener, "listener"));
  }

  // --- life cycle

  /// {@return the registry's actor, for example to monitor it}
  ///
  /// @throws IllegalStateException if the registry was never started
  public final ActorRef<?> ref() {
    return started().server;
  }

  private RegistryTable<K, M> started() {
    RegistryTable<K, M> current = table;
    if (current == null) {
      throw new IllegalStateException(notRunning());
    }
    return current;
  }

  /// Stops the registry and waits for its end. The members continue.
  public final void stop() {
    GenServer.stop(ref());
  }

  final ActorSystem system() {
    ActorSystem current = system;
    if (current == null) {
      throw new IllegalStateException(notRunning());
    }
    return current;
  }

  /// {@return the registrations; null if the registry does not run}
  final @Nullable RegistryTable<K, M> running() {
    RegistryTable<K, M> current = table;
    return current == null || current.server.isEnding() ? null : current;
  }

  final RegistryTable<K, M> requireRunning(ActorRef<?> member) {
    RegistryTable<K, M> current = running();
    if (current == null) {
      throw new NotRegisteredException(notRunning() + "; " + member + " was not registered");
    }
    return current;
  }

  final String notRunning() {
    return this + " does not run";
  }

  /// Called by tests. {@return whether no registrations and locks are left, not even of actors that
  /// have ended}
  final boolean isEmpty() {
    RegistryTable<K, M> current = table;
    return current == null || mutex.get(current::isEmpty);
  }

  /// {@return the name}
  @Override
  public String toString() {
    return "registry " + name;
  }
}
