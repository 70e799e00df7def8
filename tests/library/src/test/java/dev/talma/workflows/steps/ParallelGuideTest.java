package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.store.MemoryStore;
import dev.talma.testkit.ExpectationError;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the code of the guides to parallel steps and limits, with a crash at each step.
class ParallelGuideTest {
  record Order(String tenant) {}

  record Approved() {}

  enum Stage {
    CHECKED
  }

  static final Limit PAYMENTS =
      Limit.of("payments").withMaxRunning(10).withRatePerKey(1, Duration.ofSeconds(1));

  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private volatile boolean isDown;

  private String call(String service, String key) throws IOException {
    keys.add(key);
    if (isDown && service.equals("bank")) {
      throw new IOException("the bank is down");
    }
    return service;
  }

  private String order(Order order, Workflow flow) {
    var stock = flow.async("reserve", String.class, key -> call("depot", key));
    var risk = flow.async("check", String.class, key -> call("fraud", key));
    flow.all(stock, risk);
    flow.progress(Stage.CHECKED);

    var approval = flow.message(Approved.class);
    if (!flow.any(approval, flow.timer("too late", Duration.ofDays(3))).equals(approval)) {
      throw new WorkflowFailedException("not approved");
    }
    flow.run("charge", key -> call("bank", key), StepOptions.limit(PAYMENTS.key(order.tenant())));
    return stock.get() + " " + risk.get();
  }

  private final WorkflowType<Order, String> orders =
      TestWorkflows.crashing(
          WorkflowType.resilient("order", Order.class, String.class, this::order)
              .withMessages(Approved.class)
              .withProgress(Stage.class)
              .withKeepTrying(Duration.ZERO));

  @Test
  @Tag("WF-20")
  void orderSurvivesCrashesOutageNewStartAndFork() {
    try (TestSystem system =
        TestSystem.create(
            "shop",
            test ->
                test.withVirtualTime()
                    .withSystem(s ->
                        s.withStore(new MemoryStore())
                            .withTypes(orders.actors(), PAYMENTS.actors())))) {
      var order = orders.on(system, "1").start(new Order("north"));
      assertThrows(WorkflowFailedException.class, () -> TestWorkflows.finish(system, order));
      assertEquals(Optional.of(Stage.CHECKED), order.progress(Stage.class));
      isDown = true;
      var again = order.startOver("2", true);
      again.deliver("1", new Approved());
      WorkflowTestBase.assertContains(
          "waits for help",
          assertThrows(ExpectationError.class, () -> TestWorkflows.finish(system, again)));
      isDown = false;
      assertEquals(
          "depot fraud", TestWorkflows.finish(system, again.withOverride().fork("3", "charge")));
      assertEquals(5, keys.size());
    }
  }
}
