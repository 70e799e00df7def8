package dev.talma.codec.format.types;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;

/// Reads numbers and texts from an array of bytes. The bytes come from other nodes, so every method
/// checks them, and throws a [MalformedException] if they are invalid or if too few are left.
///
/// *Threading*: only one thread at a time may use an instance.
public final class ByteInput {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);

  private static final long HASH_FACTOR = 0x9E3779B97F4A7C15L;

  private final byte[] bytes;
  private int position;
  private int end;

  private ByteInput(byte[] bytes, int position, int end) {
    this.bytes = bytes;
    this.position = position;
    this.end = end;
  }

  /// {@return an input that reads a whole array}
  ///
  /// @param bytes the array, which must not change
  public static ByteInput of(byte[] bytes) {
    return new ByteInput(bytes, 0, bytes.length);
  }

  /// {@return an input that reads a part of an array}
  ///
  /// @param bytes the array, which must not change
  /// @param start the index of the first byte
  /// @param count how many bytes belong to the part
  public static ByteInput of(byte[] bytes, int start, int count) {
    Objects.checkFromIndexSize(start, count, bytes.length);
    return new ByteInput(bytes, start, start + count);
  }

  /// {@return how many bytes are left}
  public int remaining() {
    return end - position;
  }

  /// {@return the next byte, from 0 to 255}
  public int u8() {
    need(1);
    return bytes[position++] & 0xff;
  }

  /// {@return a number that [ByteOutput#varint(int)] has written}
  public int varint() {
    if (position < end && bytes[position] >= 0) {
      return bytes[position++];
    }
    int result = 0;
    for (int shift = 0; shift < 35; shift += 7) {
      int each = u8();
      if (shift == 28 && each > 0x0f) {
        break;
      }
      result |= (each & 0x7f) << shift;
      if (each < 0x80) {
        return result;
      }
    }
    throw new MalformedException("A number has more than 32 bits");
  }

  /// {@return a number that [ByteOutput#varlong(long)] has written}
  public long varlong() {
    long result = 0;
    for (int shift = 0; shift < 70; shift += 7) {
      int each = u8();
      if (shift == 63 && each > 1) {
        break;
      }
      result |= (each & 0x7fL) << shift;
      if (each < 0x80) {
        return result;
      }
    }
    throw new MalformedException("A number has more than 64 bits");
  }

  /// {@return a number that [ByteOutput#zigzag(int)] has written}
  public int zigzag() {
    int value = varint();
    return (value >>> 1) ^ -(value & 1);
  }

  /// {@return a number that [ByteOutput#zigzag(long)] has written}
  public long zigzagLong() {
    long value = varlong();
    return (value >>> 1) ^ -(value & 1);
  }

  /// {@return a number that [ByteOutput#fixed(int)] has written}
  public int fixedInt() {
    need(Integer.BYTES);
    int value = (int) INTS.get(bytes, position);
    position += Integer.BYTES;
    return value;
  }

  /// {@return a number that [ByteOutput#fixed(long)] has written}
  public long fixedLong() {
    need(Long.BYTES);
    long value = (long) LONGS.get(bytes, position);
    position += Long.BYTES;
    return value;
  }

  /// {@return the number of the elements that follow} Throws an exception if the number is larger
  /// than the number of remaining bytes, because each element takes at least one byte.
  public int count() {
    int count = varint();
    if (count < 0 || count > remaining()) {
      throw new MalformedException(
          "A count says "
              + Integer.toUnsignedString(count)
              + " and only "
              + remaining()
              + " bytes are left");
    }
    return count;
  }

  /// {@return whether a collection [with nulls][WriteContext#WITH_NULLS] comes next} Skips that prefix.
  boolean hasNulls() {
    int start = position;
    if (varint() == WriteContext.WITH_NULLS) {
      return true;
    }
    position = start;
    return false;
  }

  /// {@return the next bytes}
  ///
  /// @param count how many
  public byte[] raw(int count) {
    need(count);
    byte[] result = Arrays.copyOfRange(bytes, position, position + count);
    position += count;
    return result;
  }

  /// {@return an array that [ByteOutput#bytes(byte[])] has written}
  public byte[] bytes() {
    return raw(count());
  }

  /// {@return a text that [ByteOutput#text(String)] has written}
  public String text() {
    int header = varint();
    int count = header >>> 1;
    need(count);
    boolean utf16 = (header & 1) != 0;
    if (utf16 && count % 2 != 0) {
      throw new MalformedException("A text ends within a char");
    }
    String text =
        utf16 ? chars(count / 2) : new String(bytes, position, count, StandardCharsets.UTF_8);
    position += count;
    return text;
  }

  private String chars(int count) {
    char[] chars = new char[count];
    for (int i = 0; i < count; i++) {
      chars[i] = (char) (bytes[position + 2 * i] << 8 | (bytes[position + 2 * i + 1] & 0xff));
    }
    return new String(chars);
  }

  /// {@return whether the given bytes come next} If the given bytes come next, this method skips
  /// them.
  ///
  /// @param expected the bytes
  public boolean skip(byte[] expected) {
    int after = position + expected.length;
    if (expected.length > end - position
        || !Arrays.equals(bytes, position, after, expected, 0, expected.length)) {
      return false;
    }
    position = after;
    return true;
  }

  /// {@return a hash of the next texts} The position does not change, so [#text()] can still read
  /// these texts. If the input is malformed, the hash has no meaning.
  ///
  /// @param count how many
  public int hashOfTexts(int count) {
    int start = position;
    try {
      for (int i = 0; i < count; i++) {
        skip(varint() >>> 1);
      }
      long hash = 0;
      int at = start;
      for (; at + Long.BYTES <= position; at += Long.BYTES) {
        hash = (hash ^ (long) LONGS.get(bytes, at)) * HASH_FACTOR;
      }
      for (; at < position; at++) {
        hash = (hash ^ bytes[at]) * HASH_FACTOR;
      }
      return (int) (hash >>> 32);
    } catch (MalformedException e) {
      return 0; // the method that reads these texts later reports the error
    } finally {
      position = start;
    }
  }

  /// Skips bytes.
  void skip(int count) {
    need(count);
    position += count;
  }

  /// Limits the input to the next `count` bytes, until [#widen(int)] is called. {@return the end of
  /// the input before this call, for [#widen(int)]}
  int narrow(int count) {
    int outer = end;
    end = position + count;
    return outer;
  }

  /// Skips the rest of the bytes to which [#narrow(int)] has limited the input, and removes the
  /// limit.
  ///
  /// @param outer the result of [#narrow(int)]
  void widen(int outer) {
    position = end;
    end = outer;
  }

  private void need(int count) {
    if (count < 0 || count > end - position) {
      throw new MalformedException("The bytes end too early");
    }
  }
}
