package dev.talma.internal.durable.actor;

import dev.talma.durable.RowStore;
import java.util.Objects;
import java.util.Optional;

/// The keys of stored maps. Each store keeps a legal key as it is, so all stores sort them alike.
final class RowKeyRules {
  private static final int LONGEST = 255;

  private RowKeyRules() {}

  /// Refuses an illegal key.
  ///
  /// @param shortest 0 for the bound of a page, 1 for a key
  /// @param map names the map in an exception
  static void check(String key, int shortest, Object map) {
    Objects.requireNonNull(key, () -> "A key of " + map + " is null");
    if (key.length() < shortest || key.length() > LONGEST) {
      throw new IllegalArgumentException(
          "A key of %s has 1 to %d characters, and this one has %d"
              .formatted(map, LONGEST, key.length()));
    }
    for (int i = 0; i < key.length(); i = key.offsetByCodePoints(i, 1)) {
      int point = key.codePointAt(i);
      if (point == 0 || Character.getType(point) == Character.SURROGATE) {
        throw new IllegalArgumentException(
            "A key of %s has the character U+%04X at index %d, which a store cannot keep. Encode such keys"
                .formatted(map, point, i));
      }
    }
  }

  /// {@return the lowest key after a key}
  static String next(String key) {
    return key + (char) 1; // no key has a NUL
  }

  /// {@return the lowest key that has a prefix, and comes after a key}
  static String first(String prefix, String after) {
    String next = next(after);
    return RowStore.ORDER.compare(prefix, next) > 0 ? prefix : next;
  }

  /// {@return the lowest text after all keys with a prefix; empty if there is none}
  static Optional<String> end(String prefix) {
    if (prefix.isEmpty()) {
      return Optional.empty();
    }
    int last = prefix.codePointBefore(prefix.length());
    String head = prefix.substring(0, prefix.length() - Character.charCount(last));
    if (last == Character.MAX_CODE_POINT) {
      return end(head);
    }
    int next = last + 1 == Character.MIN_SURROGATE ? Character.MAX_SURROGATE + 1 : last + 1;
    return Optional.of(head + Character.toString(next));
  }
}
