package dev.talma.admin;

import dev.talma.durable.CrashMarks;
import dev.talma.durable.Store;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;

/// What operators want of the cron jobs of a store. These facts are marks, and no state of an actor,
/// because the actor of a job takes no message during a run. See docs/adr/0085.
///
/// @param marks times in microseconds. `report/paused` has the time of the pause, or the negative time of
///   the resume. `report/run now/ID` has the time of a request that the job's actor has not taken yet
public record JobMarks(Map<String, Long> marks) {
  /// No actor type has this name.
  private static final String TYPE = "/jobs";

  private static final String PAUSED = "paused";

  /// The name of a job has no space, so the key of its calendar reminder never begins like this.
  private static final String RUN = "run now/";

  /// A [dev.talma.durable.StoreAdmin] that can read marks, for a tool that has no [Store].
  public interface Source {
    /// See [CrashMarks#read].
    Map<String, Long> marks(String type);
  }

  public static JobMarks read(Source source) {
    return new JobMarks(source.marks(TYPE));
  }

  public static JobMarks read(Store store) {
    return new JobMarks(store.crashMarks().map(it -> it.read(TYPE)).orElse(Map.of()));
  }

  /// Stores the request of an operator.
  public static void write(CrashMarks store, String job, Operation.Verb verb, Instant now) {
    long time = Math.max(1, ChronoUnit.MICROS.between(Instant.EPOCH, now)); // 0 deletes a mark
    String key = verb == Operation.Verb.RUN_JOB ? RUN + UUID.randomUUID() : PAUSED;
    store.write(TYPE, Map.of(prefix(job) + key, verb == Operation.Verb.RESUME_JOB ? -time : time));
  }

  /// Deletes one of the [#runs].
  public static void delete(CrashMarks store, String job, String run) {
    store.write(TYPE, Map.of(prefix(job) + run, 0L));
  }

  /// Whether the key of a mark or a reminder belongs to a run that an operator has requested.
  public static boolean isRun(String key) {
    return key.startsWith(RUN);
  }

  private static String prefix(String job) {
    return URLEncoder.encode(job, StandardCharsets.UTF_8) + "/";
  }

  /// {@return the marks of one job, without its name in the keys}
  public Map<String, Long> of(String job) {
    String prefix = prefix(job);
    return marks.entrySet().stream()
        .filter(it -> it.getKey().startsWith(prefix))
        .collect(
            Collectors.toMap(it -> it.getKey().substring(prefix.length()), Map.Entry::getValue));
  }

  public boolean isPaused(String job) {
    return pausedAt(job).isPresent();
  }

  /// {@return when the pause of a job has begun; empty if the job is not paused}
  public Optional<Instant> pausedAt(String job) {
    return Optional.ofNullable(marks.get(prefix(job) + PAUSED))
        .filter(it -> it > 0)
        .map(it -> Instant.EPOCH.plus(it, ChronoUnit.MICROS));
  }

  /// {@return the times of the requested runs, by their keys}
  public Map<String, Instant> runs(String job) {
    return of(job).entrySet().stream()
        .filter(it -> isRun(it.getKey()))
        .collect(
            Collectors.toMap(
                Map.Entry::getKey, it -> Instant.EPOCH.plus(it.getValue(), ChronoUnit.MICROS)));
  }
}
