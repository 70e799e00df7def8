package dev.talma.codec.format.copy;

import dev.talma.codec.format.types.JdkValues;
import dev.talma.codec.format.types.OptionalLibraryReflection;
import dev.talma.codec.format.types.Scalar;
import dev.talma.codec.format.types.WriteContext;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares two converted values by their fields. Their substitutes can differ without any change,
/// because a getter may read the clock, and an encryption may be random.
final class FieldEquality {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return OptionalLibraryReflection.lineage(type)
              .flatMap(it -> Stream.of(it.getDeclaredFields()))
              .filter(it -> !Modifier.isStatic(it.getModifiers()))
              .toList();
        }
      };

  private FieldEquality() {}

  /// {@return true only if the two values certainly have the same content}
  static boolean test(@Nullable Object a, @Nullable Object b, int depth) {
    if (a == b || a == null || b == null || depth > WriteContext.DEPTH) {
      return a == b;
    }
    if (a instanceof Map<?, ?> map && b instanceof Map<?, ?> other) {
      return test(map.keySet(), other.keySet(), depth + 1)
          && test(map.values(), other.values(), depth + 1);
    }
    if (a instanceof Collection<?> all && b instanceof Collection<?> others) {
      Iterator<?> other = others.iterator();
      return all.size() == others.size()
          && all.stream().allMatch(it -> test(it, other.next(), depth + 1));
    }
    if (a instanceof Optional<?> one && b instanceof Optional<?> other) {
      return test(one.orElse(null), other.orElse(null), depth + 1);
    }
    if (a instanceof Object[] all && b instanceof Object[] others) {
      return test(Arrays.asList(all), Arrays.asList(others), depth + 1);
    }
    Class<?> type = a.getClass();
    if (type != b.getClass()) {
      return false;
    }
    if (type.isArray()
        || Scalar.of(type) != null
        || JdkValues.of(type) != null
        || type.getName().equals("java.util.Date")) {
      return Objects.deepEquals(a, b); // another equals may compare only ids
    }

    try {
      for (Field each : FIELDS.get(a.getClass())) {
        if (!each.trySetAccessible() || !test(each.get(a), each.get(b), depth + 1)) {
          return false;
        }
      }
      return true;
    } catch (IllegalAccessException _) {
      return false;
    }
  }
}
