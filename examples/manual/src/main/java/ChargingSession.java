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
import java.util.UUID;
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

record Charger(Optional<String> session) {}

final BlockingQueue<String> display = new LinkedBlockingQueue<>(); // only lets main wait

Charger handle(Charger charger, Event event, Context<Event> ctx) {
  return switch (event) {
    case Plug plug when charger.session().isPresent() -> {
      ctx.reply(plug, Optional.empty());
      yield charger;
    }
    case Plug plug -> {
      String session = ctx.self().name() + "/" + UUID.randomUUID();
      bills.start(ctx, session, plug.card(), end -> new Billed(session, end));
      ctx.reply(plug, Optional.of(session));
      yield new Charger(Optional.of(session));
    }
    case Unplug unplug when charger.session().equals(Optional.of(unplug.session())) -> {
      if (unplug.cents() > 0) {
        bills.deliver(ctx, unplug.session(), "stopped", new Stopped(unplug.cents()));
      } else {
        bills.cancel(ctx, unplug.session());
      }
      ctx.reply(unplug, true);
      yield new Charger(Optional.empty());
    }
    case Unplug unplug -> {
      ctx.reply(unplug, false);
      yield charger;
    }
    case Billed(_, Outcome<String> outcome) -> {
      display.add(outcome.result().orElse(outcome.status().phase().name()));
      yield charger;
    }
  };
}

final ActorType<Event> chargers =
    ActorType.stateful(
            "charger",
            Event.class,
            Charger.class,
            () -> new Charger(Optional.empty()),
            this::handle)
        .durable();

void main() throws InterruptedException {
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
