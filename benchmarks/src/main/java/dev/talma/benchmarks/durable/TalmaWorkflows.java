package dev.talma.benchmarks.durable;

import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/// Workflows of Talma, with the default settings.
final class TalmaWorkflows implements WorkflowEngine {
  private final WorkflowType<String, String> type =
      WorkflowType.resilient("three", String.class, String.class, TalmaWorkflows::three);
  private final ActorSystem system;

  TalmaWorkflows(Store store) {
    system = ActorSystem.create("workflows", s -> s.withStore(store).withTypes(type.actors()));
    var _ = type.on(system, "none").status(); // returns when the tables exist
  }

  private static String three(String input, Workflow flow) {
    String a = flow.step("a", String.class, _ -> input + "+");
    String b = flow.step("b", String.class, _ -> a + "+");
    return flow.step("c", String.class, _ -> b + "+");
  }

  @Override
  public String run(String name) {
    return type.on(system, name).start(name).result(Duration.ofMinutes(1));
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
