package dev.talma.internal.durable.actor;

import dev.talma.durable.StoredFailure;
import dev.talma.durable.StoredTimer;
import dev.talma.durable.UnreadableStateException;
import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.spi.PlainText;
import dev.talma.spi.Schedule;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Reads the reminders in the loaded data of an actor. A reminder that cannot be read does not fail
/// the load: its entry gets an [UnreadableReminder] as its message.
///
/// Such a reminder is parked only when it is due. Otherwise a rollback of one hour would park the
/// reminders of next month. It gets no retries, because the classes of a process do not change. If
/// its schedule is unreadable, too, it stays due, because parking would end the repetition.
/// `ctx.reminders()` leaves it out, because it has no message of the actor's protocol.
record ReminderDeserializer(DurableActorDependencies actor, ReminderRetries retries) {

  /// @param internal gets the reminders that the former actor has left partly done
  List<ReminderEntry> read(StoreWriter.Data data, UnitOfWork internal) {
    Map<String, StoredFailure> failing = new HashMap<>();
    List<ReminderEntry> loaded = new ArrayList<>();
    for (StoredFailure failure : data.failures()) {
      if (failure.status() == StoredFailure.Status.BEGUN) {
        retries.park(retries.partlyDone(failure, failure.error()), internal);
      } else if (failure.status() == StoredFailure.Status.RELEASED) {
        String key = failure.reminder().orElseThrow();
        loaded.add(ReminderEntry.released(failure, message(key, failure.message())));
      } else if (failure.reminder().isPresent()) {
        failing.put(failure.id(), failure);
      }
    }
    for (StoredTimer timer : data.stored().timers()) {
      var entry = new ReminderEntry(timer, messageOf(timer));
      StoredFailure failure = failing.isEmpty() ? null : failing.remove(retries.of(entry).id());
      loaded.add(failure == null ? entry : entry.with(failure, 1));
    }
    failing.values().forEach(internal::end); // their timers are gone
    return loaded;
  }

  private Object messageOf(StoredTimer timer) {
    try {
      Optional<Schedule> _ = CalendarReminderCodec.schedule(timer.message());
    } catch (RuntimeException unknown) {
      return new UnreadableReminder(explained(timer.key(), unknown), true);
    }
    return message(timer.key(), timer.message());
  }

  private Object message(String key, String stored) {
    try {
      return CalendarReminderCodec.message(stored, actor.type(), actor.translator());
    } catch (RuntimeException unreadable) {
      return new UnreadableReminder(explained(key, unreadable), false);
    }
  }

  private UnreadableStateException explained(String key, RuntimeException cause) {
    return new UnreadableStateException(
        "The stored reminder \"%s\" of %s cannot be read. %s"
            .formatted(PlainText.of(key), PlainText.of(actor.id().toString()), cause.getMessage()),
        cause);
  }
}
