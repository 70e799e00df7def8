package dev.talma.codec.format.kotlin;

import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.codec.format.types.ValueWriterFactory;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Converts between the collections of a Kotlin property and those of the codec. Kotlin's may be
/// mutable, and may declare nullable elements, which the codec sees as Optionals.
final class KotlinCollections {
  /// For each level of nested collections and maps, whether its elements or values are nullable.
  private final List<Boolean> levels = new ArrayList<>();

  KotlinCollections(Type type, List<Boolean> nullableElements) {
    Type level = TypeNormalizer.normal(type, Map.of());
    while (levels.size() < nullableElements.size()
        && level instanceof TypeNormalizer.Generic(Class<?> raw, List<Type> arguments)
        && (JavaType.CollectionKind.of(raw) != null || JavaType.MapType.is(raw))
        && arguments.getLast() != Object.class) { // Jackson converts such a map as a whole
      levels.add(nullableElements.get(levels.size()));
      level = arguments.getLast();
    }
  }

  boolean hasNulls() {
    return levels.contains(true);
  }

  /// {@return the type that the codec sees}
  Type type(Type normal, int level) {
    if (level == levels.size() || !(normal instanceof TypeNormalizer.Generic generic)) {
      return normal;
    }
    List<Type> arguments = new ArrayList<>(generic.arguments());
    Type element = type(arguments.removeLast(), level + 1);
    arguments.add(
        levels.get(level) ? new TypeNormalizer.Generic(Optional.class, List.of(element)) : element);
    return new TypeNormalizer.Generic(generic.raw(), arguments);
  }

  @Nullable Object toCodec(@Nullable Object value, int level) {
    if (value == null || level == levels.size()) {
      return value;
    }
    return copy(
        value,
        it ->
            levels.get(level)
                ? Optional.ofNullable(toCodec(it, level + 1))
                : toCodec(it, level + 1));
  }

  @Nullable Object toKotlin(@Nullable Object value, int level) {
    if (value == null || level == levels.size()) {
      return value;
    }
    // The readers make unmodifiable views. The collections of a copier need no second copy.
    if (!hasNulls()
        && !value.getClass().getName().startsWith("java.util.Collections$Unmodifiable")) {
      return value;
    }
    return copy(
        value,
        it ->
            toKotlin(
                levels.get(level) && it != null ? ValueWriterFactory.held(it) : it, level + 1));
  }

  @SuppressWarnings("unchecked") // the comparators get their own keys
  private static Object copy(Object value, Function<@Nullable Object, @Nullable Object> element) {
    if (value instanceof Map<?, ?> map) {
      Map<@Nullable Object, @Nullable Object> copy =
          map instanceof SortedMap<?, ?> sorted
              ? new TreeMap<>(((SortedMap<Object, ?>) sorted).comparator())
              : new LinkedHashMap<>();
      map.forEach((key, each) -> copy.put(key, element.apply(each)));
      return copy;
    }
    Collection<@Nullable Object> copy =
        switch (value) {
          case SortedSet<?> sorted -> new TreeSet<>(((SortedSet<Object>) sorted).comparator());
          case Set<?> _ -> new LinkedHashSet<>();
          default -> new ArrayList<>();
        };
    ((Collection<?>) value).forEach(each -> copy.add(element.apply(each)));
    return copy;
  }
}
