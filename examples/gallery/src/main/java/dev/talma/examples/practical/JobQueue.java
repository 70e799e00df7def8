package dev.talma.examples.practical;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/// A queue of jobs that are completed even if the process is killed in the meantime. If a job
/// fails, it is tried again after a pause that doubles each time. The queue gives the job up after
/// three attempts, or after about seven minutes if an external service is down.
/// Each job is a durable actor, so no job waits for another.
final class JobQueue {
  private static final int ATTEMPTS = 3;
  private static final int ATTEMPTS_IN_OUTAGE = 12;
  private static final Duration PAUSE = Duration.ofMillis(100);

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

  /// Does the work of a job. An `IOException` means that an external service is down.
  interface Work {
    void run(String job, int attempt) throws IOException;
  }

  static final ActorType<Job> JOB = jobs(JobQueue::work);

  static ActorType<Job> jobs(Work work) {
    return ActorType.of("job", Job.class, () -> job(work)).withState(Status.class).durable();
  }

  static Actor<Job> job(Work work) {
    return Actor.stateful(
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
            });
  }

  /// Makes one attempt at the job. Then the store saves the new status, the next reminder and the
  /// message to the report in one step. If the process is killed before the store has saved them,
  /// the reminder for this attempt comes again, and the job repeats the work.
  private static Status run(Work work, int attempt, Context<Job> ctx) {
    String job = ctx.self().name();
    Status status = Status.DONE;
    try {
      work.run(job, attempt);
    } catch (IOException | RuntimeException e) {
      IO.println(job + ": attempt " + attempt + " failed: " + e.getMessage());
      if (attempt < (e instanceof IOException ? ATTEMPTS_IN_OUTAGE : ATTEMPTS)) {
        ctx.remind("run", PAUSE.multipliedBy(1L << attempt), new Job.Run(attempt + 1));
        return Status.OPEN;
      }
      status = Status.DEAD;
    }
    IO.println(job + " is " + status);
    ctx.system().actor(REPORT, "today").send(new Report.Ended(job + " is " + status));
    return status;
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

  record Results(List<String> all) {
    Results with(String result) {
      return new Results(Stream.concat(all.stream(), Stream.of(result)).toList());
    }
  }

  static final ActorType<Report> REPORT =
      ActorType.of("report", Report.class, JobQueue::report).withState(Results.class).durable();

  static Actor<Report> report() {
    return Actor.stateful(
        () -> new Results(List.of()),
        (results, message, ctx) ->
            switch (message) {
              case Report.Ended(String result) -> results.with(result);
              case Report.Read read -> {
                ctx.reply(read, results);
                yield results;
              }
            });
  }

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
