package dev.talma.codec.format.types;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.LinkedList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SequencedCollection;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/// A Java type that can be sent or stored, with the types of its elements.
public sealed interface JavaType {

  /// {@return the description of this type for other nodes}
  WireType wire();

  /// {@return the value for a field of this type if the data do not contain the field}
  default Object defaultValue() {
    throw new IllegalStateException(this + " has no default");
  }

  /// Whether an element of a list, or a value of a map, may be null if it has this type. It may not
  /// if JSON's null already stands for a value, such as an empty `Optional`.
  default boolean canBeNull() {
    return switch (this) {
      case OptionalType _ -> false;
      case PlainType(_, Class<?> java) -> !java.isPrimitive();
      case ConvertedType(SubstituteConversion conversion, JavaType substitute) ->
          conversion.isJson
              ? !conversion.hasValueForNull()
              : substitute instanceof PlainType || substitute.canBeNull();
      default -> true;
    };
  }

  /// {@return the class of an enum, which may have a converter}
  private Class<?> enumClass() {
    return this instanceof ConvertedType converted
        ? converted.conversion.type
        : TypeNormalizer.raw(((NamedType) this).descriptor.type);
  }

  /// A type whose values contain no other values, such as int, String or Instant.
  ///
  /// @param kind the kind of the type
  /// @param java the class or the primitive type of the values
  record PlainType(Scalar kind, Class<?> java) implements JavaType {
    @Override
    public WireType wire() {
      return new WireType.Plain(kind);
    }

    @Override
    public Object defaultValue() {
      return kind.defaultValue();
    }
  }

  /// A list, a set or a queue.
  ///
  /// @param kind the kind of the type
  /// @param element the type of the elements
  record CollectionType(CollectionKind kind, JavaType element) implements JavaType {
    @Override
    public WireType wire() {
      return new WireType.Sequence(element.wire());
    }

    @Override
    public Object defaultValue() {
      return of(new Object[0]);
    }

    /// {@return a collection that is unmodifiable if the JDK has such a view for its kind}
    public Object of(@Nullable Object[] elements) {
      return switch (kind) {
        case LIST -> Collections.unmodifiableList(Arrays.asList(elements));
        case SET -> Collections.unmodifiableSequencedSet((SequencedSet<?>) mutable(elements));
        case SORTED_SET ->
            Collections.unmodifiableNavigableSet((NavigableSet<?>) mutable(elements));
        case QUEUE, ENUM_SET -> mutable(elements);
      };
    }

    @SuppressWarnings({
      "unchecked",
      "rawtypes",
      "JdkObsolete"
    }) // only a LinkedList is a Deque with equals
    Object mutable(@Nullable Object[] elements) {
      List<@Nullable Object> all = Arrays.asList(elements);
      return switch (kind) {
        case LIST -> new ArrayList<>(all);
        case SET -> new LinkedHashSet<>(all);
        case SORTED_SET -> new TreeSet<>(all);
        case QUEUE -> new LinkedList<>(all);
        case ENUM_SET -> {
          Set set = EnumSet.noneOf((Class) element.enumClass());
          set.addAll(all);
          yield set;
        }
      };
    }

    /// Whether an element may be null.
    public boolean allowsNull() {
      return kind == CollectionKind.LIST && element.canBeNull();
    }
  }

  /// An array.
  ///
  /// @param component the class of the elements
  /// @param element the type of the elements
  record ArrayType(Class<?> component, JavaType element) implements JavaType {
    @Override
    public WireType wire() {
      return new WireType.Sequence(element.wire());
    }

    @Override
    public Object defaultValue() {
      return Array.newInstance(component, 0);
    }
  }

  /// A map.
  ///
  /// @param kind the kind of the type
  /// @param key the type of the keys
  /// @param value the type of the values
  record MapType(MapKind kind, JavaType key, JavaType value) implements JavaType {
    private static final Set<Class<?>> PLAIN = Set.of(Map.class, SequencedMap.class);
    private static final Set<Class<?>> SORTED = Set.of(SortedMap.class, NavigableMap.class);

    public static boolean is(Class<?> type) {
      return PLAIN.contains(type) || SORTED.contains(type);
    }

    static boolean isSorted(Class<?> type) {
      return SORTED.contains(type);
    }

    @Override
    public WireType wire() {
      return new WireType.Mapping(key.wire(), value.wire());
    }

    @Override
    public Object defaultValue() {
      return readOnly(newMap());
    }

