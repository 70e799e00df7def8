package dev.talma.otp;

import java.util.Objects;

/// A key of a registry, with its hash code at the time of registration. With the stored hash code,
/// the registry finds the key even if the user's object has changed or its `hashCode` throws.
record RegistryKey<K>(K key, int hash) {
  static <K> RegistryKey<K> of(K key) {
    return new RegistryKey<>(key, Objects.requireNonNull(key, "key").hashCode());
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public boolean equals(Object other) {
    return this == other
        || (other instanceof RegistryKey<?>(Object another, int anotherHash)
            && hash == anotherHash
            && key.equals(another));
  }
}
