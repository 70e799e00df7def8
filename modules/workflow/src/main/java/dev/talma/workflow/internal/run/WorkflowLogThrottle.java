package dev.talma.workflow.internal.run;

import dev.talma.spi.TimeSource;
import dev.talma.workflow.internal.model.GuardedBy;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Throttles what the workflows of one type write to the log.
///
/// *Threading*: any thread.
public final class WorkflowLogThrottle {
  private static final long MINUTE_NANOS = Duration.ofMinutes(1).toNanos();

  private final TimeSource time;

  @GuardedBy("this")
  private final Map<Class<?>, Long> lastLogged = new HashMap<>();

  WorkflowLogThrottle(TimeSource time) {
    this.time = time;
  }

  /// {@return whether the caller may log an exception or a notice of a class} If so, the next minute begins.
  public synchronized boolean isDue(Class<?> topic) {
    long now = time.nanoTime();
    Long last = lastLogged.get(topic);
    if (last != null && now - last < MINUTE_NANOS) {
      return false;
    }
    lastLogged.put(topic, now);
    return true;
  }
}
