package dev.talma.otp;

import dev.talma.ActorRef;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentNavigableMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// The registrations of a registry, from the start of the registry's actor to its end. Writers hold
/// the mutex of the registry. Readers need no mutex.
final class RegistryTable<K, M> {
  /// The registry's actor. The reference stays the same when the actor restarts.
  final ActorRef<RegistryMessage> server;

  /// The registrations of each key, in the order of registration.
  private final ConcurrentHashMap<RegistryKey<K>, ConcurrentNavigableMap<Long, Entry<K, M>>> byKey =
      new ConcurrentHashMap<>();

  /// The registrations of each member; guarded by the mutex.
  private final Map<ActorRef<?>, Map<RegistryKey<K>, Entry<K, M>>> byMember = new HashMap<>();

  /// The keys that are reserved, because [UniqueRegistry#start] is just starting their members;
  /// guarded by the mutex.
  final Set<RegistryKey<K>> reserved = new HashSet<>();

  /// Only the registry's actor uses this field.
  final RegistryLocks locks = new RegistryLocks();

  private long registrations;

  private final RegistryListeners<K, M> listeners;

  RegistryTable(ActorRef<RegistryMessage> server, RegistryListeners<K, M> listeners) {
    this.server = server;
    this.listeners = listeners;
  }

  /// One registration.
  static final class Entry<K, M> {
    final RegistryKey<K> place;
    final ActorRef<M> member;
    final long number;
    final AtomicReference<@Nullable Object> value;

    Entry(RegistryKey<K> place, ActorRef<M> member, long number, @Nullable Object value) {
      this.place = place;
      this.member = member;
      this.number = number;
      this.value = new AtomicReference<>(value);
    }

    K key() {
      return place.key();
    }

    /// {@return whether lookups find this registration} Lookups never find a member that has ended.
    boolean isVisible() {
      return !member.isEnding();
    }
  }

  // --- reading

  /// {@return the registrations of a key in the order of registration, without members that have
  /// ended}
  Stream<Entry<K, M>> at(RegistryKey<K> key) {
    var entries = byKey.get(key);
    return entries == null ? Stream.empty() : entries.values().stream().filter(Entry::isVisible);
  }

  Stream<Entry<K, M>> all() {
    return byKey.values().stream()
        .flatMap(entries -> entries.values().stream())
        .filter(Entry::isVisible);
  }

  // --- under the mutex

  @Nullable Entry<K, M> find(RegistryKey<K> key, ActorRef<?> member) {
    var own = byMember.get(member);
    return own == null ? null : own.get(key);
  }

  /// {@return the registrations of a member, in the order of registration}
  List<Entry<K, M>> of(ActorRef<?> member) {
    var own = byMember.get(member);
    return own == null ? List.of() : List.copyOf(own.values());
  }

  Collection<ActorRef<?>> members() {
    return List.copyOf(byMember.keySet());
  }

  /// Frees a key from members that have ended: removes their registrations.
  void sweep(RegistryKey<K> key) {
    var entries = byKey.get(key);
    if (entries != null) {
      entries.values().stream().filter(entry -> !entry.isVisible()).toList().forEach(this::drop);
    }
  }

  /// Changes the value of a registration, if the member has the key. {@return whether the member
  /// has the key} After a restart, an actor still has its keys. If the actor registers itself
  /// again, this method only changes the value.
  boolean renew(RegistryKey<K> key, ActorRef<M> member, @Nullable Object value) {
    var entry = find(key, member);
    if (entry != null && value != null) {
      entry.value.set(value);
    }
    return entry != null;
  }

  /// Adds a registration. All entries of a key share one key object, so the table finds the entries
  /// without calling the user's `equals`.
  void add(RegistryKey<K> key, ActorRef<M> member, @Nullable Object value) {
    var entries = byKey.computeIfAbsent(key, _ -> new ConcurrentSkipListMap<>());
    RegistryKey<K> place = entries.isEmpty() ? key : entries.firstEntry().getValue().place;
    var entry = new Entry<>(place, member, registrations++, value);
    byMember.computeIfAbsent(member, _ -> new LinkedHashMap<>(4)).put(place, entry);
    entries.put(entry.number, entry);
    server.send(new RegistryMessage.Monitor(member)); // removes the member if it has ended
    listeners.publish(
        server, new RegistryEvent.Registered<>(key.key(), member, Optional.ofNullable(value)));
  }

  /// Removes a registration. {@return whether the member had the key}
  boolean unregister(RegistryKey<K> key, ActorRef<?> member) {
    var entry = find(key, member);
    if (entry == null) {
      return false;
    }
    drop(entry);
    server.send(new RegistryMessage.Demonitor(member));
    return entry.isVisible();
  }

  /// Removes all registrations of a member.
  void removeAll(ActorRef<?> member) {
    for (var entry : of(member)) {
      try {
        drop(entry);
      } catch (RuntimeException
          | StackOverflowError broken) { // the hashCode or equals of a key has thrown
        ServerLog.keyFailed(server, member, broken);
      }
    }
  }

  private void drop(Entry<K, M> entry) {
    remove(entry);
    listeners.publish(server, new RegistryEvent.Unregistered<>(entry.key(), entry.member));
  }

  private void remove(Entry<K, M> entry) {
    var entries = byKey.get(entry.place);
    if (entries != null && entries.remove(entry.number) != null && entries.isEmpty()) {
      byKey.remove(entry.place);
    }
    var own = byMember.get(entry.member);
    if (own != null && own.remove(entry.place, entry) && own.isEmpty()) {
      byMember.remove(entry.member);
    }
  }

  /// {@return whether no registrations are left, not even of members that have ended}
  boolean isEmpty() {
    return byKey.isEmpty() && byMember.isEmpty() && reserved.isEmpty() && locks.isEmpty();
  }
}
