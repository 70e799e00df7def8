import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;

sealed interface Counter {
  record Add(int amount) implements Counter, Request<Counter, Integer> {} // replies with the count
}

ActorType<Counter> counter(String name, int initial) {
  return ActorType.stateful(
      name,
      Counter.class,
      Integer.class,
      () -> initial,
      (count, message, ctx) ->
          switch (message) {
            case Counter.Add add -> {
              ctx.reply(add, count + add.amount());
              yield count + add.amount();
            }
          });
}

// An actor: its count is lost when the JVM ends.
final ActorType<Counter> views = counter("views", 0);

// A durable actor: its count is in the store.
final ActorType<Counter> stock = counter("stock", 3).durable();

// A workflow: it takes one piece from the stock, and calls an external service.
String order(String item, Workflow flow) {
  int left = flow.ask("reserve", stock, item, new Counter.Add(-1));
  flow.run("ship", key -> IO.println("Shipping " + item));
  return left + " left";
}

void main() {
  var orders = WorkflowType.resilient("order", String.class, String.class, this::order);
  var store = Stores.sqlite(Path.of("shop.db"));
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(store).withTypes(stock, orders.actors()))) {
    IO.println("Order: " + orders.on(system, "4711").start("tea").result(Duration.ofMinutes(1)));
    IO.println("Views: " + system.actor(views, "tea").ask(new Counter.Add(1)));
  }
}
