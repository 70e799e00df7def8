package dev.talma.internal.durable.actor;

import dev.talma.Context;
import dev.talma.durable.StoredTimer;
import dev.talma.plumbing.SafeToString;
import dev.talma.plumbing.StoredTimeout;
import dev.talma.spi.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/// The operations that a program calls on its reminders.
///
/// *Threading*: only the actor.
public final class ReminderOperations {

  private final DurableActorDependencies actor;
  private final Reminders reminders;
  private final StateChangeTracker state;
  private final boolean isStarting;

  ReminderOperations(
      DurableActorDependencies actor,
      Reminders reminders,
      StateChangeTracker state,
      boolean isStarting) {
    this.actor = actor;
    this.reminders = reminders;
    this.state = state;
    this.isStarting = isStarting;
  }

  /// Sets a reminder, or replaces the reminder with the same key.
  public void remind(String key, long delayNanos, @Nullable Duration period, Object message) {
    String text =
        message instanceof StoredTimeout timeout
            ? StoredTimeoutFormat.write(timeout, actor)
            : actor.translator().writeMessage(message);
    var timer = new StoredTimer(key, reminders.due(delayNanos), Optional.ofNullable(period), text);
    reminders.set(new ReminderEntry(timer, detached(message)), isStarting);
  }

  /// As [#remind], for a calendar reminder.
  public void remindOn(String key, Schedule schedule, Object message) {
    String text = CalendarReminderCodec.write(schedule, actor.translator().writeMessage(message));
    Instant due =
        schedule
            .nextAfter(actor.time().now())
            .orElseThrow(
                () ->
                    new IllegalArgumentException(
                        "The schedule \"%s\" of the reminder \"%s\" of %s is never due"
                            .formatted(schedule.text(), SafeToString.of(key), actor.host())));
    reminders.set(
        new ReminderEntry(new StoredTimer(key, due, Optional.empty(), text), detached(message)),
        isStarting);
  }

  public void cancel(String key) {
    reminders.cancel(key);
  }

  public Optional<Context.Reminder<Object>> find(String key) {
    return reminders.find(key).map(ReminderOperations::shown);
  }

  public List<Context.Reminder<Object>> all() {
    return reminders.all().stream().map(ReminderOperations::shown).toList();
  }

  private static Context.Reminder<Object> shown(ReminderEntry entry) {
    StoredTimer timer = entry.timer();
    return new Context.Reminder<>(timer.key(), timer.due(), timer.period(), entry.message());
  }

  /// {@return a message that later units of work cannot change, even if it contains a list of the
  /// state}
  private Object detached(Object message) {
    if (message instanceof StoredTimeout(boolean isOfState, Object name, Object content)) {
      return actor.type().protocol().isInstance(content)
          ? new StoredTimeout(isOfState, name, detached(content))
          : message;
    }
    return state.canChangeInPlace() ? actor.translator().copyMessage(message) : message;
  }
}
