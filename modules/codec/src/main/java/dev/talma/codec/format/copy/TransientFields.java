package dev.talma.codec.format.copy;

import dev.talma.ActorRef;
import dev.talma.codec.format.types.JavaType;
import dev.talma.codec.format.types.JavaType.ConvertedType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.LocalRecord;
import dev.talma.codec.format.types.NestedTypes;
import dev.talma.codec.format.types.TypeNormalizer;
import dev.talma.plumbing.Values;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/// Gives a copy that was made as by a load the `transient` fields of its original.
///
/// The walk first pairs each part of the original with its copy, and sets the fields afterwards. So the
/// `transient` reference from a line to its order leads to the copy of that order.
///
/// The copy shares nothing mutable with its original. If the value of one field cannot be copied
/// completely, all fields of that object keep what the load has made: a flag `isIndexed` must not arrive
/// without its index.
@SuppressWarnings("ReferenceEquality") // a copy shares its immutable parts
public final class TransientFields {
  /// A `$` marks the bookkeeping of a generated class, such as the session of a JPA entity.
  private static final ClassValue<List<Field>> FIELDS =
      new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
          return Values.fields(type).stream()
              .filter(it -> !it.getDeclaringClass().getName().startsWith("java."))
              .filter(it -> !it.getName().contains("$") && it.trySetAccessible())
              .toList();
        }
      };

  /// Whether [#FIELDS] has all components of a record class.
  private static final ClassValue<Boolean> IS_READABLE =
      new ClassValue<>() {
        @Override
        protected Boolean computeValue(Class<?> type) {
          return FIELDS.get(type).size() == type.getRecordComponents().length;
        }
      };

  /// Stands for a value that cannot be copied completely.
  private static final Object NO_COPY = new Object();

  private static final Set<Class<?>> PLAIN_CONTAINERS =
      Set.of(
          ArrayList.class,
          HashSet.class,
          LinkedHashSet.class,
          HashMap.class,
          LinkedHashMap.class,
          ConcurrentHashMap.class);

  private record Missing(Field field, @Nullable Object value) {}

  private record Incomplete(Object copy, List<Missing> fields) {}

  private final IdentityHashMap<Object, Object> copies = new IdentityHashMap<>();

  /// An object that the original has in two places can have two copies.
  private final Set<Object> visitedCopies = Collections.newSetFromMap(new IdentityHashMap<>());

  private final List<Incomplete> incomplete = new ArrayList<>();

  private TransientFields() {}

  /// Whether a value of a type can have such fields. Java's records have none, and so need no walk.
  public static boolean canBeIn(JavaType type) {
    return NestedTypes.of(type)
        .anyMatch(it ->
            it instanceof ConvertedType converted
                ? converted.conversion().isOfProgram()
                : it instanceof NamedType(LocalRecord record)
                    && !TypeNormalizer.raw(record.type).isRecord());
  }

  /// Sets the fields of a copy.
  public static void copy(Object original, Object copy) {
    try {
      var walk = new TransientFields();
      walk.pair(original, copy);
      for (Incomplete each : walk.incomplete) {
        walk.complete(each);
      }
    } catch (IllegalAccessException e) {
      throw new AssertionError("the fields are accessible, and none belongs to a record", e);
    }
  }

  private void complete(Incomplete object) throws IllegalAccessException {
    List<Missing> copied = new ArrayList<>();
    for (Missing each : object.fields) {
      Object value;
      try {
        value = copyOf(each.value);
      } catch (StackOverflowError _) {
        value = NO_COPY; // a long chain of records
      }
      if (value == NO_COPY || (value != each.value && !each.field.getType().isInstance(value))) {
        return;
      }
      copied.add(new Missing(each.field, value));
    }
    for (Missing each : copied) {
      each.field.set(object.copy, each.value);
    }
  }

  private @Nullable Object copyOf(@Nullable Object value) throws IllegalAccessException {
    if (value == null || Values.isSimple(value.getClass()) || value instanceof ActorRef<?>) {
      return value;
    }
    Object copy = copies.putIfAbsent(value, NO_COPY); // ends the walk if a list contains itself
    if (copy == null) {
      copy = newCopyOf(value);
      copies.put(value, copy);
    }
    return copy;
  }

  private Object newCopyOf(Object value) throws IllegalAccessException {
    Class<?> type = value.getClass();
    boolean isFixed = Values.isFixed(value);
    boolean isPlain = isFixed || PLAIN_CONTAINERS.contains(type);
    List<@Nullable Object> parts = new ArrayList<>();
    return switch (value) {
      case Object _ when isImmutable(value) -> value;
      case Optional<?> held ->
          copyAll(held.stream().toList(), parts) ? parts.stream().findFirst() : NO_COPY;
      case List<?> all when isPlain && copyAll(all, parts) ->
          isFixed ? Collections.unmodifiableList(parts) : parts;
      case Set<?> all when isPlain && copyAll(all, parts) -> {
        Set<@Nullable Object> set = new LinkedHashSet<>(parts);
        yield isFixed ? Collections.unmodifiableSet(set) : set;
      }
      case Map<?, ?> all
          when isPlain && copyAll(all.keySet(), parts) && copyAll(all.values(), parts) -> {
        Map<@Nullable Object, @Nullable Object> map =
            value instanceof ConcurrentHashMap ? new ConcurrentHashMap<>() : new LinkedHashMap<>();
        int size = parts.size() / 2;
        for (int i = 0; i < size; i++) {
          map.put(parts.get(i), parts.get(size + i));
        }
        yield isFixed ? Collections.unmodifiableMap(map) : map;
      }
      case Object _ when type.isArray() && Values.isSimple(type.componentType()) -> {
        int length = Array.getLength(value);
        Object array = Array.newInstance(type.componentType(), length);
        System.arraycopy(value, 0, array, 0, length);
        yield array;
      }
      default -> NO_COPY;
    };
  }

  /// {@return false if an element cannot be copied}
  private boolean copyAll(Collection<?> all, List<@Nullable Object> target)
      throws IllegalAccessException {
    for (Object each : all) {
      Object copy = copyOf(each);
      if (copy == NO_COPY) {
        return false;
      }
      target.add(copy);
    }
    return true;
  }

  private boolean isImmutable(Object value) throws IllegalAccessException {
    return switch (value) {
      case Record _ -> {
        List<@Nullable Object> parts = new ArrayList<>();
        for (Field each : FIELDS.get(value.getClass())) {
          parts.add(each.get(value));
        }
        yield IS_READABLE.get(value.getClass()) && areShared(parts);
      }
      case Optional<?> held -> areShared(held.stream().toList());
      case Collection<?> all -> Values.isFixed(all) && areShared(all);
      case Map<?, ?> all ->
          Values.isFixed(all) && areShared(all.keySet()) && areShared(all.values());
      default -> false;
    };
  }

  private boolean areShared(Collection<?> parts) throws IllegalAccessException {
    for (Object each : parts) {
      if (copyOf(each) != each) {
        return false;
      }
    }
    return true;
  }

  private void pair(@Nullable Object original, @Nullable Object copy)
      throws IllegalAccessException {
    if (original == copy
        || original == null
        || copy == null
        || Values.isSimple(copy.getClass())
        || !visitedCopies.add(copy)) {
      return;
    }
    copies.putIfAbsent(original, copy);
    if ((copy instanceof Collection<?> elements && elements.isEmpty())
        || (copy instanceof Map<?, ?> entries && entries.isEmpty())) {
      return; // the original may be a lazy collection that is not stored
    }
    if (original instanceof Optional<?> held && copy instanceof Optional<?> other) {
      pair(held.orElse(null), other.orElse(null));
    } else if (original instanceof Object[] all && copy instanceof Object[] others) {
      pairInOrder(Arrays.asList(all), Arrays.asList(others));
    } else if (original instanceof Map<?, ?> all && copy instanceof Map<?, ?> others) {
      Map<Object, Object> byKey = new HashMap<>(others); // a sorted map can reject a key
      for (Map.Entry<?, ?> each : all.entrySet()) {
        pair(each.getValue(), byKey.get(each.getKey()));
      }
    } else if (original instanceof Set<?> all && copy instanceof Collection<?> others) {
      Map<Object, Object> equal = new HashMap<>(); // the orders can differ
      others.forEach(it -> equal.put(it, it));
      for (Object each : all) {
        pair(each, equal.get(each));
      }
    } else if (original instanceof Collection<?> all && copy instanceof Collection<?> others) {
      pairInOrder(all, others);
    } else if (original.getClass() == copy.getClass()) {
      pairFields(original, copy);
    }
  }

  private void pairInOrder(Collection<?> originals, Collection<?> copied)
      throws IllegalAccessException {
    if (originals.size() == copied.size()) {
      Iterator<?> copy = copied.iterator();
      for (Object each : originals) {
        pair(each, copy.next());
      }
    }
  }

  private void pairFields(Object original, Object copy) throws IllegalAccessException {
    List<Missing> missing = new ArrayList<>(0);
    for (Field field : FIELDS.get(original.getClass())) {
      Object value = field.get(original);
      if (!Modifier.isTransient(field.getModifiers())) {
        pair(value, field.get(copy));
      } else if (value != field.get(copy)) {
        missing.add(new Missing(field, value));
      }
    }
    if (!missing.isEmpty()) {
      incomplete.add(new Incomplete(copy, missing));
    }
  }
}
