package dev.talma.admin;

import dev.talma.durable.ActorId;
import dev.talma.durable.Loaded;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoredTimer;
import dev.talma.internal.support.CalendarReminderFormat;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// A cron job, as a tool without the classes of the program sees it.
///
/// @param schedule the expression and its zone
/// @param due the due time of the next scheduled run. It is in the past for a run that is in progress,
///   has failed, or was missed
/// @param requested how many runs that operators have requested are not finished
public record StoredJob(
    String name, String schedule, boolean isPaused, Instant due, int requested) {
  /// {@return the jobs of a store, sorted by name}
  ///
  /// @param groups the result of [StoreAdmin#groups]
  public static List<StoredJob> all(
      StoreAdmin store, List<StoreAdmin.Group> groups, JobMarks marks) {
    return groups.stream()
        .filter(it -> it.label().isEmpty() && it.count() == 1)
        .flatMap(it -> read(store, it.type(), marks).stream())
        .toList();
  }

  private static Optional<StoredJob> read(StoreAdmin store, String name, JobMarks marks) {
    List<StoredTimer> timers =
        store.read(new ActorId(name, JobType.ACTOR)).map(Loaded::timers).orElse(List.of());
    Set<String> runs = new HashSet<>(marks.runs(name).keySet());
    timers.stream().map(StoredTimer::key).filter(JobMarks::isRun).forEach(runs::add);
    for (StoredTimer timer : timers) {
      String[] parts =
          CalendarReminderFormat.scheduleText(timer.message()).orElse("").split(" ", 3);
      if (timer.key().equals(name) && parts.length == 3) {
        String schedule = parts[2] + " (" + parts[1] + ")";
        return Optional.of(
            new StoredJob(name, schedule, marks.isPaused(name), timer.due(), runs.size()));
      }
    }
    return Optional.empty();
  }
}
