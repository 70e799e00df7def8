package dev.talma.admin;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Done;
import dev.talma.durable.ActorId;
import dev.talma.internal.stored.CronJobAdminOperations;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/// The [factory][ActorType#factory()] of a cron job's type. The runtime applies the [JobMarks] to the
/// reminders of such a type.
///
/// @param name the name of the type, and the key of its calendar reminder
/// @param timeLimit the time limit of each attempt
public record JobType(String name, Actor<Done> code, Optional<Duration> timeLimit)
    implements Function<String, Actor<Done>>, Operable {
  /// The name of the only actor of a job.
  public static final String ACTOR = "job";

  public static boolean isJob(@Nullable ActorType<?> type) {
    return type != null && (Object) type.factory() instanceof JobType;
  }

  /// {@return the time limit of a job; empty for any other type}
  public static Optional<Duration> timeLimitOf(@Nullable ActorType<?> type) {
    return type != null && (Object) type.factory() instanceof JobType job
        ? job.timeLimit
        : Optional.empty();
  }

  static boolean isForJobs(Operation.Verb verb) {
    return verb == Operation.Verb.PAUSE_JOB
        || verb == Operation.Verb.RESUME_JOB
        || verb == Operation.Verb.RUN_JOB;
  }

  @Override
  public Actor<Done> apply(String actor) {
    if (!actor.equals(ACTOR)) { // a second actor would run the job a second time
      throw new IllegalArgumentException(
          "The only actor of the job " + name + " has the name " + ACTOR);
    }
    return code;
  }

  @Override
  public boolean has(Operation.Verb verb) {
    return isForJobs(verb);
  }

  public boolean isPaused(ActorSystem system) {
    return JobMarks.read(system.settings().store().orElseThrow()).isPaused(name);
  }

  @Override
  public Optional<Before> before(ActorSystem system, String actor) {
    return Optional.of(new Before("", isPaused(system) ? "paused" : "active", ""));
  }

  @Override
  public Optional<String> perform(ActorSystem system, Operation operation) {
    return CronJobAdminOperations.perform(system, new ActorId(name, ACTOR), operation.verb());
  }
}