    /// {@return an empty, mutable map of this kind}
    @SuppressWarnings({"unchecked", "rawtypes"}) // the keys are constants of that enum
    public Map<Object, @Nullable Object> newMap() {
      return switch (kind) {
        case PLAIN -> new LinkedHashMap<>();
        case SORTED -> new TreeMap<>();
        case ENUM -> new EnumMap(key.enumClass());
      };
    }

    /// {@return an unmodifiable view of a result of [#newMap()], if the JDK has one for its kind}
    public Object readOnly(Map<?, ?> map) {
      return switch (kind) {
        case PLAIN -> Collections.unmodifiableSequencedMap((SequencedMap<?, ?>) map);
        case SORTED -> Collections.unmodifiableNavigableMap((NavigableMap<?, ?>) map);
        case ENUM -> map;
      };
    }
  }

  /// The map types that a record can declare.
  enum MapKind {
    PLAIN,
    SORTED,
    ENUM
  }

  /// An Optional, OptionalInt, OptionalLong or OptionalDouble.
  ///
  /// @param kind which of the four Optional classes it is
  /// @param value the type of the value in the Optional
  record OptionalType(Class<?> kind, JavaType value) implements JavaType {
    /// {@return the type for the class OptionalInt, OptionalLong or OptionalDouble; null for any
    /// other class}
    static @Nullable OptionalType ofPrimitive(Class<?> kind) {
      if (kind == OptionalInt.class) {
        return new OptionalType(kind, new PlainType(Scalar.INT, int.class));
      }
      if (kind == OptionalLong.class) {
        return new OptionalType(kind, new PlainType(Scalar.LONG, long.class));
      }
      return kind == OptionalDouble.class
          ? new OptionalType(kind, new PlainType(Scalar.DOUBLE, double.class))
          : null;
    }

    @Override
    public WireType wire() {
      return new WireType.Maybe(value.wire());
    }

    /// {@return an Optional of this type with the given value}
    public Object of(Object held) {
      if (kind == OptionalInt.class) {
        return OptionalInt.of((Integer) held);
      }
      if (kind == OptionalLong.class) {
        return OptionalLong.of((Long) held);
      }
      return kind == OptionalDouble.class ? OptionalDouble.of((Double) held) : Optional.of(held);
    }

    @Override
    public Object defaultValue() {
      if (kind == OptionalInt.class) {
        return OptionalInt.empty();
      }
      if (kind == OptionalLong.class) {
        return OptionalLong.empty();
      }
      return kind == OptionalDouble.class ? OptionalDouble.empty() : Optional.empty();
    }
  }

  /// A reference to an actor.
  ///
  /// @param protocol the protocol of the actor; Object if any protocol is possible
  record RefType(Class<?> protocol) implements JavaType {
    @Override
    public WireType wire() {
      return new WireType.Reference(TypeNormalizer.name(protocol));
    }
  }

  /// A class whose values are sent and stored as values of another type.
  ///
  /// @param conversion converts the values
  /// @param substitute the type that is sent and stored
  record ConvertedType(SubstituteConversion conversion, JavaType substitute) implements JavaType {
    @Override
    public WireType wire() {
      return new WireType.Converted(conversion.name(), substitute.wire());
    }
  }

  /// A record, an enum or a sealed type.
  ///
  /// @param descriptor the record, enum or sealed type
  record NamedType(LocalTypeDescriptor descriptor) implements JavaType {
    @Override
    public WireType wire() {
      return new WireType.Named(descriptor.number);
    }
  }

  /// The collection types that a record can declare. The codec creates collections that keep the
  /// order of the elements.
  enum CollectionKind {
    LIST,
    SET,
    SORTED_SET,
    QUEUE,
    ENUM_SET;

    private static final Map<Class<?>, CollectionKind> FIXED =
        Map.of(
            List.class, LIST,
            Collection.class, LIST,
            SequencedCollection.class, LIST,
            Set.class, SET,
            SequencedSet.class, SET,
            SortedSet.class, SORTED_SET,
            NavigableSet.class, SORTED_SET);

    /// {@return the kind of a type that no converter can take over; null for any other type}
    public static @Nullable CollectionKind of(Class<?> type) {
      return FIXED.get(type);
    }

    /// Whether the order of the elements matters, and an element may come twice.
    public boolean isSequence() {
      return this == LIST || this == QUEUE;
    }
  }
}
