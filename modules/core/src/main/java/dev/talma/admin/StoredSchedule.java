package dev.talma.admin;

import dev.talma.durable.StoredTimer;
import dev.talma.internal.support.CalendarReminderFormat;
import java.util.Optional;

/// The two parts in the stored text of a reminder, for tools.
///
/// @param schedule such as a cron expression with its zone; empty unless it is a calendar reminder
/// @param message the message as JSON
public record StoredSchedule(Optional<String> schedule, String message) {
  public static StoredSchedule of(StoredTimer reminder) {
    return new StoredSchedule(
        CalendarReminderFormat.scheduleText(reminder.message()),
        CalendarReminderFormat.message(reminder.message()));
  }
}
