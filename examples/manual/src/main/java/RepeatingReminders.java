import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.cron.Cron;
import dev.talma.store.Stores;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;

record Bill() {}

Actor<Bill> subscription() {
  return Actor.stateful(
      Bill.class,
      ctx -> { // runs at each start, and returns the initial state
        ctx.remindEvery("bill", Duration.ofDays(30), new Bill());
        return 0;
      },
      (bills, bill, ctx) -> bills + 1);
}

Actor<Bill> monthly() {
  return Actor.stateful(
      Bill.class,
      ctx -> {
        ctx.remindOn("bill", Cron.of("0 9 1 * *", ZoneId.of("Europe/Berlin")), new Bill());
        IO.println("Has a reminder: " + ctx.reminder("bill").isPresent());
        return 0;
      },
      (bills, bill, ctx) -> bills + 1);
}

void main() {
  var subscriptions =
      ActorType.of("subscription", Bill.class, () -> subscription())
          .withState(Integer.class)
          .durable();
  var monthlies =
      ActorType.of("monthly", Bill.class, () -> monthly()).withState(Integer.class).durable();

  ActorType<?> report =
      Cron.of("30 2 * * *", ZoneId.of("Europe/Berlin")) // each night at 02:30
          .job("report", (due, ctx) -> writeReport(due)); // your code; due is an Instant

  var store = Stores.sqlite(Path.of("jobs.db"));
  try (var system =
      ActorSystem.create(
          "app", s -> s.withStore(store).withTypes(report, subscriptions, monthlies))) {
    system.actor(subscriptions, "ada").send(new Bill());
    system.actor(monthlies, "ada").send(new Bill());
  }
}

void writeReport(Instant due) {
  System.getLogger("reports").log(System.Logger.Level.INFO, "The report for " + due);
}
