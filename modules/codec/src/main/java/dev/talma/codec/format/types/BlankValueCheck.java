package dev.talma.codec.format.types;

import dev.talma.plumbing.Values;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.util.Collection;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Implements [dev.talma.durable.Translator#isBlank]. It reads the fields, and runs no converter.
public final class BlankValueCheck {
  private BlankValueCheck() {}

  /// {@return whether a value is blank; false if a part of it cannot be read}
  public static boolean test(Object value) {
    try {
      return isBlank(value, Collections.newSetFromMap(new IdentityHashMap<>()));
    } catch (IllegalAccessException _) {
      return false;
    }
  }

  private static boolean isBlank(@Nullable Object value, Set<Object> seen)
      throws IllegalAccessException {
    return switch (value) {
      case null -> true;
      case Boolean _, Enum<?> _ -> true;
      case Number number -> number.doubleValue() == 0;
      case String text -> text.isEmpty();
      case Optional<?> held -> held.isEmpty();
      case Collection<?> all -> all.isEmpty();
      case Map<?, ?> all -> all.isEmpty();
      case Object _ when value.getClass().isArray() -> Array.getLength(value) == 0;
      case Object _ when value.getClass().getName().startsWith("java.") -> false;
      default -> !seen.add(value) || hasBlankFields(value, seen);
    };
  }

  /// A getter can store a `transient` field, so these fields count, too.
  private static boolean hasBlankFields(Object value, Set<Object> seen)
      throws IllegalAccessException {
    for (Field field : Values.fields(value.getClass())) {
      if (!field.trySetAccessible() || !isBlank(field.get(value), seen)) {
        return false;
      }
    }
    return true;
  }
}
