package dev.talma.otp;

import dev.talma.ActorRef;
import java.util.Optional;

/// A change in a [Registry].
///
/// @param <K> the type of the keys
/// @param <M> the type of the members' messages
/// @see Registry#listen(ActorRef)
public sealed interface RegistryEvent<K, M> {

  /// {@return the key}
  K key();

  /// {@return the member}
  ActorRef<M> member();

  /// A member was registered.
  ///
  /// @param key the key
  /// @param member the member
  /// @param value the value of the registration; empty if the registration has no value
  /// @param <K> the type of the keys
  /// @param <M> the type of the members' messages
  record Registered<K, M>(K key, ActorRef<M> member, Optional<Object> value)
      implements RegistryEvent<K, M> {}

  /// A member was unregistered, or has ended.
  ///
  /// @param key the key
  /// @param member the member
  /// @param <K> the type of the keys
  /// @param <M> the type of the members' messages
  record Unregistered<K, M>(K key, ActorRef<M> member) implements RegistryEvent<K, M> {}
}
