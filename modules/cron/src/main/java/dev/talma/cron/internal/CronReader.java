package dev.talma.cron.internal;

import dev.talma.spi.Schedule;
import java.time.ZoneId;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/// Reads the text of a stored [dev.talma.cron.Cron].
public final class CronReader implements Schedule.Reader {
  /// A program has few schedules, and may have millions of reminders with them.
  private static final int MOST_KEPT = 1_000;

  private final Map<String, Schedule> kept = new ConcurrentHashMap<>();

  /// Called by the service loader.
  public CronReader() {}

  @Override
  public Optional<Schedule> read(String text) {
    String[] parts = text.split(" ", 3);
    if (parts.length < 3 || !parts[0].equals("cron")) {
      return Optional.empty();
    }
    if (kept.size() >= MOST_KEPT) {
      kept.clear();
    }
    return Optional.of(
        kept.computeIfAbsent(text, _ -> new CronSchedule(parts[2], ZoneId.of(parts[1]))));
  }
}
