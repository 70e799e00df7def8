package dev.talma.cron;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.admin.JobType;
import dev.talma.admin.Operable;
import dev.talma.spi.PlainText;
import dev.talma.spi.Schedule;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.time.zone.ZoneRules;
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

  private final String expression;
  private final ZoneId zone;
  private final CronTimes times;

  private Cron(String expression, ZoneId zone) {
    this.expression = expression;
    this.zone = zone;
    this.times = new CronTimes(expression);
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
    Objects.requireNonNull(zone, "zone");
    String fields = CronTimes.normalized(expression);
    Cron cron;
    try {
      cron = new Cron(fields, zone);
    } catch (RuntimeException wrong) { // the library throws several kinds
      throw new IllegalArgumentException(
          "\"%s\" is no cron expression: %s. Write minute, hour, day of the month, month and day of the week, as in \"30 2 * * *\", or the second before these"
              .formatted(expression, String.valueOf(wrong.getMessage()).replaceAll("[.!]+$", "")),
          wrong);
    }
    if (cron.times.nextAfter(LocalDateTime.of(2000, 1, 1, 0, 0)).isEmpty()) {
      throw new IllegalArgumentException(
          "The cron expression \"" + expression + "\" is never due: no year has such a day");
    }
    return cron;
  }

  @Override
  public Optional<Instant> nextAfter(Instant time) {
    return times.isHourly ? byPassingHours(time) : byWallClock(time);
  }

  private Optional<Instant> byWallClock(Instant time) {
    Optional<LocalDateTime> local = times.nextAfter(LocalDateTime.ofInstant(time, zone));
    while (local.isPresent() && !firstInstant(local.get()).isAfter(time)) {
      local = times.nextAfter(local.get()); // the clocks repeat this time
    }
    return local.map(this::firstInstant);
  }

  private Instant firstInstant(LocalDateTime local) {
    ZoneOffsetTransition change = zone.getRules().getTransition(local);
    return change != null && change.isGap() ? change.getInstant() : local.atZone(zone).toInstant();
  }

  private Optional<Instant> byPassingHours(Instant time) {
    ZoneRules rules = zone.getRules();
    Instant after = time;
    Instant periodOfOffset = time;
    while (true) {
      ZoneOffset offset = rules.getOffset(periodOfOffset);
      Optional<Instant> next =
          times.nextAfter(LocalDateTime.ofInstant(after, offset)).map(it -> it.toInstant(offset));
      ZoneOffsetTransition change = rules.nextTransition(periodOfOffset);
      if (next.isEmpty() || change == null || next.get().isBefore(change.getInstant())) {
        return next;
      }
      periodOfOffset = change.getInstant();
      after = periodOfOffset.minusSeconds(1);
    }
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
    return "cron " + zone.getId() + " " + expression;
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
