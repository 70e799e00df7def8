package dev.talma.codec.format.types;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.codec.format.types.JavaType.ArrayType;
import dev.talma.codec.format.types.JavaType.CollectionType;
import dev.talma.codec.format.types.JavaType.ConvertedType;
import dev.talma.codec.format.types.JavaType.MapType;
import dev.talma.codec.format.types.JavaType.NamedType;
import dev.talma.codec.format.types.JavaType.OptionalType;
import dev.talma.codec.format.types.JavaType.PlainType;
import dev.talma.codec.format.types.JavaType.RefType;
import java.lang.reflect.Array;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedList;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.jspecify.annotations.Nullable;

/// Creates the writer for each type. Each writer gets a description of the place of its values,
/// such as "field price of shop.Item", for error messages.
public final class ValueWriterFactory {
  private ValueWriterFactory() {}

  static ValueWriter of(JavaType type, String where) {
    return switch (type) {
      case PlainType(Scalar kind, _) when kind == Scalar.STRING ->
          (value, to) -> to.out.text((String) value);
      case PlainType(Scalar kind, _) when kind == Scalar.EXIT_REASON ->
          (value, to) -> ExitReasonCodec.write(to.out, (ExitReason) value, to.exceptions);
      case PlainType(Scalar kind, _) -> (value, to) -> kind.write(to.out, value);
      case CollectionType collection -> collection(collection, where);
      case ArrayType(Class<?> component, JavaType element) -> array(component, element, where);
      case MapType(_, JavaType key, JavaType value) -> map(key, value, where);
      case OptionalType(_, JavaType value) -> optional(of(value, where));
      case RefType(Class<?> protocol) ->
          (value, to) -> {
            ActorRef<?> ref = (ActorRef<?>) value;
            to.out.sized(() -> to.refs.write(ref, protocol, to.out));
          };
      case ConvertedType(SubstituteConversion conversion, JavaType substitute) -> {
        ValueWriter writer = of(substitute, where);
        yield (value, to) -> writer.write(to.substitute(conversion, value), to);
      }
      case NamedType(LocalTypeDescriptor descriptor) -> descriptor;
    };
  }

  private static ValueWriter collection(CollectionType type, String where) {
    String each = "an element of " + where;
    ValueWriter writer = of(type.element(), each);
    boolean allowsNull = type.allowsNull();
    return (value, to) -> {
      Collection<?> elements = (Collection<?>) value;
      checkOrder(type, elements, where);
      int count = elements.size();
      boolean hasNull = allowsNull && hasNull(elements);
      to.enter(where);
      to.count(count, hasNull);
      for (Object it : elements) {
        write(writer, it, hasNull, each, to);
        count--;
      }
      to.leave();
      checkCount(count, where);
    };
  }

  private static ValueWriter map(JavaType key, JavaType mapped, String where) {
    String eachKey = "a key of " + where;
    String eachValue = "a value of " + where;
    ValueWriter keys = of(key, eachKey);
    ValueWriter values = of(mapped, eachValue);
    boolean allowsNull = mapped.canBeNull();
    return (value, to) -> {
      Map<?, ?> map = (Map<?, ?>) value;
      if (value instanceof SortedMap<?, ?> sorted) {
        checkOrder(sorted.comparator(), where);
      }
      int count = map.size();
      boolean hasNull = allowsNull && hasNull(map.values());
      to.enter(where);
      to.count(count, hasNull);
      for (Map.Entry<?, ?> it : map.entrySet()) {
        write(keys, it.getKey(), false, eachKey, to);
        write(values, it.getValue(), hasNull, eachValue, to);
        count--;
      }
      to.leave();
      checkCount(count, where);
    };
  }

