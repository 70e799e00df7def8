package dev.talma.codec.format.types;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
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

  /// A list or a set.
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
      return kind.of(new Object[0]);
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
  /// @param sorted whether the map is sorted by its keys
  /// @param key the type of the keys
  /// @param value the type of the values
  record MapType(boolean sorted, JavaType key, JavaType value) implements JavaType {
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
      return sorted
          ? Collections.unmodifiableNavigableMap(new TreeMap<>())
          : Collections.unmodifiableSequencedMap(new LinkedHashMap<>());
    }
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
    LIST(List.class, Collection.class, SequencedCollection.class) {
      @Override
      public Object of(Object[] elements) {
        return Collections.unmodifiableList(Arrays.asList(elements));
      }
    },
    SET(Set.class, SequencedSet.class) {
      @Override
      public Object of(Object[] elements) {
        return Collections.unmodifiableSequencedSet(new LinkedHashSet<>(Arrays.asList(elements)));
      }
    },
    SORTED_SET(SortedSet.class, NavigableSet.class) {
      @Override
      public Object of(Object[] elements) {
        return Collections.unmodifiableNavigableSet(new TreeSet<>(Arrays.asList(elements)));
      }
    };

    @SuppressWarnings("ImmutableEnumChecker") // List.of returns an immutable list
    private final List<Class<?>> types;

    CollectionKind(Class<?>... types) {
      this.types = List.of(types);
    }

    /// {@return an unmodifiable collection}
    public abstract Object of(Object[] elements);

    Object mutable(Object[] elements) {
      return switch (this) {
        case LIST -> new ArrayList<>(Arrays.asList(elements));
        case SET -> new LinkedHashSet<>(Arrays.asList(elements));
        case SORTED_SET -> new TreeSet<>(Arrays.asList(elements));
      };
    }

    public static @Nullable CollectionKind of(Class<?> type) {
      for (CollectionKind each : values()) {
        if (each.types.contains(type)) {
          return each;
        }
      }
      return null;
    }
  }
}
