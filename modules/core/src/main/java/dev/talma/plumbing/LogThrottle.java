package dev.talma.plumbing;

import dev.talma.spi.TimeSource;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/// Limits the log lines of events that can happen very often. The first event of a topic is logged at
/// once. After that, the topic gets at most one line in each period. The last 1,024 topics are
/// remembered.
///
/// *Threading*: any thread. No line is written under the lock.
public final class LogThrottle {
  private static final int MAX_TOPICS = 1_024;

  private final TimeSource time;
  private final long periodNanos;

  /// The lock of this object guards the map and its values.
  private final SequencedMap<Object, Period> periods = new LinkedHashMap<>();

  /// The time after a line in which its topic gets no further line.
  private static final class Period {
    final long end;
    long omitted;

    /// The line of the last omitted event, if it has to be written later.
    @Nullable LongConsumer delayed;

    Period(long end) {
      this.end = end;
    }
  }

  /// Makes a throttle.
  ///
  /// @param time measures the periods, and writes the delayed lines
  /// @param period the shortest time between two lines of one topic
  public LogThrottle(TimeSource time, Duration period) {
    this.time = time;
    this.periodNanos = period.toNanos();
  }

  /// Counts an event whose line may be dropped.
  ///
  /// @param topic equal for events of the same kind
  /// @return how many lines were omitted before this line; -1 if the caller must omit this line, too
  public synchronized long admit(Object topic) {
    Period running = periods.get(topic);
    if (running != null && time.nanoTime() - running.end < 0) {
      running.omitted++;
      return -1;
    }
    beginPeriod(topic);
    return running == null ? 0 : running.omitted;
  }

  /// Logs an event now, or at the end of the period if it is still the last event of its topic.
  ///
  /// @param topic equal for events of the same kind
  /// @param line writes the line; gets the number of other events since the last line
  public void log(Object topic, LongConsumer line) {
    long omitted;
    synchronized (this) {
      Period running = periods.get(topic);
      omitted = admit(topic);
      if (omitted < 0 && running != null) {
        if (running.delayed == null) {
          var _ = time.scheduleAt(running.end, () -> endPeriod(topic, running).run());
        }
        running.delayed = line;
        return;
      }
    }
    line.accept(omitted);
  }

  /// Writes the delayed lines now.
  public void flush() {
    List<Runnable> lines;
    synchronized (this) {
      lines = periods.values().stream().map(LogThrottle::takeDelayed).toList();
    }
    lines.forEach(Runnable::run);
  }

  private void beginPeriod(Object topic) {
    periods.putLast(topic, new Period(time.nanoTime() + periodNanos));
    if (periods.size() > MAX_TOPICS) {
      periods.pollFirstEntry();
    }
  }

  /// {@return writes the delayed line, unless a later event or a flush has come before the timer}
  private synchronized Runnable endPeriod(Object topic, Period ended) {
    if (periods.get(topic) != ended || ended.delayed == null) {
      return () -> {};
    }
    beginPeriod(topic);
    return takeDelayed(ended);
  }

  private static Runnable takeDelayed(Period period) {
    LongConsumer line = period.delayed;
    if (line == null) {
      return () -> {};
    }
    long others = period.omitted - 1;
    period.delayed = null;
    period.omitted = 0;
    return () -> line.accept(others);
  }
}
