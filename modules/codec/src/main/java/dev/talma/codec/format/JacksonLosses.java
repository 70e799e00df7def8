package dev.talma.codec.format;

import java.lang.reflect.Field;
import java.math.BigDecimal;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/// Compares a value with what Jackson reads from its JSON, so that a loss fails the write instead
/// of showing after the next load. It compares classes, sizes, nulls, texts and numbers. The
/// precision of times is left to the format that the program has chosen.
final class JacksonLosses {
  private static final ClassValue<List<Field>> STORED =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Reflection.fields(type).stream()
              .filter(it -> !IgnoredFields.isIgnored(it) && !JacksonProbe.isHidden(it))
              .filter(Field::trySetAccessible)
              .toList();
        }
      };

  private final Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());

  private JacksonLosses() {}

  /// @throws IllegalArgumentException if `read` lacks a part of `value`
  static void check(Object value, @Nullable Object read, String path) {
    new JacksonLosses().compare(value, read, path);
  }

  private void compare(@Nullable Object value, @Nullable Object read, String path) {
    if (value == null || read == null) {
      require(isNothing(value) && isNothing(read), path);
    } else if (value instanceof Map<?, ?> all && read instanceof Map<?, ?> others) {
      require(all.size() == others.size(), path);
      all.forEach((key, each) -> compare(each, others.get(key), path));
    } else if (value instanceof Collection<?> all && read instanceof Collection<?> others) {
      compareElements(all, others, path);
    } else if (value instanceof Object[] all && read instanceof Object[] others) {
      compareElements(Arrays.asList(all), Arrays.asList(others), path);
    } else if (value instanceof Optional<?> held && read instanceof Optional<?> other) {
      compare(held.orElse(null), other.orElse(null), path);
    } else if (value instanceof BigDecimal amount && read instanceof BigDecimal other) {
      require(amount.compareTo(other) == 0, path);
    } else if (value instanceof Number && !(value instanceof BigDecimal)) {
      require(value.toString().equals(read.toString()), path); // JSON has no width of numbers
    } else if (value instanceof String || value instanceof Boolean || value instanceof Enum) {
      require(value.equals(read), path);
    } else if (Jackson.isBean(value.getClass())) {
      requireClass(value.getClass() == read.getClass(), value, path);
      compareFields(value, read, path);
    } else if (value.getClass().getName().startsWith("java.")) {
      requireClass(read.getClass().isInstance(value), value, path);
    }
  }

  private void compareElements(Collection<?> all, Collection<?> others, String path) {
    require(all.size() == others.size(), path);
    if (others instanceof Set) { // its order may be another one
      Set<Class<?>> classes = new HashSet<>();
      others.stream().filter(Objects::nonNull).forEach(it -> classes.add(it.getClass()));
      all.stream()
          .filter(Objects::nonNull)
          .forEach(it -> requireClass(classes.contains(it.getClass()), it, path));
    } else {
      Iterator<?> other = others.iterator();
      all.forEach(each -> compare(each, other.next(), path));
    }
  }

  private void compareFields(Object value, Object read, String path) {
    if (!seen.add(value)) {
      return;
    }
    try {
      for (Field each : STORED.get(value.getClass())) {
        compare(each.get(value), each.get(read), path + "." + each.getName());
      }
    } catch (IllegalAccessException e) {
      throw Reflection.unreachable(value.getClass(), e);
    }
  }

  /// Jackson and many setters replace null by an empty container.
  private static boolean isNothing(@Nullable Object value) {
    return switch (value) {
      case null -> true;
      case Optional<?> it -> it.isEmpty();
      case Collection<?> it -> it.isEmpty();
      case Map<?, ?> it -> it.isEmpty();
      default -> value.getClass().getSimpleName().equals("NullNode");
    };
  }

  private static void require(boolean isSame, String path) {
    if (!isSame) {
      throw new IllegalArgumentException(
          "Jackson would read another value for %s. Let it always write and read this property, or write @JsonIgnore before it"
              .formatted(path));
    }
  }

  private static void requireClass(boolean isSame, Object value, String path) {
    if (!isSame) {
      throw new IllegalArgumentException(
          "Jackson would read the %s in %s as another class. Declare this class there, or write @JsonTypeInfo before its superclass"
              .formatted(value.getClass().getName(), path));
    }
  }
}
