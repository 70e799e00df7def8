package dev.talma.examples.practical;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskTimeoutException;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// A queue of jobs that are completed even if the process is killed in the meantime. If a job
/// fails, it is tried again after a pause that doubles each time. The queue gives the job up after
/// three attempts, or after about seven minutes if an external service is down. An attempt is
/// interrupted after a minute. Each job is a durable actor, so no job waits for another.
///
/// In a cluster: the jobs and the report can be named actors, if all nodes share a store.
final class JobQueue {
  private static final int ATTEMPTS = 3;
  private static final int ATTEMPTS_IN_OUTAGE = 12;
  private static final Duration PAUSE = Duration.ofMillis(100);
  static final Duration ATTEMPT_TIMEOUT = Duration.ofMinutes(1);

  sealed interface Job {
    /// Submits a job. The reply confirms that the job is on disk. If a caller submits the same job
    /// again, the job does not run again.
    record Submit() implements Job, Request<Job, Done> {}

    /// Runs the job. A reminder sends this message.
    record Run(int attempt) implements Job {}
  }

  enum Status {
    NEW,
    OPEN,
    DONE,
    DEAD
  }

  /// Does the work of a job. An `IOException` or a timeout means that an external service is down.
  /// The work can run again after it has taken effect, so use the job's name as an idempotency key.
  interface Work {
    void run(String job, int attempt) throws IOException, InterruptedException;
  }

  static final ActorType<Job> JOB = jobs(JobQueue::work);

  static ActorType<Job> jobs(Work work) {
    return ActorType.stateful(
            "job",
            Job.class,
            Status.class,
            () -> Status.NEW,
            (status, message, ctx) ->
                switch (message) {
                  case Job.Submit submit -> {
                    ctx.reply(submit);
                    if (status != Status.NEW) {
                      yield status;
                    }
                    ctx.remind("run", Duration.ZERO, new Job.Run(1));
                    yield Status.OPEN;
                  }
                  case Job.Run(int attempt) -> run(work, attempt, ctx);
                })
        .durable();
  }

  /// Makes one attempt at the job. Then the store saves the new status, the next reminder and the
  /// message to the report in one step. If the process is killed before the store has saved them,
  /// the reminder for this attempt comes again, and the job repeats the work.
  private static Status run(Work work, int attempt, Context<Job> ctx) {
    String job = ctx.self().name();
    Status status = Status.DONE;
    try {
      runWithTimeout(work, new Attempt(job, attempt), ctx);
    } catch (RequestFailedException | AskTimeoutException failure) {
      Throwable e = Objects.requireNonNullElse(failure.getCause(), failure);
      boolean isOutage = !(e instanceof RuntimeException) || e instanceof AskTimeoutException;
      IO.println(job + ": attempt " + attempt + " failed: " + e.getMessage());
      if (attempt < (isOutage ? ATTEMPTS_IN_OUTAGE : ATTEMPTS)) {
        ctx.remind("run", PAUSE.multipliedBy(1L << attempt), new Job.Run(attempt + 1));
        return Status.OPEN;
      }
      status = Status.DEAD;
    }
    IO.println(job + " is " + status);
    ctx.system().actor(REPORT, "today").send(new Report.Ended(job + " is " + status));
    return status;
  }

  private record Attempt(String job, int number) implements Request<Attempt, Done> {}

  /// Runs the work in a child, which the end of the scope interrupts. Unlike `ctx.async`, a blocking
  /// ask keeps the reminder in the store until the attempt has ended. Work that ignores its interrupt
  /// can overlap with the next attempt.
  private static void runWithTimeout(Work work, Attempt attempt, Context<Job> ctx) {
    Actor<Attempt> worker =
        (mailbox, child) -> {
          ReplyTo<Done> reply = child.deferReply(mailbox.take());
          try {
            work.run(attempt.job(), attempt.number());
            reply.reply(Done.DONE);
          } catch (IOException | InterruptedException | RuntimeException e) {
            reply.fail(e);
          }
        };
    try (var scope = ctx.scope()) {
      Done _ = scope.spawn(worker.stopTimeout(Duration.ZERO)).ask(attempt, ATTEMPT_TIMEOUT);
    }
  }

  private static void work(String job, int attempt) throws IOException {
    if (job.equals("fax")) {
      throw new IllegalStateException("nobody has a fax machine");
    }
    if (job.equals("invoice") && attempt == 1) {
      throw new IOException("the mail server is busy");
    }
  }

  sealed interface Report {
    /// A job has ended. The report handles exactly one such message from each job, even if the
    /// process is killed.
    record Ended(String result) implements Report {}

    record Read() implements Report, Request<Report, Results> {}
  }

  /// The latest results. Each change stores the whole state, so the list must not grow forever.
  record Results(List<String> all) {
    static final int MAX_SIZE = 3_000;

    Results with(String result) {
      int excess = Math.max(0, all.size() + 1 - MAX_SIZE);
      return new Results(Stream.concat(all.stream().skip(excess), Stream.of(result)).toList());
    }
  }

  static final ActorType<Report> REPORT =
      ActorType.stateful(
              "report",
              Report.class,
              Results.class,
              () -> new Results(List.of()),
              (results, message, ctx) ->
                  switch (message) {
                    case Report.Ended(String result) -> results.with(result);
                    case Report.Read read -> {
                      ctx.reply(read, results);
                      yield results;
                    }
                  })
          .durable();

  /// Submits four jobs, and waits until they have ended.
  ///
  /// @param args the file of the store. After `kill -9`, a new run with the same file continues the
  ///   jobs
  static void main(String... args) throws Exception {
    Path file = args.length > 0 ? Path.of(args[0]) : Files.createTempFile("jobs", ".db");
    try (var system =
        ActorSystem.create(
            "office", s -> s.withStore(Stores.sqlite(file)).withTypes(JOB, REPORT))) {
      List<String> jobs = List.of("invoice", "label", "fax", "clean-up");
      for (String job : jobs) {
        Done _ = system.actor(JOB, job).ask(new Job.Submit());
        IO.println(job + " is accepted");
      }
      ActorRef<Report> report = system.actor(REPORT, "today");
      while (report.ask(new Report.Read()).all().size() < jobs.size()) {
        Thread.sleep(20);
      }
      report.ask(new Report.Read()).all().forEach(result -> IO.println("report: " + result));
    }
  }

  private JobQueue() {}
}
