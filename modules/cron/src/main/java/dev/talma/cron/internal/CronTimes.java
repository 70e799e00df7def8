package dev.talma.cron.internal;

import com.cronutils.model.CronType;
import com.cronutils.model.definition.CronDefinitionBuilder;
import com.cronutils.model.time.ExecutionTime;
import com.cronutils.parser.CronParser;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The local times of a cron expression. It decides which dialect is meant.
///
/// The library reads numbers, names, ranges and steps. This class adds `L`, `W` and `#`, so that
/// they work in lists and in both dialects, and combines the two fields of days.
final class CronTimes {
  private static final CronParser UNIX = parser(CronType.UNIX);
  private static final CronParser SPRING = parser(CronType.SPRING53);
  private static final Set<String> ALL_HOURS = Set.of("*", "*/1", "0/1", "0-23");
  private static final Pattern SPECIAL_DAY = Pattern.compile("[L#]|\\dW");
  private static final List<String> WEEKDAYS =
      List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT");

  /// The longest pause between two leap days on one day of the week.
  private static final int MOST_YEARS = 40;

  private static final Map<String, String> MACROS =
      Map.of(
          "@yearly", "0 0 1 1 *",
          "@annually", "0 0 1 1 *",
          "@monthly", "0 0 1 * *",
          "@weekly", "0 0 * * 0",
          "@daily", "0 0 * * *",
          "@midnight", "0 0 * * *",
          "@hourly", "0 * * * *");

  final boolean isHourly;
  private final String months;
  private final ExecutionTime times;
  private final ChronoUnit unit;
  private final Predicate<LocalDate> days;

  /// @param expression a result of [#normalized]
  /// @throws RuntimeException if the expression is wrong; the library throws several kinds
  CronTimes(String expression) {
    List<String> fields =
        new ArrayList<>(List.of(expression.toUpperCase(Locale.ROOT).split(" ", -1)));
    boolean hasSeconds = fields.size() != 5;
    if (!hasSeconds) {
      fields.addFirst("0");
    }
    check(fields, hasSeconds);
    fields.replaceAll(field -> field.equals("?") ? "*" : field);
    String ofMonth = fields.get(3);
    String ofWeek = fields.get(5);
    this.months = fields.get(4);
    this.isHourly = ALL_HOURS.contains(fields.get(2));
    this.unit = hasSeconds ? ChronoUnit.SECONDS : ChronoUnit.MINUTES;
    if (!hasSeconds && !SPECIAL_DAY.matcher(ofMonth + " " + ofWeek).find()) {
      // The library reads SUN as 7, and so would refuse a range that begins with it.
      this.times =
          read(UNIX, String.join(" ", fields.subList(1, 6)).replaceAll("\\bSUN-(?!SUN)", "0-"));
      this.days = _ -> true;
      return;
    }
    this.times =
        read(SPRING, String.join(" ", fields.subList(0, 3)) + " * " + fields.get(4) + " *");
    Predicate<LocalDate> inMonth = anyItem(ofMonth, CronTimes::dayOfMonth);
    Predicate<LocalDate> inWeek =
        anyItem(hasSeconds ? ofWeek.replace("*/", "1-7/") : ofWeek, CronTimes::dayOfWeek);
    boolean needsBoth = hasSeconds || ofMonth.equals("*") || ofWeek.equals("*");
    this.days = needsBoth ? inMonth.and(inWeek) : inMonth.or(inWeek);
  }

  /// {@return an expression with single spaces, and without a macro}
  static String normalized(String expression) {
    String fields = expression.strip().replaceAll("\\s+", " ");
    return MACROS.getOrDefault(fields.toLowerCase(Locale.ROOT), fields);
  }

  private static void check(List<String> fields, boolean hasSeconds) {
    if (fields.getFirst().startsWith("@")) {
      throw new IllegalArgumentException("the macros are " + new TreeSet<>(MACROS.keySet()));
    }
    if (fields.size() == 7) {
      throw new IllegalArgumentException("it has 7 fields, as in Quartz. Leave out the year");
    }
    if (fields.size() != 6) {
      throw new IllegalArgumentException("it needs 5 or 6 fields, and has " + fields.size());
    }
    if (hasSeconds
        && (fields.get(2).equals("?")
            || fields.get(4).equals("?")
            || fields.get(5).matches("\\d{4}.*"))) {
      throw new IllegalArgumentException(
          "its sixth field seems to be a year. Leave it out, and name the days of the week, as in MON");
    }
    if (IntStream.of(0, 1, 2, 4).anyMatch(place -> fields.get(place).contains("?"))) {
      throw new IllegalArgumentException("only the two fields of days can have a ?");
    }
    if (fields.get(3).equals("?")
        && fields.get(5).matches("(.*[,-])?(\\d|\\*/).*")
        && !fields.get(5).contains("0")) {
      throw new IllegalArgumentException(
          "it is ambiguous, because Quartz counts Sunday as day 1, and Spring counts Monday. Name the days, as in MON, FRIL or FRI#2");
    }
    if (fields.get(5).equals("L")) {
      throw new IllegalArgumentException(
          "L alone is ambiguous as a day of the week. Name the day, as in SAT, or FRIL for the last Friday");
    }
    if (Stream.of(0, 1, 2, 3).anyMatch(place -> hasSeconds && runsBackwards(fields.get(place)))) {
      throw new IllegalArgumentException(
          "a range runs backwards. Write two ranges, as in 22-23,0-2");
    }
  }

