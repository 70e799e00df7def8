package dev.talma.internal.stored;

import dev.talma.ActorSystem;
import dev.talma.TalmaException;
import dev.talma.admin.JobMarks;
import dev.talma.admin.Operation;
import dev.talma.durable.ActorId;
import dev.talma.durable.CrashMarks;
import dev.talma.durable.Store;
import dev.talma.internal.JobProbe;
import dev.talma.internal.LocalSystem;
import dev.talma.internal.SystemCalls;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/// Stores what an operator wants of a cron job, and tells the job's actor.
public final class JobRequests {
  private static final int PROBE_SECONDS = 2;

  private JobRequests() {}

  /// See [dev.talma.admin.Operable#perform].
  public static Optional<String> perform(ActorSystem system, ActorId job, Operation.Verb verb) {
    CrashMarks marks = system.settings().store().flatMap(Store::crashMarks).orElse(null);
    if (marks == null) {
      return Optional.of("The store cannot keep requests for jobs. Implement Store.crashMarks");
    }
    LocalSystem local = Erasure.local(system);
    SystemStorage storage = Objects.requireNonNull(local.storageIfAny());
    var _ = storage.translator(job.type()); // waits for the tables of a new store
    if (verb != Operation.Verb.RESUME_JOB && !storage.isLocal(job) && isOnOlderNode(local, job)) {
      return Optional.of("The job runs on a node with an older Talma. Upgrade that node first");
    }
    JobMarks.write(marks, job.type(), verb, local.time().now());
    try {
      if (!storage.isHeldElsewhere(job)) {
        local.typedActors().wake(job, true);
      }
    } catch (TalmaException _) {
      // the request is stored, and the job's process finds it within 5 s, or at its start
    }
    return Optional.empty();
  }

  /// An older node rejects the probe at once. A newer node does not answer during a run.
  private static boolean isOnOlderNode(LocalSystem system, ActorId job) {
    try {
      return !SystemCalls.askAsync(
              system.typedActors().refer(job), new JobProbe(), Duration.ofSeconds(PROBE_SECONDS))
          .completeOnTimeout(
              true, PROBE_SECONDS, TimeUnit.SECONDS) // the clock of a test may stand still
          .join();
    } catch (CompletionException | TalmaException failure) {
      return String.valueOf(failure.getMessage()).contains(JobProbe.class.getName());
    }
  }
}
