package dev.talma.cron.internal;

import dev.talma.spi.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Optional;

/// Places the local times of a cron expression in a time zone, by the rules that
/// [dev.talma.cron.Cron] states for summer time.
///
/// *Threading*: immutable.
public final class CronSchedule implements Schedule {
  private final String expression;
  private final ZoneId zone;
  private final CronTimes times;

  /// Reads a stored expression. It keeps its times, also if [#of] would reject it.
  CronSchedule(String expression, ZoneId zone) {
    this.expression = expression;
    this.zone = zone;
    this.times = new CronTimes(expression);
  }

  /// {@return the schedule of an expression that a program has written}
  ///
  /// @throws IllegalArgumentException if the expression is wrong, ambiguous, or never due
  public static CronSchedule of(String expression, ZoneId zone) {
    String fields = CronTimes.normalized(expression);
    CronSchedule schedule;
    try {
      schedule = new CronSchedule(fields, zone);
      schedule.times.requireForwardMonths();
    } catch (RuntimeException wrong) { // the library throws several kinds
      throw new IllegalArgumentException(
          "\"%s\" is no cron expression: %s. Write minute, hour, day of the month, month and day of the week, as in \"30 2 * * *\", or the second before these"
              .formatted(expression, String.valueOf(wrong.getMessage()).replaceAll("[.!]+$", "")),
          wrong);
    }
    if (schedule.times.nextAfter(LocalDateTime.of(2000, 1, 1, 0, 0)).isEmpty()) {
      throw new IllegalArgumentException(
          "The cron expression \"" + expression + "\" is never due: no year has such a day");
    }
    return schedule;
  }

  @Override
  public Optional<Instant> nextAfter(Instant time) {
    return times.isHourly ? byPassingHours(time) : byWallClock(time);
  }

  private Optional<Instant> byWallClock(Instant time) {
    Optional<LocalDateTime> local = times.nextAfter(LocalDateTime.ofInstant(time, zone));
    while (local.isPresent() && !firstInstant(local.get()).isAfter(time)) {
      local = times.nextAfter(local.get()); // the clocks repeat this time
    }
    return local.map(this::firstInstant);
  }

  private Instant firstInstant(LocalDateTime local) {
    ZoneOffsetTransition change = zone.getRules().getTransition(local);
    return change != null && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant();
  }

  private Optional<Instant> byPassingHours(Instant time) {
    ZoneRules rules = zone.getRules();
    Instant after = time;
    Instant periodOfOffset = time;
    while (true) {
      ZoneOffset offset = rules.getOffset(periodOfOffset);
      Optional<Instant> next =
          times.nextAfter(LocalDateTime.ofInstant(after, offset)).map(it -> it.toInstant(offset));
      ZoneOffsetTransition change = rules.nextTransition(periodOfOffset);
      if (next.isEmpty() || change == null || next.get().isBefore(change.getInstant())) {
        return next;
      }
      periodOfOffset = change.getInstant();
      after = periodOfOffset.minusSeconds(1);
    }
  }

  @Override
  public String text() {
    return "cron " + zone.getId() + " " + expression;
  }
}
