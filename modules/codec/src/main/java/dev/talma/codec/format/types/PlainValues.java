package dev.talma.codec.format.types;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/// The shortcut with which the comparisons of beans pass most of their fields.
public final class PlainValues {
  private PlainValues() {}

  /// {@return true only for two nulls, one constant, or equal values of a frequent immutable class}
  public static boolean areEqual(@Nullable Object a, @Nullable Object b) {
    if (a == null) {
      return b == null;
    }
    Class<?> type = a.getClass();
    boolean isPlain =
        type == String.class
            || type == Integer.class
            || type == Long.class
            || type == Boolean.class
            || type == Double.class
            || type == BigDecimal.class
            || type == UUID.class
            || type == Instant.class
            || type == LocalDate.class
            || type == LocalDateTime.class
            || a instanceof Enum;
    return isPlain && a.equals(b);
  }
}
