import dev.talma.ActorSystem;
import dev.talma.durable.Index;
import dev.talma.store.Stores;
import dev.talma.workflow.WorkflowQuery;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;

record Order(String customer, String item) {}

final Index<Order> byCustomer = Index.of("customer", Order.class, it -> Set.of(it.customer()));

final WorkflowType<Order, String> orders =
    WorkflowType.resilient("order", Order.class, String.class, (order, _) -> "sent " + order.item())
        .withIndex(byCustomer);

void main() {
  var store = Stores.sqlite(Path.of("shop.db"));
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(store).withTypes(orders.actors()))) {
    Duration patience = Duration.ofSeconds(30);
    orders.on(system, "1").start(new Order("ann", "tea")).result(patience);
    orders.on(system, "2").start(new Order("bob", "rice")).result(patience);
    orders.on(system, "3").start(new Order("ann", "milk")).result(patience);

    var page = orders.find(system, WorkflowQuery.all().withKey(byCustomer, "ann"));
    for (var order : page.entries()) {
      IO.println(order.name() + " " + order.status() + " " + order.input() + " " + order.result());
    }
  }
}
