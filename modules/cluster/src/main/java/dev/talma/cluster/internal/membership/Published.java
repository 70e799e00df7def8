package dev.talma.cluster.internal.membership;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.Map;

/// The values that a node has published, as it sends them to the other nodes.
///
/// @param version grows with each change, so that a node can ignore old values that arrive late
/// @param values the values by their keys
record Published(long version, Map<String, String> values) {
  private static final int MAX_BYTES = 1 << 16;

  Published {
    values = Map.copyOf(values);
  }

  byte[] encode() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (DataOutputStream out = new DataOutputStream(bytes)) {
      out.writeLong(version);
      out.writeShort(values.size());
      for (Map.Entry<String, String> entry : values.entrySet()) {
        out.writeUTF(entry.getKey());
        out.writeUTF(entry.getValue());
      }
    } catch (IOException e) {
      throw new IllegalStateException("Into memory, that cannot fail", e);
    }
    return bytes.toByteArray();
  }

  /// {@return the values that some bytes contain}
  ///
  /// @throws IOException if the bytes are malformed
  static Published decode(ByteBuffer buffer) throws IOException {
    byte[] bytes = new byte[buffer.remaining()];
    buffer.duplicate().get(bytes);
    try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
      if (bytes.length > MAX_BYTES) {
        throw new IOException(bytes.length + " bytes, and " + MAX_BYTES + " is the most");
      }
      long version = in.readLong();
      Map<String, String> values = new HashMap<>();
      for (int n = in.readUnsignedShort(); n > 0; n--) {
        values.put(in.readUTF(), in.readUTF());
      }
      return new Published(version, values);
    }
  }
}
