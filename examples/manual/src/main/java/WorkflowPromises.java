import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

enum Stage {
  PRICED,
  SHIPPED
}

record Order(String tenant, List<String> items) {}

static final ScopedValue<String> TENANT = ScopedValue.newInstance();

int priceOf(String item) {
  return item.length();
}

int askForQuote() {
  return TENANT.get().length();
}

String process(Order order, Workflow flow) {
  List<Promise<Integer>> promises = new ArrayList<>();
  for (String item : order.items()) {
    promises.add(flow.async("price " + item, Integer.class, _ -> priceOf(item)));
  }
  List<Integer> prices = flow.all(promises); // in the order of the list
  flow.progress(Stage.PRICED);
  Promise<Integer> quote = flow.async("quote", Integer.class, _ -> askForQuote());
  Promise<?> first = flow.any(quote, flow.timer("too late", Duration.ofMinutes(10)));
  if (!first.equals(quote)) {
    quote.cancel();
    return "no quote";
  }
  int price = quote.get();
  flow.progress(Stage.SHIPPED);
  return "prices " + prices + ", quote " + price;
}

void main() {
  var orders =
      WorkflowType.resilient("order", Order.class, String.class, this::process)
          .withProgress(Stage.class)
          .withWrapper((order, code) -> ScopedValue.where(TENANT, order.tenant()).run(code));
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(new MemoryStore()).withTypes(orders.actors()))) {
    var input = new Order("acme", List.of("tea", "teapot"));
    IO.println(orders.on(system, "4711").start(input).result(Duration.ofMinutes(1)));
    Optional<Stage> stage = orders.on(system, "4711").progress(Stage.class);
    IO.println(stage);
  }
}
