import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Promise;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;

final WorkflowType<Integer, String> payments =
    WorkflowType.of("payment", Integer.class, String.class, this::pay).strict();

String pay(Integer cents, Workflow flow) {
  flow.run(
      "charge",
      _ -> IO.println("Charging " + cents + " cents"),
      StepOptions.undo((_, _) -> IO.println("The payment refunds its own charge")));
  return "receipt 17";
}

String order(String item, Workflow flow) {
  Promise<String> payment =
      flow.child(
          payments,
          flow.name() + "-payment",
          80,
          StepOptions.<String>undo(
              (_, receipt) -> receipt.ifPresent(it -> IO.println("The order refunds " + it))));
  payment.get();
  throw new WorkflowFailedException(item + " is sold out");
}

void main() {
  var orders = WorkflowType.of("order", String.class, String.class, this::order).strict();
  try (var system =
      ActorSystem.create(
          "shop",
          s -> s.withStore(new MemoryStore()).withTypes(orders.actors(), payments.actors()))) {
    var order = orders.on(system, "4711").start("tea");
    try {
      IO.println(order.result(Duration.ofMinutes(1)));
    } catch (WorkflowFailedException _) {
      IO.println(order.status().phase());
    }
  }
}
