package dev.talma.codec.format.exceptions;

import dev.talma.plumbing.Values;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Takes the collections, maps and optionals of the JDK apart, and makes them again.
///
/// A public class such as `ArrayList` comes back as itself. A hidden one, such as that of `List.of`,
/// comes back as an unmodifiable collection with the same interface and order.
@SuppressWarnings({"JdkObsolete", "NullAway"}) // each class decides whether it accepts null
final class Containers {
  private record Maker(Class<?> type, Function<List<Object>, Object> fromParts) {}

  @SuppressWarnings({"unchecked", "rawtypes"}) // an enum's collections check their elements
  private static final Map<String, Maker> BY_NAME =
      Stream.of(
              new Maker(Optional.class, parts -> Optional.ofNullable(parts.getFirst())),
              new Maker(Collection.class, Collections::unmodifiableCollection),
              new Maker(List.class, Collections::unmodifiableList),
              new Maker(ArrayList.class, ArrayList::new),
              new Maker(LinkedList.class, LinkedList::new),
              new Maker(CopyOnWriteArrayList.class, CopyOnWriteArrayList::new),
              new Maker(ArrayDeque.class, ArrayDeque::new),
              new Maker(Set.class, it -> Collections.unmodifiableSet(new LinkedHashSet<>(it))),
              new Maker(HashSet.class, Containers::hashSet),
              new Maker(LinkedHashSet.class, LinkedHashSet::new),
              new Maker(TreeSet.class, TreeSet::new),
              new Maker(EnumSet.class, parts -> EnumSet.copyOf((List) parts)),
              new Maker(Map.class, parts -> Collections.unmodifiableMap(linkedMap(parts))),
              new Maker(HashMap.class, Containers::hashMap),
              new Maker(LinkedHashMap.class, Containers::linkedMap),
              new Maker(TreeMap.class, parts -> new TreeMap<>(linkedMap(parts))),
              new Maker(ConcurrentHashMap.class, it -> fill(new ConcurrentHashMap<>(), it)),
              new Maker(EnumMap.class, parts -> new EnumMap(linkedMap(parts))))
          .collect(Collectors.toUnmodifiableMap(it -> it.type.getName(), it -> it));

  private Containers() {}

  /// {@return the class or interface as which a value travels; empty if it is no such container}
  static Optional<Class<?>> typeOf(Object value) {
    if ((value instanceof SortedSet<?> set && set.comparator() != null)
        || (value instanceof SortedMap<?, ?> map && map.comparator() != null)) {
      return Optional.empty();
    }
    Class<?> type = isHidden(value) ? interfaceOf(value) : value.getClass();
    return BY_NAME.containsKey(type.getName()) ? Optional.of(type) : Optional.empty();
  }

  /// Whether a program cannot name the class of a container.
  static boolean isHidden(Object value) {
    Class<?> type = value.getClass();
    return Values.isFixed(value)
        || (type.getName().startsWith("java.util.") && !Modifier.isPublic(type.getModifiers()));
  }

  /// {@return the type that says how a container behaves; its class if it is no container}
  static Class<?> interfaceOf(Object value) {
    return switch (value) {
      case EnumSet<?> _ -> EnumSet.class;
      case SortedSet<?> _ -> SortedSet.class;
      case Set<?> _ -> Set.class;
      case List<?> _ -> List.class;
      case Queue<?> _ -> Queue.class;
      case Collection<?> _ -> Collection.class;
      case SortedMap<?, ?> _ -> SortedMap.class;
      case Map<?, ?> _ -> Map.class;
      default -> value.getClass();
    };
  }

  /// {@return the elements, or the keys and values in turns; empty if the value is no container}
  static Optional<List<@Nullable Object>> partsOf(Object value) {
    List<@Nullable Object> parts = new ArrayList<>();
    switch (value) {
      case Optional<?> optional -> parts.add(optional.orElse(null));
      case Object[] array -> Collections.addAll(parts, array);
      case Collection<?> collection -> parts.addAll(collection);
      case Map<?, ?> map -> map.forEach((key, held) -> Collections.addAll(parts, key, held));
      default -> {
        return Optional.empty();
      }
    }
    return Optional.of(parts);
  }

  /// {@return a container with these parts; empty if the name is no result of [#typeOf]}
  static Optional<Object> make(String name, List<@Nullable Object> parts) {
    return Optional.ofNullable(BY_NAME.get(name)).map(it -> it.fromParts.apply(parts));
  }

  /// The hash of an enum constant differs in each JVM, and the order shows in a message or a response.
  /// So where a `HashSet` would have another order, its subclass keeps the original one.
  private static Set<Object> hashSet(List<Object> parts) {
    Set<Object> set = new HashSet<>();
    set.addAll(parts);
    return new ArrayList<>(set).equals(parts) ? set : new LinkedHashSet<>(parts);
  }

  /// As [#hashSet].
  private static Map<Object, Object> hashMap(List<Object> parts) {
    Map<Object, Object> map = fill(new HashMap<>(), parts);
    return partsOf(map).orElseThrow().equals(parts) ? map : linkedMap(parts);
  }

  private static Map<Object, Object> linkedMap(List<Object> parts) {
    return fill(new LinkedHashMap<>(), parts);
  }

  private static Map<Object, Object> fill(Map<Object, Object> map, List<Object> parts) {
    for (int i = 0; i < parts.size(); i += 2) {
      map.put(parts.get(i), parts.get(i + 1));
    }
    return map;
  }
}
