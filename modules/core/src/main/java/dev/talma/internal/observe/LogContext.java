package dev.talma.internal.observe;

import dev.talma.admin.LogSubject;
import dev.talma.internal.ActorCell;
import org.jspecify.annotations.Nullable;
import org.slf4j.MDC;
import org.slf4j.helpers.NOPMDCAdapter;

/// Puts the path of an actor into the logging context, under the key `actor`. Does nothing if the
/// logging library has no logging context.
public final class LogContext {
  private static final String KEY = "actor";
  private static final boolean PRESENT = !(MDC.getMDCAdapter() instanceof NOPMDCAdapter);

  private LogContext() {}

  /// {@return whether the settings ask for the logging context, and the logging library has one}
  public static boolean isOn(boolean wanted) {
    return wanted && PRESENT;
  }

  public static void enter(String name) {
    MDC.put(KEY, name);
  }

  /// Clears the logging context of this thread, so that the next actor does not see its entries.
  public static void clear() {
    MDC.clear();
  }

  /// Writes a log line with the path of an actor in the logging context.
  static void during(ActorCell<?> cell, Runnable line) {
    if (!PRESENT) {
      line.run();
      return;
    }
    @Nullable String before = MDC.get(KEY);
    enter(cell.qualifiedPath());
    try {
      LogSubject subject = cell.blueprint().subject();
      if (subject == null) {
        line.run();
      } else {
        subject.during(line);
      }
    } finally {
      if (before == null) {
        MDC.remove(KEY);
      } else {
        enter(before);
      }
    }
  }
}
