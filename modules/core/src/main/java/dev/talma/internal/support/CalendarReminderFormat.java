package dev.talma.internal.support;

import java.util.Optional;

/// Joins and splits the stored text of a calendar reminder, without reading its schedule or its message.
public final class CalendarReminderFormat {
  private static final String BEGIN = "{\"on schedule\":\"";
  private static final String MIDDLE = "\",\"message\":";

  private CalendarReminderFormat() {}

  public static String join(String schedule, String message) {
    return BEGIN + schedule + MIDDLE + message + "}";
  }

  /// {@return the text of the message of any reminder}
  public static String message(String stored) {
    return stored.startsWith(BEGIN)
        ? stored.substring(stored.indexOf(MIDDLE) + MIDDLE.length(), stored.length() - 1)
        : stored;
  }

  /// {@return the text of the schedule; empty for a plain reminder}
  public static Optional<String> scheduleText(String stored) {
    return stored.startsWith(BEGIN)
        ? Optional.of(stored.substring(BEGIN.length(), stored.indexOf(MIDDLE)))
        : Optional.empty();
  }
}
