package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.durable.overload.Processes;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Advice about the code of a workflow type comes once, however many workflows run that code.
class RepeatedAdviceTest {
  private static final Duration PATIENCE = Duration.ofSeconds(30);
  private static final List<String> CUSTOMERS = List.of("ada", "bob", "eve");

  private static String pay(String customer, Workflow flow) {
    try {
      flow.run(
          "card",
          _ -> {
            throw new WorkflowFailedException("declined for " + customer);
          },
          StepOptions.undo((_, _) -> {}));
      return "card";
    } catch (StepFailedException _) {
      return "invoice";
    }
  }

  @Test
  void declinedCardsCauseOneWarningForEachTypeAndANoteInEachStatus() {
    var orders = WorkflowType.resilient("order", String.class, String.class, RepeatedAdviceTest::pay);
    var trips = WorkflowType.resilient("trip", String.class, String.class, RepeatedAdviceTest::pay);
    try (var log = new LoggedErrors(Level.WARN);
        var system =
            ActorSystem.create(
                "shop",
                s -> s.withStore(new MemoryStore()).withTypes(orders.actors(), trips.actors()))) {
      for (var type : List.of(orders, trips)) {
        for (String name : CUSTOMERS) {
          var workflow = type.on(system, name).start(name);
          assertEquals("invoice", workflow.result(PATIENCE));
          assertTrue(workflow.status().detail().contains("card"), workflow.status()::toString);
        }
      }
      assertEquals(2, log.all("strict()").size());
    }
  }

  @Test
  void sharedChildrenCauseOneWarning() {
    var rates =
        WorkflowType.resilient("rate", String.class, String.class, (_, flow) -> flow.receive(String.class))
            .withMessages(String.class);
    var orders =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (_, flow) -> flow.child(rates, "today", "EUR").get());
    var processes = new Processes();
    try (var log = new LoggedErrors(Level.WARN);
        var system = processes.start(orders.actors(), rates.actors())) {
      CUSTOMERS.forEach(name -> orders.on(system, name).start(name));
      processes.clock.awaitRest();
      assertEquals(1, log.all("is the child of both").size());
    }
  }
}
