package dev.talma.internal.durable.jobs;

import dev.talma.ActorType;
import dev.talma.admin.JobMarks;
import dev.talma.admin.JobType;
import dev.talma.admin.Operable;
import dev.talma.admin.Operation;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import dev.talma.durable.StoreException;
import dev.talma.internal.durable.admission.AdmissionControl;
import dev.talma.internal.durable.io.StoreHealth;
import dev.talma.internal.durable.io.StoreWriter;
import dev.talma.internal.durable.io.SystemHost;
import dev.talma.internal.support.Nanos;
import dev.talma.jdbc.StoreDatabase;
import dev.talma.observation.Gauge;
import dev.talma.observation.Problem.Kind;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/// Asks the store regularly for the work that needs attention, and reports it as problems and
/// gauges. The numbers come from the store, so they are right after a restart, and on each node.
/// Also carries out the interventions that operators have left in the store.
///
/// *Threading*: [#add] on any thread; [#run] on one background thread at a time.
final class StuckWorkMonitor {
  private static final Duration OVERDUE = Duration.ofSeconds(30);

  private final StoreWriter writer;
  private final SystemHost host;
  private final AdmissionControl admission;
  private final Set<String> types = ConcurrentHashMap.newKeySet();

  /// The marks of the cron jobs at the last look.
  private JobMarks jobMarks = new JobMarks(Map.of());

  private final Count parked =
      new Count(
          Kind.PARKED_WORK,
          new Gauge("talma.work.parked.now", "type", "Messages and reminders that are parked"),
          "Messages or reminders for the type %s are parked: %d",
          Duration.ZERO);

  /// After a downtime, reminders are overdue for a moment. That is no problem.
  private final Count overdue =
      new Count(
          Kind.OVERDUE_REMINDERS,
          new Gauge("talma.reminders.overdue", "type", "Reminders that are more than 30 s late"),
          "Reminders of the type %s are more than 30 s late: %d",
          StoreHealth.BETWEEN_LOOKS);

  private final Count stuck =
      new Count(
          Kind.STUCK_WORKFLOWS,
          new Gauge("talma.workflows.stuck", "type", "Workflows that are stuck"),
          "Workflows of the type %s are stuck: %d",
          Duration.ZERO);

  private record Findings(StoreAdmin.Backlog backlog, List<Intervention> requested) {}

  /// One kind of work. It is a problem if some of it is there for the time `patience`.
  private final class Count {
    private final Kind kind;
    private final Gauge gauge;
    private final String sentence;
    private final Duration patience;
    private final Map<String, Instant> firstSeen = new HashMap<>();

    Count(Kind kind, Gauge gauge, String sentence, Duration patience) {
      this.kind = kind;
      this.gauge = gauge;
      this.sentence = sentence;
      this.patience = patience;
    }

    void update(Map<String, Long> counts, Instant now) {
      update(counts, now, _ -> "");
    }

    /// @param cause gives the end of the sentence for a type
    void update(Map<String, Long> counts, Instant now, UnaryOperator<String> cause) {
      Set<String> all = new HashSet<>(types);
      all.addAll(counts.keySet());
      all.addAll(firstSeen.keySet());
      for (String type : all) {
        long count = counts.getOrDefault(type, 0L);
        host.problems().publish(gauge, type, (double) count);
        if (count == 0 || (kind.equals(Kind.OVERDUE_REMINDERS) && isPlanned(type, now))) {
          firstSeen.remove(type);
          host.problems().clear(kind, type);
        } else if (!firstSeen.computeIfAbsent(type, _ -> now).plus(patience).isAfter(now)) {
          host.problems().report(kind, type, sentence.formatted(type, count) + cause.apply(type));
        }
      }
    }
  }

  StuckWorkMonitor(StoreWriter writer, SystemHost host, AdmissionControl admission) {
    this.admission = admission;
    this.writer = writer;
    this.host = host;
  }

  void add(String type) {
    types.add(type);
  }

