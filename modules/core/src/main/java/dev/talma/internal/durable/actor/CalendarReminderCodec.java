package dev.talma.internal.durable.actor;

import dev.talma.ActorType;
import dev.talma.durable.Translator;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.support.CalendarReminderFormat;
import dev.talma.spi.Schedule;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;

/// Writes and reads the stored text of a calendar reminder: its schedule, around the text of its
/// message. So each store can keep such a reminder, and code that knows no schedules cannot take it
/// for a plain one.
public final class CalendarReminderCodec {
  /// Null until the first calendar reminder is read.
  private static volatile @Nullable List<Schedule.Reader> readers;

  private CalendarReminderCodec() {}

  static String write(Schedule schedule, String message) {
    String text = schedule.text();
    if (!text.matches("[^\"\\\\\\p{Cntrl}]+")) {
      throw new IllegalArgumentException(
          "The text of a schedule has no quotes, backslashes or control characters, unlike "
              + text);
    }
    return CalendarReminderFormat.join(text, message);
  }

  /// {@return the message of any reminder} Also reads its schedule, before that is needed.
  public static Object decode(String stored, ActorType<?> type, Translator translator) {
    Optional<Schedule> _ = schedule(stored);
    return message(stored, type, translator);
  }

  /// {@return the message of any reminder}
  static Object message(String stored, ActorType<?> type, Translator translator) {
    return StoredTimeoutFormat.read(stored, type, translator)
        .map(Object.class::cast)
        .orElseGet(() -> translator.readMessage(CalendarReminderFormat.message(stored)));
  }

  /// @throws UnreadableStateException if no module knows the schedule
  static Optional<Schedule> schedule(String stored) {
    return CalendarReminderFormat.scheduleText(stored).map(CalendarReminderCodec::read);
  }

  private static Schedule read(String text) {
    return readers().stream()
        .flatMap(reader -> reader.read(text).stream())
        .findFirst()
        .orElseThrow(() ->
            new UnreadableStateException(
                "No module knows the schedule \"" + text + "\". Add talma-cron to the program"));
  }

  private static List<Schedule.Reader> readers() {
    List<Schedule.Reader> known = readers;
    if (known == null) {
      known =
          ServiceLoader.load(Schedule.Reader.class, Schedule.class.getClassLoader()).stream()
              .map(ServiceLoader.Provider::get)
              .toList();
      readers = known;
    }
    return known;
  }
}
