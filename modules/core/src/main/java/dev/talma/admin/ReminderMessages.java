package dev.talma.admin;

import dev.talma.internal.support.CalendarReminderFormat;

/// Reads stored reminders for tools that look at the JSON of their messages.
public final class ReminderMessages {
  private ReminderMessages() {}

  /// {@return the JSON of a reminder's message, without the schedule of a calendar reminder}
  ///
  /// @param stored the stored text of the reminder
  public static String of(String stored) {
    return CalendarReminderFormat.message(stored);
  }
}