  private static ValueWriter array(Class<?> component, JavaType element, String where) {
    if (component == byte.class) {
      return (value, to) -> to.out.bytes((byte[]) value);
    }
    if (component == int.class) {
      return (value, to) -> {
        int[] ints = (int[]) value;
        to.out.varint(ints.length);
        for (int each : ints) {
          to.out.zigzag(each);
        }
      };
    }
    if (component == long.class) {
      return (value, to) -> {
        long[] longs = (long[]) value;
        to.out.varint(longs.length);
        for (long each : longs) {
          to.out.zigzag(each);
        }
      };
    }
    if (component == double.class) {
      return (value, to) -> {
        double[] doubles = (double[]) value;
        to.out.varint(doubles.length);
        for (double each : doubles) {
          to.out.fixed(Double.doubleToRawLongBits(each));
        }
      };
    }
    String each = "an element of " + where;
    ValueWriter writer = of(element, each);
    boolean allowsNull = element.canBeNull();
    return (value, to) -> {
      int count = Array.getLength(value);
      boolean hasNull = allowsNull && hasNull(Arrays.asList((Object[]) value));
      to.enter(where);
      to.count(count, hasNull);
      for (int i = 0; i < count; i++) {
        write(writer, Array.get(value, i), hasNull, each, to);
      }
      to.leave();
    };
  }

  private static ValueWriter optional(ValueWriter writer) {
    return (value, to) -> {
      Object held = held(value);
      to.out.u8(held == null ? 0 : 1);
      if (held != null) {
        writer.write(held, to);
      }
    };
  }

  /// {@return the value in an Optional, OptionalInt, OptionalLong or OptionalDouble; null if there
  /// is no value}
  public static @Nullable Object held(Object optional) {
    return switch (optional) {
      case Optional<?> it -> it.orElse(null);
      case OptionalInt it -> it.isPresent() ? it.getAsInt() : null;
      case OptionalLong it -> it.isPresent() ? it.getAsLong() : null;
      case OptionalDouble it -> it.isPresent() ? it.getAsDouble() : null;
      default -> throw new ClassCastException(optional.getClass() + " is no optional");
    };
  }

  /// `contains(null)` throws for the immutable collections of the JDK.
  private static boolean hasNull(Collection<?> values) {
    for (Object each : values) {
      if (each == null) {
        return true;
      }
    }
    return false;
  }

  /// @param hasFlag whether a byte before the value says if it is null
  private static void write(
      ValueWriter writer, @Nullable Object value, boolean hasFlag, String where, WriteContext to) {
    if (hasFlag) {
      to.out.u8(value == null ? 0 : 1);
    }
    if (value != null) {
      writer.write(value, to);
    } else if (!hasFlag) {
      throw WriteContext.missing(where);
    }
  }

  /// Rejects a collection whose order, or whose limit, depends on more than its elements.
  public static void checkOrder(CollectionType type, Collection<?> all, String where) {
    if (all instanceof SortedSet<?> sorted) {
      checkOrder(sorted.comparator(), where);
    } else if (type.kind() == JavaType.CollectionKind.QUEUE && !isPlainQueue(all)) {
      throw new UnwritableException(
          "What is in %s is a %s, and would come back as a plain queue, without priorities or a capacity. Use an ArrayDeque, or declare a SortedSet"
              .formatted(where, all.getClass().getName()));
    }
  }

  /// Whether a queue is first in, first out, and has no capacity.
  public static boolean isPlainQueue(Collection<?> all) {
    Class<?> type = all.getClass();
    return type == ArrayDeque.class
        || type == LinkedList.class
        || type == ConcurrentLinkedQueue.class
        || type == ConcurrentLinkedDeque.class;
  }

  public static void checkOrder(@Nullable Comparator<?> comparator, String where) {
    if (comparator != null && comparator != Comparator.naturalOrder()) {
      throw new UnwritableException(
          "What is in "
              + where
              + " is sorted by a comparator. A comparator is code, which is neither sent nor stored."
              + " Declare a List or a Set, which keep the order");
    }
  }

  public static void checkCount(int left, String where) {
    if (left != 0) {
      throw new UnwritableException(
          "What is in "
              + where
              + " was changed while it was written. Use an immutable value, such as List.copyOf");
    }
  }
}
