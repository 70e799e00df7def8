import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;

String bookRoom(String key, String trip) {
  IO.println("Booking a room");
  return "room 12";
}

void cancelRoom(String key, String trip, String room) {
  IO.println("Cancelling " + room);
}

void charge(String means, String key) throws IOException {
  IO.println("Charging the " + means);
  if (means.equals("card")) {
    throw new IOException("the answer was lost");
  }
}

void refund(String means, String key) {
  IO.println("Refunding the " + means);
}

void ship(String key) {
  IO.println("Shipping");
}

void sendMail(String key) {}

void bank(String call, String key) {
  IO.println(call);
}

String book(String city, Workflow flow) {
  String room =
      flow.step(
          "hotel",
          String.class,
          key -> bookRoom(key, flow.id()),
          StepOptions.retry(Retry.upTo(8))
              .<String>withUndo(
                  (key, booked) -> cancelRoom(key, flow.id(), booked.orElse("unknown"))));
  flow.run(
      "authorize", key -> bank("authorize", key), StepOptions.undo((key, _) -> bank("void", key)));
  flow.run("capture", key -> bank("capture", key), StepOptions.undoneBy("authorize"));
  flow.run("mail", key -> sendMail(key), StepOptions.neverUndone());
  flow.sleep("cooling off", Duration.ofDays(1));
  return room + " in " + city;
}

String payTwoWays(String item, Workflow flow) {
  try {
    flow.run(
        "card",
        key -> charge("card", key),
        Retry.upTo(2).thenFail().withUndo((key, _) -> refund("card", key)));
  } catch (StepFailedException _) {
    flow.run(
        "wallet",
        key -> charge("wallet", key),
        StepOptions.undo((key, _) -> refund("wallet", key)));
  }
  flow.pivot("paid"); // first refunds the card, if its step has failed
  return item + " is paid";
}

String payAndShip(String item, Workflow flow) {
  flow.run(
      "pay", key -> charge("wallet", key), StepOptions.undo((key, _) -> refund("wallet", key)));
  flow.pivot("shipping");
  flow.run("ship", key -> ship(key));
  flow.run("mail", key -> sendMail(key)); // whatever happens here, the order is not refunded
  return item + " is shipped";
}

void main() throws InterruptedException {
  var trips = WorkflowType.of("trip", String.class, String.class, this::book).strict();
  var payments = WorkflowType.of("payment", String.class, String.class, this::payTwoWays).strict();
  var orders = WorkflowType.of("order", String.class, String.class, this::payAndShip).strict();
  try (var system =
      ActorSystem.create(
          "shop",
          s ->
              s.withStore(new MemoryStore())
                  .withTypes(trips.actors(), payments.actors(), orders.actors()))) {
    var trip = trips.on(system, "4711").start("Rome");
    while (trip.status().phase() != Phase.WAITING) {
      Thread.sleep(50);
    }
    Cancellation answer = trips.on(system, "4711").cancel(Duration.ofSeconds(30));
    IO.println(answer);
    IO.println(payments.on(system, "1").start("tea").result(Duration.ofMinutes(1)));
    IO.println(orders.on(system, "1").start("tea").result(Duration.ofMinutes(1)));
  }
}
