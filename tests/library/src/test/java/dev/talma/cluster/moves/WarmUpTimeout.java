package dev.talma.cluster.moves;

import dev.talma.jdbc.WarmUp;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Set;

/// Lets a test decide whether a warm-up runs out of time, whatever the speed of the machine.
final class WarmUpTimeout {
  private WarmUpTimeout() {}

  /// Sets the timeout, and lets the next start warm up again.
  static void set(Duration timeout) {
    try {
      field("timeout").set(null, timeout);
      ((Set<?>) field("BEGUN").get(null)).clear();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("The fields of WarmUp have changed", e);
    }
  }

  private static Field field(String name) throws NoSuchFieldException {
    Field field = WarmUp.class.getDeclaredField(name);
    field.setAccessible(true);
    return field;
  }
}
