package dev.talma.codec.format;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Compares two beans by their fields. Their JSON can differ without any change, because a getter
/// may read the clock.
final class SameFields {
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Reflection.lineage(type)
              .flatMap(it -> Stream.of(it.getDeclaredFields()))
              .filter(it -> !Modifier.isStatic(it.getModifiers()))
              .toList();
        }
      };

  private SameFields() {}

  /// {@return true only if the two values certainly have the same content}
  static boolean test(@Nullable Object a, @Nullable Object b, int depth) {
    if (a == b || a == null || b == null || depth > Writing.DEPTH) {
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
    if (a.getClass() != b.getClass() || !Jackson.isBean(a.getClass())) {
      return Scalar.of(a.getClass()) != null && a.equals(b); // another equals may compare only ids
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
