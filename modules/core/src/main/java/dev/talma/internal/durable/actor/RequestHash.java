package dev.talma.internal.durable.actor;

import dev.talma.durable.Translator;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;

/// The hash of a request whose id Talma has made. The store keeps it as a field in the JSON of
/// [dev.talma.durable.RequestNote#request()]. It only decides about a warning.
///
/// A retry with another request still gets the first reply, because a program may put a timestamp
/// into a request. With the hash in the id, such a payment would be made twice. The hash ignores
/// the order of elements, because a set can have another order after a restart. A new field changes
/// the hash, so the hash must never reject a request.
final class RequestHash {
  private static final String BEGIN = "{\"request hash\":\"";

  /// A warning is not worth the encoding of a larger request.
  private static final int MAX_LENGTH = 4_096;

  // The constants of FNV-1a.
  private static final long OFFSET = 0xcbf29ce484222325L;
  private static final long PRIME = 0x100000001b3L;

  private RequestHash() {}

  /// {@return the text to store; empty if the request is large, needs a converter of the program, or
  /// cannot be written}
  static Optional<String> of(Object request, Translator translator) {
    try {
      return translator
          .writePlainMessage(request, MAX_LENGTH)
          .map(text -> BEGIN + Long.toHexString(hash(text)) + "\"}");
    } catch (RuntimeException _) {
      return Optional.empty();
    }
  }

  static boolean isHash(String stored) {
    return stored.startsWith(BEGIN);
  }

  /// Adds up the hashes of the fields and elements, because the order of a set or a map can differ
  /// after a restart.
  private static long hash(String json) {
    Deque<Long> outer = new ArrayDeque<>();
    long sum = 0;
    long part = OFFSET;
    for (int i = 0; i < json.length(); i++) {
      char next = json.charAt(i);
      switch (next) {
        case ',', '[', ']', '{', '}' -> {
          sum += part * (part >>> Integer.SIZE);
          part = OFFSET;
          if (next == '{') {
            outer.push(sum);
            sum = 0;
          } else if (next == '}' && !outer.isEmpty()) { // a field counts together with its object
            sum = outer.pop() + sum * (sum >>> Integer.SIZE);
          }
        }
        default -> part = (part ^ next) * PRIME;
      }
    }
    return sum + part;
  }
}
