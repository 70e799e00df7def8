package dev.talma.cluster.internal.link;

import dev.talma.codec.format.types.ByteInput;
import dev.talma.codec.format.types.ByteOutput;
import dev.talma.codec.format.types.MalformedException;
import dev.talma.remote.RoutableEnvelope;
import java.util.HashMap;
import java.util.Map;

/// The trace and the history of a message on the wire.
public final class TraceFields {
  /// The greatest number of fields in a trace.
  public static final int MAX_FIELDS = 64;

  /// The room for the ids of a trace, in bytes. What is longer is data of the program, such as
  /// baggage.
  private static final int IDS = 256;

  private TraceFields() {}

  static void write(ByteOutput out, Map<String, String> fields) {
    out.varint(fields.size());
    fields.forEach((key, value) -> {
      out.text(key);
      out.text(value);
    });
  }

  /// {@return a map that the caller may change}
  static Map<String, String> read(ByteInput in) {
    int left = in.count();
    if (left > MAX_FIELDS) {
      throw new MalformedException("A trace has " + left + " fields");
    }
    Map<String, String> fields = new HashMap<>();
    for (; left > 0; left--) {
      String key = in.text();
      fields.put(key, in.text());
    }
    return fields;
  }

  /// {@return the bytes of a frame that count against no limit of waiting messages} These are the
  /// history and the ids of the trace, so that watching a program does not make it fail.
  public static int uncountedBytes(Map<String, String> fields) {
    if (fields.isEmpty()) {
      return 0;
    }
    int history = 0;
    int trace = 1; // the number of fields
    for (Map.Entry<String, String> field : fields.entrySet()) {
      int bytes = bytes(field.getKey()) + bytes(field.getValue());
      if (field.getKey().equals(RoutableEnvelope.HISTORY)) {
        history = bytes;
      } else {
        trace += bytes;
      }
    }
    return history + Math.min(trace, IDS);
  }

  /// {@return the encoded length of an ASCII text of up to 8 kB} Other texts take a few more bytes.
  private static int bytes(String text) {
    return text.length() + (text.length() < 64 ? 1 : 2);
  }
}
