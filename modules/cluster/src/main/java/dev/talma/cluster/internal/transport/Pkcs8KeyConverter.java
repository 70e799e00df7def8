package dev.talma.cluster.internal.transport;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.security.PublicKey;
import java.util.Arrays;

/// Converts a private key of RSA (PKCS#1) or of an elliptic curve (SEC 1) to PKCS#8, the only form
/// that the JDK reads. PKCS#8 is the same key with the name of its algorithm before it.
final class Pkcs8KeyConverter {
  private static final int OCTET_STRING = 0x04;
  private static final int SEQUENCE = 0x30;
  private static final byte[] VERSION = {0x02, 1, 0};

  /// In the first byte of a length, this bit says that the other bits count further bytes.
  private static final int LONG_FORM = 0x80;

  private Pkcs8KeyConverter() {}

  /// {@return a key in the form PKCS#8}
  ///
  /// @param key the key in its traditional form, as DER
  /// @param pair the public key, whose encoding begins with the name of the algorithm and the curve
  static byte[] wrap(byte[] key, PublicKey pair) {
    ByteBuffer in = ByteBuffer.wrap(pair.getEncoded());
    int _ = readHeader(in);
    int start = in.position();
    int length = readHeader(in);
    byte[] algorithm = Arrays.copyOfRange(in.array(), start, in.position() + length);
    return value(SEQUENCE, VERSION, algorithm, value(OCTET_STRING, key));
  }

  /// Reads the tag and the length of a value. {@return the length}
  private static int readHeader(ByteBuffer in) {
    in.get();
    int first = Byte.toUnsignedInt(in.get());
    int length = first < LONG_FORM ? first : 0;
    for (int i = LONG_FORM; i < first; i++) {
      length = (length << Byte.SIZE) | Byte.toUnsignedInt(in.get());
    }
    return length;
  }

  private static byte[] value(int tag, byte[]... parts) {
    int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
    var out = new ByteArrayOutputStream();
    out.write(tag);
    int bytes = 1;
    if (length >= LONG_FORM) {
      bytes = Integer.BYTES - Integer.numberOfLeadingZeros(length) / Byte.SIZE;
      out.write(LONG_FORM | bytes);
    }
    for (int i = bytes - 1; i >= 0; i--) {
      out.write(length >> (Byte.SIZE * i));
    }
    Arrays.stream(parts).forEach(out::writeBytes);
    return out.toByteArray();
  }
}
