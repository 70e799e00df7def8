import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;

String bookRoom(String key) {
  IO.println("Booking a room");
  return "room 12";
}

void cancelRoom(String key, String bookingKey) {
  IO.println("Cancelling room 12");
}

void charge(String key) {
  IO.println("Charging the wallet");
}

void refund(String key, String chargeKey) {
  IO.println("Refunding the wallet");
}

void ship(String key) {
  IO.println("Shipping");
}

void sendMail(String key) {}

void bank(String call, String key) {
  IO.println(call);
}

void voidAuthorization(String key, String authorizationKey) {
  IO.println("void");
}

String book(String city, Workflow flow) {
  String room =
      flow.step(
          "hotel",
          String.class,
          key -> bookRoom(key),
          StepOptions.retry(Retry.upTo(8))
              .withUndo((key, _) -> cancelRoom(key, flow.attempt().stepKey())));
  flow.run(
      "authorize",
      key -> bank("authorize", key),
      StepOptions.undo((key, _) -> voidAuthorization(key, flow.attempt().stepKey())));
  flow.run("capture", key -> bank("capture", key), StepOptions.undoneBy("authorize"));
  flow.run("mail", key -> sendMail(key), StepOptions.neverUndone());
  flow.sleep("cooling off", Duration.ofDays(1));
  return room + " in " + city;
}

String payAndShip(String item, Workflow flow) {
  flow.run(
      "pay",
      key -> charge(key),
      StepOptions.undo((key, _) -> refund(key, flow.attempt().stepKey())));
  flow.pivot("shipping");
  flow.run("ship", key -> ship(key));
  flow.run("mail", key -> sendMail(key)); // whatever happens here, the order is not refunded
  return item + " is shipped";
}

void main() throws InterruptedException {
  var trips = WorkflowType.resilient("trip", String.class, String.class, this::book);
  var orders = WorkflowType.resilient("order", String.class, String.class, this::payAndShip);
  try (var system =
      ActorSystem.create(
          "shop", s -> s.withStore(new MemoryStore()).withTypes(trips.actors(), orders.actors()))) {
    var trip = trips.on(system, "4711").start("Rome");
    while (trip.status().phase() != Phase.WAITING) {
      Thread.sleep(50);
    }
    Cancellation answer = trips.on(system, "4711").cancel(Duration.ofSeconds(30));
    IO.println(answer);
    IO.println(orders.on(system, "1").start("tea").result(Duration.ofMinutes(1)));
  }
}
