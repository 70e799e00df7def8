package dev.talma.cluster.internal.link;

import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Limits the log lines for events that can happen to many actors at once. The first event is
/// logged at once. After that, this class writes at most one line every 10 s, which contains the
/// number of further events.
///
/// *Threading*: every thread may call every method.
final class LogThrottle {
  private static final Duration PAUSE = Duration.ofSeconds(10);

  private final TimeSource time;
  private boolean paused;

  /// The events that were not logged yet: their number, and the line of the last one.
  private long unsaid;

  private @Nullable LongConsumer last;

  LogThrottle(TimeSource time) {
    this.time = time;
  }

  /// Called for each event.
  ///
  /// @param line writes the line; gets the number of further events since the last line
  void happened(LongConsumer line) {
    synchronized (this) {
      unsaid++;
      last = line;
      if (paused) {
        return;
      }
      paused = true;
    }
    proceed();
  }

  /// Logs the events that were not logged yet, and then pauses. If there are none, the next event
  /// is logged at once.
  private void proceed() {
    synchronized (this) {
      paused = last != null;
      if (paused) {
        var _ = time.schedule(PAUSE, this::proceed);
      }
    }
    flush();
  }

  /// Logs the events that were not logged yet.
  void flush() {
    LongConsumer line;
    long more;
    synchronized (this) {
      line = last;
      more = unsaid - 1;
      last = null;
      unsaid = 0;
    }
    if (line != null) {
      line.accept(more);
    }
  }
}
