package dev.talma.benchmarks.durable;

import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Workflows of Talma, with the default settings.
@SuppressWarnings("deprecation") // measures workflows from WorkflowType.of
final class TalmaWorkflows implements WorkflowEngine {
  private static final WorkflowType<String, String> THREE =
      WorkflowType.of(
          "three",
          String.class,
          String.class,
          (input, flow) -> {
            String a = flow.step("a", String.class, _ -> input + "+");
            String b = flow.step("b", String.class, _ -> a + "+");
            return flow.step("c", String.class, _ -> b + "+");
          });

  private final ActorSystem system;

  TalmaWorkflows(Store store) {
    system = ActorSystem.create("workflows", s -> s.withStore(store).withTypes(THREE.actors()));
    var _ = THREE.on(system, "none").status(); // returns when the tables exist
  }

  @Override
  public String run(String name) {
    return THREE.on(system, name).start(name).result(Duration.ofMinutes(1));
  }

  @Override
  public String countOfResults() {
    return "select count(*) from talma_state where label = 'DONE'";
  }

  @Override
  public void rest() {
    awaitNoActors(system);
  }

  static void awaitNoActors(ActorSystem system) {
    while (system.counters().live() > 0) {
      LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
    }
  }

  @Override
  public void close() {
    system.close();
  }
}
