import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;

volatile String addressOnFile = "Mian Street";

String order(String item, Workflow flow) {
  flow.run(
      "charge",
      _ -> IO.println("Charged for " + item),
      StepOptions.undo((_, _) -> IO.println("Refunded")));
  flow.pivot("paid");
  String address = flow.step("address", String.class, _ -> addressOnFile);
  flow.run("ship", _ -> ship(address));
  return "shipped to " + address;
}

void ship(String address) {
  if (!address.equals("Main Street")) {
    throw new StepRejectedException("there is no " + address);
  }
}

void main() throws InterruptedException {
  var orders = WorkflowType.resilient("order", String.class, String.class, this::order);
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTypes(orders.actors()))) {
    var order = orders.on(system, "4711").start("tea");
    while (order.status().phase() != Phase.STUCK) {
      Thread.sleep(10);
    }

    addressOnFile = "Main Street"; // somebody has corrected the address
    var fork = order.withOverride().fork("4711-b", "address");
    IO.println("Result: " + fork.result(Duration.ofSeconds(10)));
  }
}
