package dev.talma.cli;

import dev.talma.admin.JobMarks;
import dev.talma.admin.StoredJob;
import dev.talma.durable.Intervention;
import dev.talma.durable.StoreAdmin;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

@Command(name = "jobs", description = "Lists, pauses, resumes and runs cron jobs.")
final class JobsCommand {
  @Command(description = "Lists the cron jobs with their schedules and pauses.")
  void list(@Mixin StoreOptions database, @Mixin ResultPrinter output) {
    try (StoreAdmin store = database.open()) {
      output.table(
          jobs(store).stream().map(JobsCommand::fields).toList(),
          "The store has no cron jobs.",
          "name",
          "status",
          "due",
          "requested",
          "schedule");
    }
  }

  @Command(description = "Pauses a job. A run that has begun finishes.")
  int pause(
      @Parameters(paramLabel = "NAME") String name,
      @Mixin StoreOptions database,
      @Mixin InterventionClient requests,
      @Mixin ResultPrinter output)
      throws InterruptedException {
    return make(Intervention.pauseJob(name, InterventionClient.BY), database, requests, output);
  }

  @Command(description = "Resumes a job. The first missed run comes at once.")
  int resume(
      @Parameters(paramLabel = "NAME") String name,
      @Mixin StoreOptions database,
      @Mixin InterventionClient requests,
      @Mixin ResultPrinter output)
      throws InterruptedException {
    return make(Intervention.resumeJob(name, InterventionClient.BY), database, requests, output);
  }

  @Command(description = "Runs a job one more time, also if it is paused.")
  int run(
      @Parameters(paramLabel = "NAME") String name,
      @Mixin StoreOptions database,
      @Mixin InterventionClient requests,
      @Mixin ResultPrinter output)
      throws InterruptedException {
    return make(Intervention.runJob(name, InterventionClient.BY), database, requests, output);
  }

  private static int make(
      Intervention wanted, StoreOptions database, InterventionClient requests, ResultPrinter output)
      throws InterruptedException {
    try (StoreAdmin store = database.open()) {
      List<String> names = jobs(store).stream().map(StoredJob::name).toList();
      if (!names.contains(wanted.type())) {
        throw CommandFailure.notFound(
            "The store has no cron job %s. Its jobs are %s".formatted(wanted.type(), names));
      }
      return requests.make(
          List.of(new InterventionClient.Change(wanted, wanted.type())), store, output);
    }
  }

  private static List<StoredJob> jobs(StoreAdmin store) {
    return StoredJob.all(store, store.groups(2), JobMarks.read((JobMarks.Source) store));
  }

  private static ResultFields fields(StoredJob job) {
    return new ResultFields()
        .and("name", job.name())
        .and("status", job.isPaused() ? "paused" : "active")
        .and("due", job.due())
        .and("requested", job.requested())
        .and("schedule", job.schedule());
  }
}
