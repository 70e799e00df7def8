package dev.talma.codec.format.types;

import java.lang.reflect.Array;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/// Reads the elements of lists, sets and arrays. The [peer][dev.talma.codec.format.wire.PeerCodec]
/// sends the number of elements first, but that number may be wrong. So this class allocates memory
/// only for elements that have arrived.
final class CollectionReader {
  private static final int FIRST = 64;

  private CollectionReader() {}

  /// {@return whether each element or value that follows has a byte which says if it is null}
  static boolean hasNulls(boolean allowsNull, ReadContext from) {
    boolean hasNulls = from.in.hasNulls();
    if (hasNulls && !allowsNull) {
      throw new MalformedException("A collection has a null, which its type on this node forbids");
    }
    return hasNulls;
  }

  static @Nullable Object element(ValueReader reader, boolean hasNulls, ReadContext from) {
    return hasNulls && !ValueReaderFactory.present(from.in) ? null : reader.read(from);
  }

  static @Nullable Object[] read(ValueReader reader, boolean allowsNull, ReadContext from) {
    boolean hasNulls = hasNulls(allowsNull, from);
    int count = from.in.count();
    from.enter();
    @Nullable Object[] elements = new @Nullable Object[Math.min(count, FIRST)];
    for (int i = 0; i < count; i++) {
      if (i == elements.length) {
        elements = Arrays.copyOf(elements, Math.min(count, 2 * i));
      }
      elements[i] = element(reader, hasNulls, from);
    }
    from.leave();
    return elements;
  }

  /// {@return a reader of arrays}
  ///
  /// @param component the class of the elements
  /// @param theirs the type that the peer writes
  /// @param element reads one element
  static ValueReader array(Class<?> component, WireType theirs, ValueReader element) {
    if (theirs instanceof WireType.Plain(Scalar kind) && kind == Scalar.of(component)) {
      // Arrays of the most frequent primitive types are read without boxing. Input.count() limits
      // the length of these arrays to the number of remaining bytes.
      if (component == byte.class) {
        return from -> from.in.bytes();
      }
      if (component == int.class) {
        return from -> ints(from.in);
      }
      if (component == long.class) {
        return from -> longs(from.in);
      }
      if (component == double.class) {
        return from -> doubles(from.in);
      }
    }
    return from -> {
      @Nullable Object[] elements = read(element, !component.isPrimitive(), from);
      Object array = Array.newInstance(component, elements.length);
      for (int i = 0; i < elements.length; i++) {
        Array.set(array, i, elements[i]);
      }
      return array;
    };
  }

  private static Object ints(ByteInput in) {
    int[] result = new int[in.count()];
    for (int i = 0; i < result.length; i++) {
      result[i] = in.zigzag();
    }
    return result;
  }

  private static Object longs(ByteInput in) {
    long[] result = new long[in.count()];
    for (int i = 0; i < result.length; i++) {
      result[i] = in.zigzagLong();
    }
    return result;
  }

  private static Object doubles(ByteInput in) {
    double[] result = new double[in.count()];
    for (int i = 0; i < result.length; i++) {
      result[i] = Double.longBitsToDouble(in.fixedLong());
    }
    return result;
  }
}
