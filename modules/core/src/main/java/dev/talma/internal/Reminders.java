package dev.talma.internal;

import dev.talma.Cancellable;
import dev.talma.durable.StoredTimer;
import dev.talma.spi.Tracing.Trace;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// Manages the reminders of a durable actor: timers that are stored with its state. One change of
/// the store contains the effects of a reminder's message and deletes the reminder. So the message
/// takes effect only once, even if the process crashes.
///
/// *Threading*: only the actor calls these methods.
final class Reminders {
  private final ActorRuntime<?> cell;

  /// All reminders, with the changes of the present step. Each change creates a new map.
  private Map<String, Reminder> present = Map.of();

  /// All reminders, as they were after the last step.
  private Map<String, Reminder> settled = Map.of();

  private final Map<String, Cancellable> alarms = new HashMap<>();

  /// When the last reminder without a delay was set.
  private Instant lastTime = Instant.MIN;

  /// How many earlier reminders without a delay were set in the same microsecond as the last
  /// reminder.
  private int sameTime;

  Reminders(ActorRuntime<?> cell) {
    this.cell = cell;
  }

  /// A reminder with its message.
  ///
  /// @param stored the timer as the store keeps it
  /// @param message the message
  private record Reminder(StoredTimer stored, Object message) {}

  /// The message of a due reminder, as it waits in the mailbox.
  static final class Tick extends Notice {
    private final Reminder reminder;
    private final Reminders reminders;

    private Tick(Reminder reminder, Reminders reminders) {
      super(reminder.message, null, Trace.NONE);
      this.reminder = reminder;
      this.reminders = reminders;
    }

    /// Returns whether the reminder still exists and was not replaced. The result is false if the
    /// receiver is a later actor with the same name, because that actor has loaded the reminders
    /// itself.
    boolean isWanted(ActorRuntime<?> receiver) {
      return receiver == reminders.cell && reminders.present.get(reminder.stored.key()) == reminder;
    }

    /// {@return an id that is the same if the message arrives again} A store keeps times in
    /// microseconds, so the time in the id has no nanoseconds.
    String id() {
      return reminder.stored.key() + "/" + reminder.stored.due().truncatedTo(ChronoUnit.MICROS);
    }

    /// Called when the message was handled, or has crashed the actor.
    void done(ActorRuntime<?> receiver) {
      if (isWanted(receiver)) {
        reminders.handled(reminder);
      }
    }
  }

  /// Called when the actor was loaded. Sets the alarms.
  void load(List<StoredTimer> timers, Function<String, Object> read) {
    for (StoredTimer timer : timers) {
      put(new Reminder(timer, read.apply(timer.message())));
    }
    settled = present;
    Instant now = cell.system.time().now();
    List<Reminder> latestFirst = new ArrayList<>(present.values());
    latestFirst.sort(Comparator.comparing((Reminder each) -> each.stored.due()).reversed());
    for (Reminder reminder : latestFirst) {
      if (reminder.stored.due().isAfter(now)) {
        arm(reminder);
      } else {
        Tick tick = new Tick(reminder, this);
        tick.next = cell.front;
        cell.front = tick;
      }
    }
  }

  /// {@return when a new reminder is due} Two reminders without a delay are never due at the same
  /// time, because the [id][Tick#id()] of a message contains that time. If the clock stands still
  /// between two such reminders, as in a test, the second reminder is due a microsecond before the
  /// first.
  Instant due(long delayNanos) {
    Instant now = cell.system.time().now();
    if (delayNanos > 0) {
      return now.plusNanos(delayNanos);
    }
    Instant micros = now.truncatedTo(ChronoUnit.MICROS);
    sameTime = micros.equals(lastTime) ? sameTime + 1 : 0;
    lastTime = micros;
    return micros.minus(sameTime, ChronoUnit.MICROS);
  }

  void set(StoredTimer timer, Object message) {
    put(new Reminder(timer, message));
  }

  void cancel(String key) {
    if (present.containsKey(key)) {
      Map<String, Reminder> left = new HashMap<>(present);
      left.remove(key);
      present = left;
    }
  }

  private void put(Reminder reminder) {
    Map<String, Reminder> more = new HashMap<>(present);
    more.put(reminder.stored.key(), reminder);
    present = more;
  }

  private void handled(Reminder reminder) {
    StoredTimer timer = reminder.stored;
    if (timer.period().isEmpty()) {
      cancel(timer.key());
      return;
    }
    Instant next = next(timer.due(), timer.period().get(), cell.system.time().now());
    put(
        new Reminder(
            new StoredTimer(timer.key(), next, timer.period(), timer.message()), reminder.message));
  }

  /// {@return the next instant at which a repeated reminder is due} If the process was paused, the
  /// actor gets the message once, and not once for each missed period.
  static Instant next(Instant due, Duration period, Instant now) {
    if (now.isBefore(due)) {
      return due.plus(period);
    }
    long missed = Duration.between(due, now).dividedBy(period);
    return due.plus(period.multipliedBy(missed + 1));
  }

  /// {@return the earliest time at which a reminder is due}
  Optional<Instant> earliest() {
    return present.values().stream().map(each -> each.stored.due()).min(Instant::compareTo);
  }

  /// {@return the keys of the reminders that the present step has changed}
  Set<String> changed() {
    if (present == settled) {
      return Set.of();
    }
    Set<String> keys = new HashSet<>(present.keySet());
    keys.addAll(settled.keySet());
    keys.removeIf(key -> present.get(key) == settled.get(key));
    return keys;
  }

  @Nullable StoredTimer get(String key) {
    Reminder there = present.get(key);
    return there == null ? null : there.stored;
  }

  /// Called when a step has ended. Sets the alarms of the reminders that the step has changed.
  void endStep(Set<String> changed) {
    settled = present;
    for (String key : changed) {
      Cancellable former = alarms.remove(key);
      if (former != null) {
        former.cancel();
      }
      Reminder reminder = present.get(key);
      if (reminder != null) {
        arm(reminder);
      }
    }
  }

  /// Called when a step has crashed. Undoes the changes of the reminders in this step.
  void discardStep() {
    present = settled;
  }

  private void arm(Reminder reminder) {
    Duration delay = Duration.between(cell.system.time().now(), reminder.stored.due());
    Tick tick = new Tick(reminder, this);
    if (!delay.isPositive()) {
      cell.deliver(tick);
      return;
    }
    alarms.put(reminder.stored.key(), cell.system.time().schedule(delay, () -> cell.deliver(tick)));
  }

  /// Called when the actor has ended. The reminders stay in the store.
  void end() {
    alarms.values().forEach(Cancellable::cancel);
    alarms.clear();
  }
}
