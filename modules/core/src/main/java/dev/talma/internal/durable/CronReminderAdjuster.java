package dev.talma.internal.durable;

import dev.talma.ActorStoppingException;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.admin.JobMarks;
import dev.talma.internal.durable.actor.Reminders;
import dev.talma.internal.durable.commit.UnitOfWork;
import dev.talma.internal.work.DurableWork;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// Applies the [JobMarks] to the reminders of a cron job. A requested run becomes a reminder. During a
/// pause, a due reminder is postponed like a retry, and keeps its due time and its attempts.
///
/// For example, a nightly job is paused from Monday to Thursday. Tuesday's reminder is postponed, and
/// comes at the resume. As after an outage, the next due time then is Friday.
///
/// *Threading*: only the actor.
final class CronReminderAdjuster {
  /// How long a run waits for the marks. While that read hangs, later runs do not wait.
  private static final int READ_MILLIS = 500;

  private final DurableSystem system;
  private final ActorType<?> type;
  private final LoadedActorComponents components;
  private final Reminders reminders;
  private Optional<Instant> pausedAt = Optional.empty();
  private CompletableFuture<JobMarks> lastRead =
      CompletableFuture.completedFuture(new JobMarks(Map.of()));

  CronReminderAdjuster(
      DurableSystem system,
      ActorType<?> type,
      LoadedActorComponents components,
      Reminders reminders) {
    this.system = system;
    this.type = type;
    this.components = components;
    this.reminders = reminders;
  }

  /// Called at the start of the actor, and when the marks may have changed. Waits for the store.
  void update() {
    JobMarks marks = components.reader.read(JobMarks::read);
    follow(marks);
    marks.runs(type.name()).entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .forEach(run -> take(run.getKey(), run.getValue()));
  }

  private void follow(JobMarks marks) {
    pausedAt = marks.pausedAt(type.name());
    if (pausedAt.isEmpty()) {
      reminders.ringPostponed(nextCheck());
    }
  }

  /// {@return the time until which a paused run is postponed} It is a microsecond before the next
  /// full hour, so that a resume can tell this wait from the back-off of a failed run, also after a
  /// restart.
  private Instant nextCheck() {
    return system
        .host
        .time()
        .now()
        .plus(1, ChronoUnit.MICROS)
        .truncatedTo(ChronoUnit.HOURS)
        .plus(1, ChronoUnit.HOURS)
        .minus(1, ChronoUnit.MICROS);
  }

  /// The mark is deleted after the commit of the reminder, and before the run. After a crash in between,
  /// the next actor finds the reminder under the same key.
  private void take(String run, Instant due) {
    UnitOfWork internal = new UnitOfWork();
    reminders.addIfAbsent(run, due, Done.DONE, internal);
    components.committer.addInternal(internal);
    Done _ =
        components.reader.ownWrites(store -> {
          if (!components.committer.isOver()) {
            JobMarks.delete(store.crashMarks().orElseThrow(), type.name(), run);
          }
          return Done.DONE;
        });
  }

  /// {@return whether a due reminder may run now} If not, it stays in the store.
  boolean admit(DurableWork.Reminder work) {
    boolean isRequested = JobMarks.isRun(work.id());
    if (isRequested && work.attempts() == 0 && work.retries() == 0) {
      return true;
    }
    try {
      if (lastRead.isDone()) {
        lastRead = system.writer.attempt(JobMarks::read);
        follow(
            components.committer.answerTo(
                lastRead.copy().orTimeout(READ_MILLIS, TimeUnit.MILLISECONDS)));
      }
    } catch (CompletionException _) {
      // an outage of the store stops no job, so the last known marks count
    } catch (ActorStoppingException _) {
      return false;
    }
    // The due time of a requested run is the time of its request.
    boolean isHeld = pausedAt.filter(it -> !isRequested || work.due().isBefore(it)).isPresent();
    if (isHeld) {
      UnitOfWork internal = new UnitOfWork();
      reminders.postpone(work, nextCheck(), internal);
      components.committer.addInternal(internal);
    }
    return !isHeld;
  }
}
