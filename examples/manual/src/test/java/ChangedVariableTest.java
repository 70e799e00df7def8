import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class ChangedVariableTest {
  final AtomicInteger paid = new AtomicInteger(); // stands for the bank

  String wrong(Integer count, Workflow flow) {
    var total = new AtomicInteger();
    flow.run("price", _ -> total.set(count * 20)); // WRONG: a replay skips this assignment
    flow.run("pay", _ -> paid.set(total.get()));
    return "paid";
  }

  String right(Integer count, Workflow flow) {
    int total = flow.step("price", Integer.class, _ -> count * 20);
    flow.run("pay", _ -> paid.set(total));
    return "paid";
  }

  int paidWithCrashes(Workflow.Body<Integer, String> function) {
    var orders =
        TestWorkflows.crashing(
            WorkflowType.resilient("order", Integer.class, String.class, function));
    try (var system =
        TestSystem.create(
            "test",
            test ->
                test.withVirtualTime()
                    .withSystem(s -> s.withStore(new MemoryStore()).withTypes(orders.actors())))) {
      TestWorkflows.finish(system, orders.on(system, "4711").start(3));
      return paid.get();
    }
  }

  @Test
  void replayLosesAChangedVariable() {
    assertEquals(0, paidWithCrashes(this::wrong)); // the customer owes 60
  }

  @Test
  void replayRestoresAResult() {
    assertEquals(60, paidWithCrashes(this::right));
  }
}
