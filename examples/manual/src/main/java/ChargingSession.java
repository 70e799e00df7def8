import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.Request;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Outcome;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

record Stopped(int cents) {}

void bank(String key, String call) {} // your client of the bank, which acts once for each key

String bill(String card, Workflow flow) {
  flow.run(
      "reserve",
      key -> bank(key, "reserve 50 EUR on " + card + " for " + flow.id()),
      StepOptions.undo((key, _) -> bank(key, "release any reservation for " + flow.id())));
  int cents = flow.receive(Stopped.class).cents();
  flow.logger().debug("The session costs {} cents", cents);
  flow.pivot("energy delivered");
  flow.run("capture", key -> bank(key, "capture " + cents + " cents for " + flow.id()));
  return "paid " + cents + " cents";
}

final WorkflowType<String, String> bills =
    WorkflowType.of("bill", String.class, String.class, this::bill)
        .withMessages(Stopped.class)
        .withKeepTrying(Duration.ofHours(12))
        .strict();

sealed interface Event {}

record Plug(String session, String card) implements Event, Request<Event, Boolean> {}

record Unplug(String session, int cents) implements Event, Request<Event, Boolean> {}

record Billed(String session, Outcome<String> outcome) implements Event {}

record Charger(Optional<String> session) {
  static final Charger FREE = new Charger(Optional.empty());

  boolean serves(String name) {
    return session.equals(Optional.of(name));
  }
}

final BlockingQueue<String> display = new LinkedBlockingQueue<>(); // only lets main wait

Charger handle(Charger charger, Event event, Context<Event> ctx) {
  return switch (event) {
    case Plug plug when charger.session().isEmpty() -> {
      bills.start(ctx, plug.session(), plug.card(), end -> new Billed(plug.session(), end));
      ctx.reply(plug, true);
      yield new Charger(Optional.of(plug.session()));
    }
    case Plug plug -> {
      ctx.reply(plug, charger.serves(plug.session())); // a repeated request, or another car
      yield charger;
    }
    case Unplug unplug when charger.serves(unplug.session()) -> {
      if (unplug.cents() > 0) {
        bills.deliver(ctx, unplug.session(), "stopped", new Stopped(unplug.cents()));
      } else {
        bills.cancel(ctx, unplug.session());
      }
      ctx.reply(unplug, true);
      yield Charger.FREE;
    }
    case Unplug unplug -> {
      ctx.reply(unplug, false);
      yield charger;
    }
    case Billed(String session, Outcome<String> outcome) -> {
      display.add(session + ": " + outcome.result().orElse(outcome.status().phase().name()));
      yield charger.serves(session) ? Charger.FREE : charger; // as after a declined card
    }
  };
}

void main() throws InterruptedException {
  var chargers =
      ActorType.of("charger", Event.class, () -> Actor.stateful(() -> Charger.FREE, this::handle))
          .withState(Charger.class)
          .durable();
  try (var system =
      ActorSystem.create(
          "grid", s -> s.withStore(new MemoryStore()).withTypes(chargers, bills.actors()))) {
    var charger = system.actor(chargers, "north-7");
    charger.ask(new Plug("s1", "visa"));
    charger.ask(new Unplug("s1", 1240));
    IO.println(display.take());
    charger.ask(new Plug("s2", "visa"));
    charger.ask(new Unplug("s2", 0));
    IO.println(display.take());
  }
}
