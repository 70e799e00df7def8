package dev.talma.cron;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.admin.JobType;
import dev.talma.admin.Operable;
import dev.talma.cron.internal.CronSchedule;
import dev.talma.spi.PlainText;
import dev.talma.spi.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;

/// A cron expression in a time zone, for [dev.talma.Context#remindOn].
///
/// An expression has the five fields of Unix: minute, hour, day of the month, month, and day of the
/// week. `30 2 * * *` means each night at 2:30, and `0 9 * * MON-FRI` each working day at 9:00. Six
/// fields are read as Spring does, with the second first. Both forms take `?`, `L`, `W` and `#` for
/// days. Macros such as `@daily` work, too. If both fields of days are set, five fields need one of
/// them, and six need both.
///
/// *Summer time*: a time that the clocks skip is due at the end of the gap. A time that they repeat
/// is due once, at its first occurrence. An expression for all hours, such as `15 * * * *`, follows
/// the passing hours instead: it has neither a pause nor a double.
///
/// *Threading*: immutable.
public final class Cron implements Schedule {

  private final CronSchedule schedule;

  private Cron(CronSchedule schedule) {
    this.schedule = schedule;
  }

  /// The code of a [job][#job].
  @FunctionalInterface
  public interface Job {
    /// Runs the job once. It may block.
    ///
    /// @param due when this run was due; the same for each attempt
    /// @param ctx the context of the job's durable actor
    /// @throws Exception to fail this attempt
    void run(Instant due, Context<?> ctx) throws Exception;
  }

  /// {@return a schedule}
  ///
  /// @param expression five or six fields with spaces between them, or a macro
  /// @param zone the time zone of the hours and days
  /// @throws IllegalArgumentException if the expression is wrong, ambiguous, or never due
  public static Cron of(String expression, ZoneId zone) {
    return new Cron(CronSchedule.of(expression, Objects.requireNonNull(zone, "zone")));
  }

  @Override
  public Optional<Instant> nextAfter(Instant time) {
    return schedule.nextAfter(time);
  }

  /// {@return the type of a job that runs at these times, on one node of a cluster} Give it to
  /// `withTypes`, or make it a bean. The job is a durable actor without a state, so it needs a
  /// store. A failed run is retried, and then parked. After an outage, only the first missed run
  /// comes. An operator can [pause][dev.talma.durable.Intervention#pauseJob] the job.
  ///
  /// @param name the name of the type, as for an [ActorType]
  /// @param code the job
  public ActorType<?> job(String name, Job code) {
    return typeOf(name, code, Optional.empty());
  }

  private ActorType<?> typeOf(String name, Job code, Optional<Duration> timeLimit) {
    Objects.requireNonNull(code, "code");
    Actor<Done> actor =
        (mailbox, ctx) -> {
          ctx.remindOn(name, this, Done.DONE);
          for (Done _ : mailbox) {
            code.run(ctx.dueTime().orElseGet(ctx::now), ctx);
          }
        };
    return ActorType.of(name, Done.class, new JobType(name, actor, timeLimit))
        .withState(Done.class)
        .durable()
        .withConstantInitialState()
        .withAlwaysRunning(JobType.ACTOR);
  }

  /// {@return the type of a job whose attempts have a time limit} See [#job(String, Job)]. At the limit,
  /// the thread of the job is interrupted, and the attempt fails with a
  /// [java.util.concurrent.TimeoutException], whatever the code then returns or throws. Runs never
  /// overlap, so code that ignores the interrupt delays the next attempt. A run is reported as
  /// overdue only after the limit plus 30 s.
  ///
  /// @param name the name of the type
  /// @param timeout the time limit of each attempt; positive
  /// @param code the job
  public ActorType<?> job(String name, Duration timeout, Job code) {
    return typeOf(name, new TimeLimit(name, timeout, code), Optional.of(timeout));
  }

  /// {@return whether a job is [paused][dev.talma.durable.Intervention#pauseJob]} Reads the store.
  ///
  /// @param system a system that knows the job
  /// @param job the name of the job
  /// @throws IllegalArgumentException if the system has no such job
  public static boolean isPaused(ActorSystem system, String job) {
    if (Operable.in(system).get(job) instanceof JobType type) {
      return type.isPaused(system);
    }
    throw new IllegalArgumentException("The system has no cron job \"" + PlainText.of(job) + "\"");
  }

  /// {@return the word `cron`, the zone and the expression}
  @Override
  public String text() {
    return schedule.text();
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof Cron that && text().equals(that.text());
  }

  @Override
  public int hashCode() {
    return text().hashCode();
  }

  /// {@return the [text][#text()]}
  @Override
  public String toString() {
    return text();
  }
}
