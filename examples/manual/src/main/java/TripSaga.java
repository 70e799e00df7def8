import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;

String book(String city, Workflow flow) {
  flow.run(
      "hotel",
      _ -> IO.println("Booking a hotel in " + city),
      StepOptions.undo((_, _) -> IO.println("Cancelling the hotel")));
  flow.run(
      "flight",
      _ -> IO.println("Booking a flight to " + city),
      StepOptions.undo((_, _) -> IO.println("Cancelling the flight")));
  flow.run(
      "pay",
      _ -> {
        throw new StepRejectedException("the card was declined");
      });
  return "booked";
}

void main() {
  var trips = WorkflowType.resilient("trip", String.class, String.class, this::book);
  try (var system =
      ActorSystem.create("travel", s -> s.withStore(new MemoryStore()).withTypes(trips.actors()))) {
    var trip = trips.on(system, "4711").start("Rome");
    try {
      IO.println(trip.result(Duration.ofMinutes(1)));
    } catch (WorkflowFailedException _) {
      IO.println(trip.status().phase());
    }
  }
}
