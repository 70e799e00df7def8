package dev.talma.otp;

import dev.talma.ActorRef;
import java.util.Optional;

/// Describes a registration in a [Registry] at one moment: a key, the member that has the key, and
/// perhaps a value. Immutable. Two instances are never equal.
///
/// @param <K> the type of the keys
/// @param <M> the type of the members' messages
public final class Registration<K, M> {
  private final K key;
  private final ActorRef<M> member;
  private final Optional<Object> value;

  Registration(K key, ActorRef<M> member, Optional<Object> value) {
    this.key = key;
    this.member = member;
    this.value = value;
  }

  /// {@return the key}
  public K key() {
    return key;
  }

  /// {@return the actor that has the key}
  public ActorRef<M> member() {
    return member;
  }

  /// {@return the value of the registration; empty if the registration has no value}
  public Optional<Object> value() {
    return value;
  }

  /// {@return the key, the member and the value}
  @Override
  public String toString() {
    return key + " -> " + member + value.map(present -> " (" + present + ")").orElse("");
  }
}
