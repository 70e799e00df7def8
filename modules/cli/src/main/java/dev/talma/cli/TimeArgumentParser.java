package dev.talma.cli;

import dev.talma.workflow.inspect.StoredLimit;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/// Reads the times of `--since` and `--before`, as people write them.
final class TimeArgumentParser {
  private static final Pattern DAYS_AND_REST =
      Pattern.compile("(?:(\\d{1,6})w(?:eeks?)?)?(?:(\\d{1,7})d)?([\\d.hms]*)");

  private TimeArgumentParser() {}

  /// @param now the present time, in the zone of a text without one
  static Instant parse(String text, ZonedDateTime now) {
    String iso =
        withDate(text.strip(), now.toLocalDate())
            .replaceFirst("(?<=\\d) +(?=\\d)", "T")
            .replaceFirst("(?<!\\d|:)(\\d:)", "0$1");
    List<Supplier<ZonedDateTime>> forms =
        List.of(
            () -> ZonedDateTime.parse(iso),
            () -> LocalDateTime.parse(iso).atZone(now.getZone()),
            () -> LocalDate.parse(iso).atStartOfDay(now.getZone()),
            () -> lastAt(LocalTime.parse(iso), now));
    return age(text.strip())
        .flatMap(age -> attempt(() -> now.minus(age)))
        .or(() -> forms.stream().flatMap(form -> attempt(form).stream()).findFirst())
        .orElseThrow(() ->
            CommandFailure.wrongUse(
                "A time is like 30m, 2h, 1d12h, yesterday, 2027-01-31, 08:00, 2027-01-31T08:00 or 2027-01-31T08:00Z, and not "
                    + text));
  }

  private static String withDate(String text, LocalDate today) {
    return text.replaceFirst("(?i)^today", today.toString())
        .replaceFirst("(?i)^yesterday", today.minusDays(1).toString());
  }

  /// A time of day that has not come yet means that of yesterday. When the clocks go back, it may
  /// have come in the first pass of the present hour.
  private static ZonedDateTime lastAt(LocalTime time, ZonedDateTime now) {
    ZonedDateTime today = now.with(time);
    return Stream.of(today, today.withEarlierOffsetAtOverlap())
        .filter(each -> !each.isAfter(now))
        .findFirst()
        .orElseGet(() -> now.minusDays(1).with(time));
  }

  private static Optional<Duration> age(String text) {
    String brief =
        text.toLowerCase(Locale.ROOT)
            .replaceAll("ago$|(?<!\\d) | (?!\\d)", "")
            .replaceAll("(?<=\\d)(?:(d)ays?|(h)ours?|(m)in(?:ute)?s?|(s)ec(?:ond)?s?)", "$1$2$3$4");
    Matcher parts = DAYS_AND_REST.matcher(brief);
    if (!parts.matches() || parts.start(3) == 0) {
      return StoredLimit.duration(brief);
    }
    Duration days = Duration.ofDays(7 * count(parts.group(1)) + count(parts.group(2)));
    try {
      Duration rest =
          parts.group(3).isEmpty() ? Duration.ZERO : Duration.parse("PT" + parts.group(3));
      return Optional.of(days.plus(rest)).filter(Duration::isPositive);
    } catch (DateTimeException | ArithmeticException _) {
      return Optional.empty();
    }
  }

  private static long count(@Nullable String digits) {
    return digits == null ? 0 : Long.parseLong(digits);
  }

  private static Optional<Instant> attempt(Supplier<ZonedDateTime> form) {
    try {
      return Optional.of(form.get().toInstant());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
