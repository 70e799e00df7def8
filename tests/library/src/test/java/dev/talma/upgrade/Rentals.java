package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.HOUR;
import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Done;
import dev.talma.Request;
import dev.talma.cron.Cron;
import dev.talma.durable.Index;
import dev.talma.durable.Intervention;
import dev.talma.testkit.Await;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;

/// The data that are stored from `version-7` on: a step that keeps trying, a rejected step, a wait in
/// `all`, index keys, stored signals, a paused job and the hash of a request. The stored data have the
/// names of these types, steps and records, so do not rename them.
final class Rentals {
  static final Index<String> CUSTOMER = Index.of("customer", String.class, Set::of);

  record Returned() {}

  sealed interface Station {}

  record Close() implements Station, Request<Station, Done> {}

  record Report() implements Station {}

  record Add(int rides) implements Station, Request<Station, Integer> {}

  /// The calls that have reached the external services.
  final List<Attempt> attempts = new CopyOnWriteArrayList<>();

  /// The replies that the attempts of the stored [Report] have got.
  final List<Integer> totals = new CopyOnWriteArrayList<>();

  final List<Instant> inspections = new CopyOnWriteArrayList<>();

  volatile boolean hasFaults;

  /// What the stored [Report] adds.
  volatile int rides = 3;

  final WorkflowType<String, String> rental =
      WorkflowType.resilient("rental", String.class, String.class, (_, flow) -> rent(flow))
          .withMessages(Returned.class)
          .withIndex(CUSTOMER)
          .withKeepTrying(Duration.ofHours(12))
          .withKeepTrying(Duration.ZERO);

  final ActorType<Station> station =
      ActorType.of("station", Station.class, () -> Actor.stateful(() -> 0, this::handle))
          .withState(Integer.class)
          .durable();

  final ActorType<?> inspection =
      Cron.of("30 * * * *", ZoneOffset.UTC).job("inspection", (due, _) -> inspections.add(due));

  ActorType<?>[] types() {
    return new ActorType<?>[] {rental.actors(), station, inspection};
  }

  /// {@return the file with the attempts of these workflows in a database}
  static Path attemptsOf(Path database) {
    return ReleasedDatabase.beside(database, "-rental-attempts.txt");
  }

  private String rent(Workflow flow) {
    try {
      pay(flow, "card");
    } catch (StepFailedException _) {
      pay(flow, "voucher");
    }
    if (flow.name().equals("tandem")) {
      flow.all(flow.timer("front", HOUR), flow.timer("rear", HOUR.multipliedBy(2)));
    } else {
      Returned _ = flow.receive(Returned.class);
    }
    return "returned";
  }

  private void pay(Workflow flow, String step) {
    flow.run(
        step,
        key -> call(flow, step, key),
        StepOptions.undo((key, _) -> call(flow, "undo-" + step, key)));
  }

  private void call(Workflow flow, String step, String key) throws IOException {
    attempts.add(new Attempt(flow.name(), step, key));
    switch (hasFaults ? flow.name() + " " + step : "") {
      case "offline card" -> throw new IOException("the bank is down");
      case "overdrawn card" -> throw new StepRejectedException("declined");
      default -> {}
    }
  }

  private Integer handle(Integer total, Station message, Context<Station> ctx) throws IOException {
    switch (message) {
      case Close close -> {
        rental.deliver(ctx, "docked", "1", new Returned());
        rental.cancel(ctx, "unused");
        ctx.system().actor(station, "office").send(new Report());
        ctx.reply(close);
      }
      case Report _ -> {
        totals.add(ctx.system().actor(station, "city").ask(new Add(rides), PATIENCE));
        if (hasFaults) {
          throw new IOException("the printer is down");
        }
      }
      case Add add -> {
        ctx.reply(add, total + add.rides());
        return total + add.rides();
      }
    }
    return total;
  }

  /// @param frozen takes the names of the workflows whose changes the store has to drop
  void write(ActorSystem system, Set<String> frozen) {
    hasFaults = true;
    List<String> names = List.of("docked", "offline", "overdrawn", "tandem", "unused");
    names.forEach(it -> rental.on(system, it).start(it.startsWith("o") ? "ada" : "bob"));
    Await.until(
        "all rentals wait",
        PATIENCE,
        () -> rental.list(system, Phase.WAITING, "", 9).equals(names));
    assertTrue(Intervention.pauseJob("inspection", "ada").carryOut(system));
    frozen.addAll(List.of("docked", "unused"));
    system.actor(station, "north").ask(new Close());
    Await.until("the first report", PATIENCE, () -> !totals.isEmpty());
  }
}
