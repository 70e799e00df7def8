package dev.talma.cli;

import dev.talma.observer.stored.StoredLimit;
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
import java.util.stream.Stream;

/// Reads the times of `--since` and `--before`, as people write them.
final class Times {
  private Times() {}

  /// @param now the present time, in the zone of a text without one
  static Instant parse(String text, ZonedDateTime now) {
    String iso =
        text.strip().replaceFirst("(?<=\\d) +(?=\\d)", "T").replaceFirst("(?<!\\d|:)(\\d:)", "0$1");
    List<Supplier<ZonedDateTime>> forms =
        List.of(
            () -> ZonedDateTime.parse(iso),
            () -> LocalDateTime.parse(iso).atZone(now.getZone()),
            () -> LocalDate.parse(iso).atStartOfDay(now.getZone()),
            () -> lastAt(LocalTime.parse(iso), now));
    return age(text)
        .flatMap(age -> attempt(() -> now.minus(age)))
        .or(() -> forms.stream().flatMap(form -> attempt(form).stream()).findFirst())
        .orElseThrow(
            () ->
                CommandFailure.wrongUse(
                    "A time is like 30m, 2h, 1 day, 2027-01-31, 08:00, 2027-01-31T08:00 or 2027-01-31T08:00Z, and not "
                        + text));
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
    if (brief.matches("\\d{1,6}(w|weeks?)")) {
      return StoredLimit.duration(7 * Integer.parseInt(brief.replaceAll("\\D", "")) + "d");
    }
    return StoredLimit.duration(brief);
  }

  private static Optional<Instant> attempt(Supplier<ZonedDateTime> form) {
    try {
      return Optional.of(form.get().toInstant());
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }
}
