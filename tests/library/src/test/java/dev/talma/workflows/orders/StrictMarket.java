package dev.talma.workflows.orders;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/// Runs strict orders side by side in one trial.
final class StrictMarket {
  final Trial trial;
  final boolean keepsTrying;
  final Market.Network network;
  final WorkflowType<Integer, String> orders;
  final WorkflowType<Integer, String> parts;

  private final Map<String, StrictClerk> clerks = new LinkedHashMap<>();

  StrictMarket(Trial trial, List<StrictOrder> all, boolean keepsTrying) {
    this.keepsTrying = keepsTrying;
    this.trial = trial;
    this.network = trial.service(Market.Network.class, Supplier::get);
    this.orders = type("order", (_, flow) -> program(flow).whole());
    this.parts =
        type("part", (part, flow) -> program(flow).part(part))
            .withRetention(
                trial.random().nextBoolean() ? Duration.ofSeconds(1) : Duration.ofDays(30));
    all.forEach(it -> clerks.put(it.name(), new StrictClerk(this, it)));
  }

  private WorkflowType<Integer, String> type(String name, Workflow.Body<Integer, String> body) {
    var type = WorkflowType.resilient(name, Integer.class, String.class, body).withKeepTrying(Duration.ZERO);
    return keepsTrying ? type.withKeepTrying(Duration.ofDays(30)) : type;
  }

  private StrictProgram program(Workflow flow) {
    StrictClerk clerk = Objects.requireNonNull(clerks.get(flow.name().split("[.+]", 2)[0]));
    return new StrictProgram(this, clerk.order, clerk.books, flow);
  }

  ActorType<?>[] types() {
    return new ActorType<?>[] {orders.actors(), parts.actors()};
  }

  /// @throws AssertionError with the faults of all orders
  void run() {
    List<StrictClerk> all = List.copyOf(clerks.values());
    trial.clients(all.size(), i -> all.get(i).work());
    List<String> faults = all.stream().flatMap(it -> it.faults.stream()).toList();
    assertTrue(faults.isEmpty(), () -> String.join("\n", faults));
  }
}