  void run() {
    Instant now = host.time().now();
    Set<String> own = Set.copyOf(types);
    try {
      Optional<Findings> found =
          call(admin -> {
            admission.queueStatus.followReleases();
            return new Findings(backlog(admin, own, now.minus(OVERDUE)), admin.requested());
          });
      writer.storeHealth.answered();
      if (found.isPresent() && !host.isClosing()) {
        parked.update(found.get().backlog.parked(), now);
        overdue.update(found.get().backlog.overdue(), now);
        stuck.update(
            found.get().backlog.stuck(), now, type -> call(admin -> cause(admin, type)).orElse(""));
        found.get().requested.stream()
            .filter(
                it -> own.contains(it.type()) || operable(it.type()).isPresent() || isRelease(it))
            .forEach(this::take);
      }
      followJobs(own);
      StoreDatabase database = writer.capabilities.database().orElse(null);
      if (database != null) {
        writer
            .attempt(_ -> database.oldSnapshot(now))
            .join()
            .ifPresentOrElse(
                detail -> host.problems().report(Kind.OLD_SNAPSHOT, "", detail),
                () -> host.problems().clear(Kind.OLD_SNAPSHOT, ""));
      }
    } catch (CompletionException failure) {
      // The search for due actors reports an outage. The numbers stay until the store is back.
      if (!(failure.getCause() instanceof StoreException)) {
        throw failure;
      }
    }
  }

  /// The reminder of a job stays due while the job runs, so a job's time limit is added to its deadline.
  private StoreAdmin.Backlog backlog(StoreAdmin admin, Set<String> own, Instant deadline) {
    StoreAdmin.Backlog all = admin.backlog(own, deadline);
    Map<String, Long> late = new HashMap<>(all.overdue());
    late.replaceAll((type, count) ->
        JobType.timeLimitOf(host.type(type))
            .map(limit -> admin.backlog(Set.of(type), deadline.minusNanos(Nanos.of(limit))))
            .map(it -> it.overdue().getOrDefault(type, 0L))
            .orElse(count));
    return new StoreAdmin.Backlog(all.parked(), late, all.stuck());
  }

  /// Wakes the jobs whose marks have changed. The process of the operator may not have reached them.
  private void followJobs(Set<String> own) {
    List<String> jobs = own.stream().filter(it -> JobType.isJob(host.type(it))).toList();
    if (jobs.isEmpty() || host.isClosing()) {
      return;
    }
    JobMarks before = jobMarks;
    jobMarks = writer.<JobMarks>attempt(JobMarks::read).join();
    for (String job : jobs) {
      var actor = new ActorId(job, JobType.ACTOR);
      if (!jobMarks.of(job).equals(before.of(job)) && host.isRunning(actor)) {
        boolean _ = host.wake(actor);
      }
    }
  }

  /// Whether overdue reminders wait in a queue that the program has asked for, and that moves.
  private boolean isPlanned(String type, Instant now) {
    return writer
        .attempt(_ -> admission.queueStatus.hasMovedSince(type, now.minus(OVERDUE)))
        .join();
  }

  /// A type that is not durable can get stored messages, and so can have waiting retries.
  private boolean isRelease(Intervention wanted) {
    return host.type(wanted.type()) != null
        && Operation.of(wanted)
            .filter(it -> it.verb() == Operation.Verb.RELEASE_RETRIES)
            .isPresent();
  }

  /// Such a type need not be durable: that of a projection into tables is not.
  private Optional<Operable> operable(String type) {
    return Optional.<ActorType<?>>ofNullable(host.type(type)).flatMap(Operable::of);
  }

  /// {@return a sentence about one stuck actor, which continues the count; may be the empty text}
  private String cause(StoreAdmin admin, String type) {
    List<StoreAdmin.Row> first = admin.actors(type, Optional.of(StoreAdmin.STUCK), "", 1);
    return operable(type)
        .filter(_ -> !first.isEmpty())
        .map(it -> it.cause(admin, first.getFirst()))
        .filter(it -> !it.isEmpty())
        .map(it -> ". The cause for \"%s\": %s".formatted(first.getFirst().actor().name(), it))
        .orElse("");
  }

  /// All nodes see an intervention, and the node that removes it carries it out.
  private void take(Intervention wanted) {
    if (!host.isClosing() && call(admin -> admin.remove(wanted)).orElse(false)) {
      String refusal = host.carryOut(wanted);
      var _ =
          call(admin -> {
            admin.answer(wanted, refusal);
            return true;
          });
    }
  }

  private <T> Optional<T> call(Function<StoreAdmin, T> call) {
    return writer.attempt(store -> store.admin().map(call)).join();
  }
}