  /// The library accepts a backward range of months, and would run `NOV-FEB` only in November.
  void requireForwardMonths() {
    String numbers = months;
    for (Month month : Month.values()) {
      numbers = numbers.replace(month.name().substring(0, 3), String.valueOf(month.getValue()));
    }
    if (runsBackwards(numbers)) {
      throw new IllegalArgumentException(
          "a range runs backwards. Write two ranges, as in NOV-DEC,JAN-FEB");
    }
  }

  private static boolean runsBackwards(String field) {
    return Pattern.compile("(\\d+)-(\\d+)")
        .matcher(field)
        .results()
        .anyMatch(range -> Integer.parseInt(range.group(1)) > Integer.parseInt(range.group(2)));
  }

  private static Predicate<LocalDate> anyItem(
      String field, Function<String, Predicate<LocalDate>> item) {
    return Stream.of(field.split(",", -1)).map(item).reduce(Predicate::or).orElseThrow();
  }

  private static Predicate<LocalDate> dayOfMonth(String item) {
    if (item.matches("L(-([12]?\\d|30))?")) {
      int offset = item.equals("L") ? 0 : Integer.parseInt(item.substring(1));
      return day -> day.getDayOfMonth() == day.lengthOfMonth() + offset;
    }
    if (item.matches("(L|\\d+)W")) {
      Predicate<LocalDate> named = dayOfMonth(item.substring(0, item.length() - 1));
      return day ->
          day.minusDays(2)
              .datesUntil(day.plusDays(3))
              .anyMatch(near -> nearestWorkday(near).equals(day) && named.test(near));
    }
    ExecutionTime plain = read(UNIX, "0 0 " + item + " * *");
    return matching(plain, LocalDate::getDayOfMonth);
  }

  private static LocalDate nearestWorkday(LocalDate day) {
    return switch (day.getDayOfWeek()) {
      case SATURDAY -> day.plusDays(day.getDayOfMonth() == 1 ? 2 : -1);
      case SUNDAY -> day.plusDays(day.getDayOfMonth() == day.lengthOfMonth() ? -2 : 1);
      default -> day;
    };
  }

  private static Predicate<LocalDate> dayOfWeek(String item) {
    String one = "([0-7]|" + String.join("|", WEEKDAYS) + ")";
    if (item.matches(one + "L")) {
      return dayOfWeek(item.substring(0, item.length() - 1))
          .and(day -> day.getDayOfMonth() + 7 > day.lengthOfMonth());
    }
    if (item.matches(one + "#[1-5]")) {
      int week = item.charAt(item.length() - 1) - '1';
      return dayOfWeek(item.substring(0, item.length() - 2))
          .and(day -> (day.getDayOfMonth() - 1) / 7 == week);
    }
    return matching(
        read(UNIX, "0 0 * * " + item.replaceAll("^(SUN|7)-(?!SUN|7)", "0-")),
        LocalDate::getDayOfWeek);
  }

  /// {@return the days that have the same value as a day of one long month that matches}
  private static Predicate<LocalDate> matching(ExecutionTime times, Function<LocalDate, ?> value) {
    LocalDate first = LocalDate.of(2000, 1, 1);
    Set<?> values =
        first
            .datesUntil(first.plusMonths(1))
            .filter(day -> times.isMatch(day.atStartOfDay(ZoneOffset.UTC)))
            .map(value)
            .collect(Collectors.toSet());
    return day -> values.contains(value.apply(day));
  }

  private static CronParser parser(CronType type) {
    return new CronParser(CronDefinitionBuilder.instanceDefinitionFor(type));
  }

  private static ExecutionTime read(CronParser parser, String expression) {
    return ExecutionTime.forCron(parser.parse(expression).validate());
  }

  Optional<LocalDateTime> nextAfter(LocalDateTime after) {
    Optional<LocalDateTime> next = onAnyDay(after);
    while (next.isPresent() && !days.test(next.get().toLocalDate())) {
      next =
          onAnyDay(next.get().with(LocalTime.MAX))
              .filter(it -> it.getYear() <= after.getYear() + MOST_YEARS);
    }
    return next;
  }

  /// The library gets a zone without summer time, so only the rules of [CronSchedule] apply.
  private Optional<LocalDateTime> onAnyDay(LocalDateTime after) {
    return times
        .nextExecution(after.truncatedTo(unit).atZone(ZoneOffset.UTC))
        .map(ZonedDateTime::toLocalDateTime);
  }
}
