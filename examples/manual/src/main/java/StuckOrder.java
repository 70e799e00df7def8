import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;

volatile boolean carrierIsDown = true;

String order(String item, Workflow flow) {
  flow.run("charge", _ -> IO.println("Charged for " + item));
  flow.run("ship", _ -> ship(item), Retry.upTo(1).thenWaitForHelp());
  return "shipped";
}

void ship(String item) throws IOException {
  if (carrierIsDown) {
    throw new IOException("the carrier is down");
  }
}

void main() throws InterruptedException {
  var orders = WorkflowType.resilient("order", String.class, String.class, this::order);
  var store = Stores.sqlite(Path.of("shop.db"));
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders.actors()))) {
    var order = orders.on(system, "4711").start("tea");
    while (order.status().phase() != Phase.STUCK) {
      Thread.sleep(10);
    }
    IO.println("Stuck: " + orders.list(system, Phase.STUCK, "", 100)); // the first 100 names

    carrierIsDown = false; // somebody has fixed the cause
    order.retry();
    IO.println("Result: " + order.result(Duration.ofSeconds(10)));
  }
}
