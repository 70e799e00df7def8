package dev.talma.codec.format.types;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/// Remembers facts about the members of classes, because each new system would otherwise read the same
/// annotations and class files again.
///
/// The facts are stored in the class that they describe, so they do not keep its class loader alive.
/// Keys and values must consist of the JDK's types and of that class's own members. If a fact about a
/// class of the JDK were an object of Talma, then it would keep Talma's class loader alive.
final class ClassMemo<K, V> {
  private final ClassValue<Map<K, V>> facts =
      new ClassValue<>() {
        @Override
        protected Map<K, V> computeValue(Class<?> owner) {
          return new ConcurrentHashMap<>();
        }
      };

  V get(Class<?> owner, K key, Supplier<V> compute) {
    return facts.get(owner).computeIfAbsent(key, _ -> compute.get());
  }
}
