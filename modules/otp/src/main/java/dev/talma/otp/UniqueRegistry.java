package dev.talma.otp;

import dev.talma.ActorRef;
import dev.talma.plumbing.OutputGuard;
import dev.talma.plumbing.SafeToString;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/// A registry in which a key is the name of one living member. A member may have several keys.
///
/// @param <K> the type of the keys
/// @param <M> the type of the members' messages
/// @see Registry#unique(dev.talma.ActorOwner, String)
public final class UniqueRegistry<K, M> extends Registry<K, M> {

  UniqueRegistry(String name) {
    super(name);
  }

  /// Registers an actor under a key. If several callers use the same key at the same time, exactly
  /// one succeeds. If the actor already has the key, nothing changes. An actor may therefore
  /// register itself at each start and restart.
  ///
  /// @param key the key
  /// @param member the actor
  /// @throws AlreadyRegisteredException if another living actor has the key
  /// @throws NotRegisteredException if the member has ended, or the registry does not run
  public void register(K key, ActorRef<? super M> member) {
    register(key, member, Optional.empty());
  }

  /// As [#register(Object, ActorRef)], with a value. If the actor already has the key, the new
  /// value replaces the old value.
  ///
  /// @param key the key
  /// @param member the actor
  /// @param value the value; it should be immutable
  /// @throws AlreadyRegisteredException if another living actor has the key
  /// @throws NotRegisteredException if the member has ended, or the registry does not run
  public void register(K key, ActorRef<? super M> member, Object value) {
    register(key, member, Optional.of(value));
  }

  private void register(K key, ActorRef<? super M> member, Optional<Object> value) {
    ActorRef<M> holder = enter(key, member, value.orElse(null));
    if (holder != null) {
      throw taken(key, holder);
    }
  }

  /// As [#register(Object, ActorRef)], but returns the other actor instead of throwing an
  /// exception.
  ///
  /// @param key the key
  /// @param member the actor
  /// @return the other actor that has the key; empty if the member has the key now
  /// @throws AlreadyRegisteredException if [#start] is just starting the other actor
  /// @throws NotRegisteredException if the member has ended, or the registry does not run
  public Optional<ActorRef<M>> tryRegister(K key, ActorRef<? super M> member) {
    return Optional.ofNullable(enter(key, member, null));
  }

  /// {@return the other actor that has the key; null if the member has the key now}
  private @Nullable ActorRef<M> enter(K key, ActorRef<? super M> member, @Nullable Object value) {
    OutputGuard.current().beforeCall("Registry.register");
    RegistryKey<K> place = RegistryKey.of(key);
    ActorRef<M> actor = resolveLiving(member);
    RegistryTable<K, M> current = requireRunning(member);
    ActorRef<M> holder =
        mutex.get(() -> {
          if (current.renew(place, actor, value)) {
            return null;
          }
          ActorRef<M> other = holder(current, place);
          if (other == null) {
            current.add(place, actor, value);
          }
          return other;
        });
    if (holder == null) {
      requireLiving(current, actor);
    }
    return holder;
  }

  /// Called under the mutex. {@return the living actor that has the key, or null}
  private @Nullable ActorRef<M> holder(RegistryTable<K, M> in, RegistryKey<K> key) {
    if (in.reserved.contains(key)) {
      throw new AlreadyRegisteredException(
          SafeToString.of(key.key())
              + " is taken in "
              + this
              + " by an actor that is just starting",
          null);
    }
    in.sweep(key);
    return in.at(key).findFirst().map(entry -> entry.member).orElse(null);
  }

  private AlreadyRegisteredException taken(K key, ActorRef<?> holder) {
    return new AlreadyRegisteredException(
        SafeToString.of(key) + " is taken in " + this + " by " + holder, holder);
  }

  /// Starts an actor and registers it. The registry reserves the key before the start. So if
  /// several callers use the same key at the same time, only one of them starts an actor. If the
  /// start fails, the key is free again.
  ///
  /// {@snippet :
  /// ActorRef<Cart> berta = carts.start("berta", () -> system.spawn(cart()));
  /// }
  ///
  /// @param key the key. Lookups find the actor when `start` has returned
  /// @param start starts the actor and returns its reference. If this function throws, the caller
  ///   gets the exception
  /// @param <A> the type of the reference
  /// @return the reference to the actor
  /// @throws AlreadyRegisteredException if another actor has the key; nothing was started
  /// @throws NotRegisteredException if the registry does not run. If the registry ends during the
  ///   start, the new actor is killed
  public <A extends ActorRef<? super M>> A start(K key, Supplier<? extends A> start) {
    OutputGuard.current().beforeCall("UniqueRegistry.start");
    RegistryKey<K> place = RegistryKey.of(key);
    Objects.requireNonNull(start, "start");
    RegistryTable<K, M> current = reserve(place);
    A started = null;
    boolean registered = false;
    try {
      started = Objects.requireNonNull(start.get(), "the started actor");
      ActorRef<M> actor = resolveLiving(started);
      mutex.run(() -> current.add(place, actor, null));
      requireLiving(current, actor);
      registered = true;
      return started;
    } finally {
      if (started != null && !registered) {
        started.kill();
      }
      mutex.run(() -> current.reserved.remove(place));
    }
  }

  private RegistryTable<K, M> reserve(RegistryKey<K> key) {
    RegistryTable<K, M> current = running();
    if (current == null) {
      throw new NotRegisteredException(
          notRunning() + "; nothing was started for " + SafeToString.of(key.key()));
    }
    mutex.run(() -> {
      ActorRef<M> holder = holder(current, key);
      if (holder != null) {
        throw taken(key.key(), holder);
      }
      current.reserved.add(key);
    });
    return current;
  }

  /// {@return the actor that has a key; empty if there is none}
  ///
  /// @param key the key
  public Optional<ActorRef<M>> lookup(K key) {
    return at(key).findFirst().map(entry -> entry.member);
  }

  /// {@return the value of the registration of a key; empty if there is no registration or no
  /// value}
  ///
  /// @param key the key
  /// @param type the type of the value
  /// @param <V> the type of the value
  /// @throws ClassCastException if the value is of another type
  public <V> Optional<V> value(K key, Class<V> type) {
    return at(key).findFirst().map(entry -> entry.value.get()).map(type::cast);
  }

  /// {@return a reference that looks the key up at each use} The reference always leads to the
  /// actor that has the key now. While no actor has the key, the reference behaves like a reference
  /// to an actor that has ended. See [dev.talma.ActorSystem#via(String, Supplier)].
  ///
  /// @param key the key
  /// @throws IllegalStateException if the registry was never started
  public ActorRef<M> via(K key) {
    Objects.requireNonNull(key, "key");
    return system().via(name + "/" + key, () -> lookup(key));
  }
}
