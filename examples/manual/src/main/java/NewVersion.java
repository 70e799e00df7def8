import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;

record Packed() {}

String version1(String order, Workflow flow) {
  flow.run("charge", _ -> IO.println(order + ": charge"));
  flow.receive(Packed.class);
  return "shipped";
}

String version2(String order, Workflow flow) {
  if (flow.changed("fraud check")) { // false for orders that have passed this place in version 1
    flow.run("check", _ -> IO.println(order + ": check"));
  }
  flow.run("charge", _ -> IO.println(order + ": charge"));
  flow.receive(Packed.class);
  return "shipped";
}

ActorSystem deploy(WorkflowType<String, String> orders) {
  var store = Stores.sqlite(Path.of("orders.db"));
  return ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders.actors()));
}

void main() throws InterruptedException {
  var v1 =
      WorkflowType.resilient("order", String.class, String.class, this::version1)
          .withMessages(Packed.class);
  try (var system = deploy(v1)) {
    var order = v1.on(system, "old").start("old");
    while (order.status().phase() != Phase.WAITING) {
      Thread.sleep(10);
    }
  }

  var v2 =
      WorkflowType.resilient("order", String.class, String.class, this::version2)
          .withMessages(Packed.class);
  try (var system = deploy(v2)) {
    for (String name : List.of("old", "new")) {
      var order = v2.on(system, name).start(name); // does nothing if the order has started
      order.deliver("packed-1", new Packed());
      IO.println(name + ": " + order.result(Duration.ofSeconds(10)));
    }
  }
}
