import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Backoff;
import dev.talma.cron.Cron;
import dev.talma.durable.Retries;
import dev.talma.store.Stores;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

sealed interface Archive {
  record CleanUp() implements Archive {}
}

final ActorType<Archive> archives =
    ActorType.stateful(
            "archive",
            Archive.class,
            Integer.class,
            ctx -> { // runs at each start, and returns the initial state
              ctx.remindEvery("clean-up", Duration.ofDays(30), new Archive.CleanUp());
              return 0;
            },
            (runs, message, ctx) -> runs + 1)
        .durable();

final ActorType<Archive> monthlies =
    ActorType.stateful(
            "monthly",
            Archive.class,
            Integer.class,
            ctx -> {
              ctx.remindOn(
                  "clean-up",
                  Cron.of("0 9 1 * *", ZoneId.of("Europe/Berlin")),
                  new Archive.CleanUp());
              IO.println("Has a reminder: " + ctx.reminder("clean-up").isPresent());
              return 0;
            },
            (runs, message, ctx) -> runs + 1)
        .durable();

interface Reports { // your code
  void write(Instant due) throws IOException;
}

static ActorType<?> report(Reports reports) {
  return Cron.of("30 2 * * *", ZoneId.of("Europe/Berlin")) // each night at 02:30
      .job("report", Duration.ofMinutes(30), (due, ctx) -> reports.write(due))
      .withRetries(new Retries(20, Backoff.between(Duration.ofSeconds(1), Duration.ofHours(1))));
}

void main() {
  ActorType<?> report = report(this::writeReport);

  var store = Stores.sqlite(Path.of("jobs.db"));
  try (var system =
      ActorSystem.create("app", s -> s.withStore(store).withTypes(report, archives, monthlies))) {
    system.actor(archives, "ada").send(new Archive.CleanUp());
    system.actor(monthlies, "ada").send(new Archive.CleanUp());
  }
}

void writeReport(Instant due) {
  System.getLogger("reports").log(System.Logger.Level.INFO, "The report for " + due);
}
