import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

record Stopped(int cents) {}

void bank(String key, String call) {} // your client of the bank, which acts once for each key

void invoice(String key, String card, int cents) {} // your accounting, which does the same

String bill(String card, Workflow flow) {
  boolean isReserved = true;
  try {
    flow.run(
        "reserve",
        key -> bank(key, "reserve 50 EUR on " + card + " for " + flow.id()),
        StepOptions.undo((key, _) -> bank(key, "release any reservation for " + flow.id())));
  } catch (StepFailedException declined) {
    isReserved = false; // the car is charging already
  }
  int cents = flow.receive(Stopped.class).cents();
  flow.pivot("energy delivered");
  if (isReserved) {
    try {
      flow.run(
          "capture",
          key -> bank(key, "capture " + cents + " cents for " + flow.id()),
          StepOptions.retry(Retry.standard()).withKeyLife(Duration.ofHours(24)));
      return "paid " + cents + " cents";
    } catch (StepFailedException rejected) {
      flow.logger().warn("The capture of {} cents was rejected", cents, rejected);
    }
  }
  flow.run("invoice", key -> invoice(key, card, cents));
  if (isReserved) {
    flow.run("release", key -> bank(key, "release any reservation for " + flow.id()));
  }
  return "invoiced " + cents + " cents";
}

final WorkflowType<String, String> bills =
    WorkflowType.resilient("bill", String.class, String.class, this::bill)
        .withMessages(Stopped.class);

sealed interface Event {}

record Plug(String card) implements Event, Request<Event, Optional<String>> {}

record Unplug(String session, int cents) implements Event, Request<Event, Boolean> {}

record Billed(String session, Outcome<String> outcome) implements Event {}

record Charger(String name, long sessions, boolean isBusy) {
  String session() {
    return name + "/" + sessions;
  }
}

final BlockingQueue<String> display = new LinkedBlockingQueue<>(); // only lets main wait

Charger handle(Charger charger, Event event, Context<Event> ctx) {
  return switch (event) {
    case Plug plug when charger.isBusy() -> {
      ctx.reply(plug, Optional.empty());
      yield charger;
    }
    case Plug plug -> {
      var busy = new Charger(charger.name(), charger.sessions() + 1, true);
      bills.start(ctx, busy.session(), plug.card(), end -> new Billed(busy.session(), end));
      ctx.reply(plug, Optional.of(busy.session()));
      yield busy;
    }
    case Unplug unplug when charger.isBusy() && charger.session().equals(unplug.session()) -> {
      if (unplug.cents() > 0) {
        bills.deliver(ctx, unplug.session(), "stopped", new Stopped(unplug.cents()));
      } else {
        bills.cancel(ctx, unplug.session());
      }
      ctx.reply(unplug, true);
      yield new Charger(charger.name(), charger.sessions(), false);
    }
    case Unplug unplug -> {
      ctx.reply(unplug, false);
      yield charger;
    }
    case Billed(String session, Outcome<String> outcome) -> {
      display.add(session + ": " + outcome.result().orElse(outcome.status().phase().name()));
      yield charger;
    }
  };
}

void main() throws InterruptedException {
  var chargers =
      ActorType.stateful(
              "charger",
              Event.class,
              Charger.class,
              ctx -> new Charger(ctx.self().name(), 0, false),
              this::handle)
          .durable();
  try (var system =
      ActorSystem.create(
          "grid", s -> s.withStore(new MemoryStore()).withTypes(chargers, bills.actors()))) {
    var charger = system.actor(chargers, "north-7");
    String first = charger.askOnce("event-1", new Plug("visa")).orElseThrow();
    charger.askOnce("event-2", new Unplug(first, 1240));
    IO.println(display.take());
    String second = charger.askOnce("event-3", new Plug("visa")).orElseThrow();
    charger.askOnce("event-4", new Unplug(second, 0));
    IO.println(display.take());
  }
}
