package dev.talma.cron;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import dev.talma.spi.Schedule;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/// A cron expression in a time zone, for [dev.talma.Context#remindOn].
///
/// An expression has the five fields of Unix: minute, hour, day of the month, month, and day of the
/// week. `30 2 * * *` means each night at 2:30, and `0 9 * * MON-FRI` each working day at 9:00.
///
/// *Summer time*: a time that the clocks skip is due at the end of the gap. A time that they repeat
/// is due once, at its first occurrence. An expression for all hours, such as `15 * * * *`, follows
/// the passing hours instead: it has neither a pause nor a double.
///
/// *Threading*: immutable.
public final class Cron implements Schedule {
  private static final CronParser PARSER =
      new CronParser(CronDefinitionBuilder.instanceDefinitionFor(CronType.UNIX));

  private static final Set<String> ALL_HOURS = Set.of("*", "*/1", "0-23");

  private final String expression;
  private final ZoneId zone;
  private final ExecutionTime times;
  private final boolean isHourly;

  private Cron(String expression, ZoneId zone) {
    this.expression = expression;
    this.zone = zone;
    this.times = ExecutionTime.forCron(PARSER.parse(withSundayFirst(expression)).validate());
    this.isHourly = ALL_HOURS.contains(expression.split(" ", -1)[1]);
  }

  /// The library reads `SUN` as 7, and so would refuse a range that begins with it.
  private static String withSundayFirst(String expression) {
    return expression.replaceAll("(?i)\\bSUN-(?!SUN)", "0-");
  }

  /// {@return a schedule}
  ///
  /// @param expression the five fields, with spaces between them
  /// @param zone the time zone of the hours and days
  /// @throws IllegalArgumentException if the expression is wrong, or is never due
  public static Cron of(String expression, ZoneId zone) {
    Objects.requireNonNull(zone, "zone");
    String fields = expression.strip().replaceAll("\\s+", " ");
    Cron cron;
    try {
      cron = new Cron(fields, zone);
    } catch (RuntimeException wrong) { // the library throws several kinds
      throw new IllegalArgumentException(
          "\"%s\" is no cron expression: %s. Write minute, hour, day of the month, month and day of the week, as in \"30 2 * * *\""
              .formatted(expression, String.valueOf(wrong.getMessage()).replaceAll("[.!]+$", "")),
          wrong);
    }
    if (cron.nextLocal(LocalDateTime.of(2000, 1, 1, 0, 0)).isEmpty()) {
      throw new IllegalArgumentException(
          "The cron expression \"" + expression + "\" is never due: no year has such a day");
    }
    return cron;
  }

  @Override
  public Optional<Instant> nextAfter(Instant time) {
    return isHourly ? byPassingHours(time) : byWallClock(time);
  }

  private Optional<Instant> byWallClock(Instant time) {
    Optional<LocalDateTime> local = nextLocal(LocalDateTime.ofInstant(time, zone));
    while (local.isPresent() && !firstInstant(local.get()).isAfter(time)) {
      local = nextLocal(local.get()); // the clocks repeat this time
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
          nextLocal(LocalDateTime.ofInstant(after, offset)).map(it -> it.toInstant(offset));
      ZoneOffsetTransition change = rules.nextTransition(periodOfOffset);
      if (next.isEmpty() || change == null || next.get().isBefore(change.getInstant())) {
        return next;
      }
      periodOfOffset = change.getInstant();
      after = periodOfOffset.minusSeconds(1);
    }
  }

  /// The library gets a zone without summer time, so only the rules of this class apply.
  private Optional<LocalDateTime> nextLocal(LocalDateTime after) {
    return times
        .nextExecution(after.truncatedTo(ChronoUnit.MINUTES).atZone(ZoneOffset.UTC))
        .map(ZonedDateTime::toLocalDateTime);
  }

  /// {@return the word `cron`, the zone and the expression}
  @Override
  public String text() {
    return "cron " + zone.getId() + " " + expression;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Cron that && text().equals(that.text());
  }

  @Override
  public int hashCode() {
    return text().hashCode();
  }

  /// {@return the [text][#text()]}
  @Override
  public String toString() {
    return text();
  }
}
