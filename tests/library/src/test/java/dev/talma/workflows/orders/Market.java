package dev.talma.workflows.orders;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorType;
import dev.talma.testkit.Trial;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;

/// Runs orders side by side in one trial.
final class Market {
  /// The simulation puts its faults in front of this call.
  public interface Network {
    String send(Supplier<String> call) throws IOException;
  }

  final Trial trial;
  final boolean keepsTrying;
  final Network network;
  final WorkflowType<Integer, String> orders;
  final WorkflowType<Integer, String> parts;

  private final Map<String, Clerk> clerks = new LinkedHashMap<>();

  Market(Trial trial, List<Order> all, boolean keepsTrying) {
    this.keepsTrying = keepsTrying;
    this.trial = trial;
    this.network = trial.service(Network.class, Supplier::get);
    this.orders = type("order", (_, flow) -> program(flow).whole());
    this.parts =
        type("part", (part, flow) -> program(flow).part(part))
            .withRetention(
                trial.random().nextBoolean() ? Duration.ofSeconds(1) : Duration.ofDays(30));
    all.forEach(it -> clerks.put(it.name(), new Clerk(this, it)));
  }

  private WorkflowType<Integer, String> type(String name, Workflow.Body<Integer, String> body) {
    return WorkflowType.resilient(name, Integer.class, String.class, body)
        .withKeepTrying(Duration.ofDays(keepsTrying ? 30 : 0));
  }

  private Program program(Workflow flow) {
    Clerk clerk = Objects.requireNonNull(clerks.get(flow.name().split("[.+]", 2)[0]));
    return new Program(this, clerk.order, clerk.books, flow);
  }

  ActorType<?>[] types() {
    return new ActorType<?>[] {orders.actors(), parts.actors()};
  }

  /// @throws AssertionError with the faults of all orders
  void run() {
    List<Clerk> all = List.copyOf(clerks.values());
    trial.clients(all.size(), i -> all.get(i).work());
    List<String> faults = all.stream().flatMap(it -> it.faults.stream()).toList();
    assertTrue(faults.isEmpty(), () -> String.join("\n", faults));
  }
}
