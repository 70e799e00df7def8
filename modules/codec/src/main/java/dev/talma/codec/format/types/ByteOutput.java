package dev.talma.codec.format.types;

import dev.talma.plumbing.Utf16Surrogates;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/// Collects written values as bytes. Numbers are written as varints: each byte contains seven bits
/// of the number, and the lowest bits come first. Signed numbers are converted by the zigzag
/// encoding first, so that small negative numbers take few bytes, too.
///
/// *Threading*: only one thread at a time may use an instance.
public final class ByteOutput {
  private static final VarHandle LONGS =
      MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);
  private static final VarHandle INTS =
      MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
  private static final int LEAST = 256;
  private static final long SLACK = 16;

  private final int limit;
  private byte[] buffer;
  private int position;

  /// Makes an empty output.
  ///
  /// @param limit the greatest number of bytes
  public ByteOutput(int limit) {
    this.limit = limit;
    this.buffer = new byte[Math.min(LEAST, limit)];
  }

  /// {@return how many bytes were written}
  public int size() {
    return position;
  }

  /// {@return a copy of the written bytes}
  public byte[] toBytes() {
    return Arrays.copyOf(buffer, position);
  }

  /// Removes all bytes after the first `size` bytes.
  ///
  /// @param size how many bytes remain
  public void truncate(int size) {
    if (size < 0 || size > position) {
      throw new IllegalArgumentException("Of " + position + " bytes " + size + " cannot stay");
    }
    position = size;
  }

  /// Writes the lowest eight bits of a number.
  ///
  /// @param value the value
  public void u8(int value) {
    room(1);
    buffer[position++] = (byte) value;
  }

  /// Writes an unsigned number in one to five bytes. Small numbers take fewer bytes.
  ///
  /// @param value the number, treated as unsigned
  public void varint(int value) {
    room(5);
    if ((value & ~0x7f) == 0) {
      buffer[position++] = (byte) value;
      return;
    }
    int rest = value;
    while ((rest & ~0x7f) != 0) {
      buffer[position++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    buffer[position++] = (byte) rest;
  }

  /// Writes an unsigned number in one to ten bytes. Small numbers take fewer bytes.
  ///
  /// @param value the number, treated as unsigned
  public void varlong(long value) {
    room(10);
    long rest = value;
    while ((rest & ~0x7fL) != 0) {
      buffer[position++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    buffer[position++] = (byte) rest;
  }

  /// Writes a signed number. Numbers near zero take fewer bytes.
  ///
  /// @param value the value
  public void zigzag(int value) {
    varint((value << 1) ^ (value >> 31));
  }

  /// Writes a signed number. Numbers near zero take fewer bytes.
  ///
  /// @param value the value
  public void zigzag(long value) {
    varlong((value << 1) ^ (value >> 63));
  }

  /// Writes four bytes.
  ///
  /// @param value the value
  public void fixed(int value) {
    room(Integer.BYTES);
    INTS.set(buffer, position, value);
    position += Integer.BYTES;
  }

  /// Writes eight bytes.
  ///
  /// @param value the value
  public void fixed(long value) {
    room(Long.BYTES);
    LONGS.set(buffer, position, value);
    position += Long.BYTES;
  }

  /// Writes bytes without their length.
  ///
  /// @param bytes the bytes
  public void raw(byte[] bytes) {
    room(bytes.length);
    System.arraycopy(bytes, 0, buffer, position, bytes.length);
    position += bytes.length;
  }

  /// Writes the length of an array of bytes, then the bytes.
  ///
  /// @param bytes the bytes
  public void bytes(byte[] bytes) {
    varint(bytes.length);
    raw(bytes);
  }

  /// Writes a text in UTF-8. If the text contains a single half of a surrogate pair, which UTF-8
  /// cannot represent, this method uses UTF-16.
  ///
  /// @param text the text
  public void text(String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    boolean utf16 = holdsQuestionMark(bytes) && Utf16Surrogates.hasHalfPair(text);
    if (utf16) {
      bytes = text.getBytes(StandardCharsets.UTF_16BE);
      // Write each char separately: String.getBytes replaces a single half of a surrogate pair,
      // even in UTF-16.
      for (int i = 0; i < text.length(); i++) {
        bytes[2 * i] = (byte) (text.charAt(i) >> 8);
        bytes[2 * i + 1] = (byte) text.charAt(i);
      }
    }
    varint(bytes.length << 1 | (utf16 ? 1 : 0));
    raw(bytes);
  }

  /// Writes the number of bytes that `body` writes, then these bytes.
  public void sized(Runnable body) {
    int start = position;
    u8(0);
    body.run();
    int size = position - start - 1;
    if (size > 0xffff) {
      throw new UnwritableException("A reference takes " + size + " bytes, and 65535 is the most");
    }
    if (size < 0x80) {
      buffer[start] = (byte) size;
      return;
    }
    byte[] written = Arrays.copyOfRange(buffer, start + 1, position);
    position = start;
    bytes(written);
  }

  // String.getBytes writes a question mark for each char that it cannot encode. So if there is no
  // question mark, all chars were encoded. The loop checks eight bytes at a time: the xor turns
  // each question mark into a zero byte.
  private static boolean holdsQuestionMark(byte[] bytes) {
    int i = 0;
    for (; i + Long.BYTES <= bytes.length; i += Long.BYTES) {
      long masked = (long) LONGS.get(bytes, i) ^ 0x3f3f3f3f3f3f3f3fL;
      if (((masked - 0x0101010101010101L) & ~masked & 0x8080808080808080L) != 0) {
        return true;
      }
    }
    for (; i < bytes.length; i++) {
      if (bytes[i] == '?') {
        return true;
      }
    }
    return false;
  }

  private void room(int more) {
    if (buffer.length - position < more) {
      grow(more);
    }
  }

  // Before a varint is written, the buffer grows by the greatest length of a varint. So the buffer
  // may become a little larger than the limit. checkLimit() checks the real size when the value is
  // complete.
  private void grow(int more) {
    long most = limit + SLACK;
    if (position + (long) more > most) {
      throw tooLarge();
    }
    long next = Math.max(2L * buffer.length, (long) position + more + LEAST); // for what follows
    buffer = Arrays.copyOf(buffer, (int) Math.min(next, most));
  }

  private UnwritableException tooLarge() {
    return new UnwritableException(
        "A value takes more than " + limit + " bytes, which is the limit. Send less at once");
  }

  /// Throws an [UnwritableException] if the output is larger than its limit.
  public void checkLimit() {
    if (position > limit) {
      throw tooLarge();
    }
  }
}
