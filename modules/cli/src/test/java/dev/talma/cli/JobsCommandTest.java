package dev.talma.cli;

import dev.talma.ActorSystem;
import dev.talma.cron.Cron;
import dev.talma.store.Stores;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("DA-28")
class JobsCommandTest {
  @TempDir Path folder;

  @Test
  void operatorPausesRunsAndResumesAJob() {
    Path file = folder.resolve("shop.db");
    var time = new VirtualTime(Instant.parse("2027-03-01T12:00:00Z"));
    var runs = new AtomicInteger();
    var job =
        Cron.of("30 2 * * *", ZoneId.of("Europe/Berlin"))
            .job("report", (_, _) -> runs.incrementAndGet());
    try (var system =
        ActorSystem.create(
            "shop", s -> s.withStore(Stores.sqlite(file)).withTimeSource(time).withTypes(job))) {
      Function<String, Run> run =
          line ->
              Run.servedBy(
                  system,
                  time,
                  Stream.concat(Stream.of(line.split(" ")), Stream.of("--sqlite", file.toString()))
                      .toArray());
      Await.untilPasses(
          () -> run.apply("jobs list").prints("report", "active", "30 2 * * * (Europe/Berlin)"));
      run.apply("jobs pause reprot").fails(3, "Its jobs are [report]");
      run.apply("jobs pause report --reason audit").prints("Done: pause the job report");
      run.apply("jobs pause report")
          .fails(1, "Not done: pause the job report. The job report is already paused");
      run.apply("jobs list --json").prints("\"paused\"", "2027-03-02T01:30:00Z");
      run.apply("jobs run report").prints("Done");
      Await.until("the job has run", () -> runs.get() == 1);
      run.apply("jobs resume report").prints("Done");
      run.apply("jobs resume report").fails(1, "The job report is not paused");
      run.apply("jobs list").prints("active");
    }
  }
}
