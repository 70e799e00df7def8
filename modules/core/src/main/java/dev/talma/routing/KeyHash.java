package dev.talma.routing;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Computes the `hashCode` that a key would have if each enum in it were replaced by its name. The
/// `hashCode` of an enum differs between JVMs, so two processes would choose different routees.
///
/// A key without an enum gets its own `hashCode`.
final class KeyHash {
  /// The accessors of a record. There are none if the record has its own `hashCode`, because its
  /// `equals` may then ignore a component. The compiler's `hashCode` is final.
  private static final ClassValue<List<Method>> ACCESSORS =
      new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
          List<Method> all =
              Stream.of(type.getRecordComponents()).map(RecordComponent::getAccessor).toList();
          try {
            return Modifier.isFinal(type.getMethod("hashCode").getModifiers())
                    && all.stream().allMatch(Method::trySetAccessible)
                ? all
                : List.of();
          } catch (NoSuchMethodException e) {
            throw new AssertionError(e); // Object declares the method
          }
        }
      };

  private KeyHash() {}

  static int of(@Nullable Object key) {
    return switch (key) {
      case null -> 0;
      case Enum<?> constant -> constant.name().hashCode();
      case List<?> list -> ofSequence(1, list);
      case Set<?> set -> set.stream().mapToInt(KeyHash::of).sum();
      case Map<?, ?> map -> map.entrySet().stream().mapToInt(KeyHash::of).sum();
      case Record record -> ofRecord(record);
      case Map.Entry<?, ?> entry -> of(entry.getKey()) ^ of(entry.getValue());
      case Optional<?> optional -> of(optional.orElse(null));
      default -> key.hashCode();
    };
  }

  private static int ofSequence(int seed, List<? extends @Nullable Object> parts) {
    int hash = seed;
    for (Object each : parts) {
      hash = 31 * hash + of(each);
    }
    return hash;
  }

  private static int ofRecord(Record record) {
    int own = record.hashCode();
    int usual = 0;
    List<@Nullable Object> parts = new ArrayList<>();
    for (Method accessor : ACCESSORS.get(record.getClass())) {
      Object part;
      try {
        part = accessor.invoke(record);
      } catch (ReflectiveOperationException _) { // an accessor of the program has thrown
        return own;
      }
      parts.add(part);
      usual = 31 * usual + (part == null ? 0 : part.hashCode());
    }
    // A program may declare its own hashCode as final, too.
    return usual == own ? ofSequence(0, parts) : own;
  }
}
