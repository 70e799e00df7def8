package dev.talma.workflows.undos;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the code of the guides to fallbacks and children, with a crash at each step and undo.
@Tag("WF-33")
class FallbackGuideTest {
  private final Set<String> keys = ConcurrentHashMap.newKeySet();
  private final List<String> effects = new CopyOnWriteArrayList<>();

  private final WorkflowType<String, String> parts = type("part", this::part);

  private static WorkflowType<String, String> type(
      String name, Workflow.Body<String, String> body) {
    return TestWorkflows.crashing(
        WorkflowType.resilient(name, String.class, String.class, body)
            .withKeepTrying(Duration.ZERO));
  }

  private void charge(String account, String key) throws IOException {
    once(account, key);
    if (account.equals("card")) {
      throw new IOException("no answer");
    }
  }

  private void refund(String payment, String key) {
    once("refund " + payment, key);
  }

  private void once(String effect, String key) {
    if (keys.add(key)) {
      effects.add(effect);
    }
  }

  private String part(String work, Workflow flow) {
    flow.run(work, key -> once(work, key));
    return work;
  }

  private String payWithFallback(String item, Workflow flow) {
    try {
      flow.run(
          "card",
          key -> charge("card", key),
          Retry.upTo(3).thenFail().withUndo((key, _) -> refund("card", key)));
    } catch (StepFailedException _) {
      flow.run(
          "wallet",
          key -> charge("wallet", key),
          StepOptions.undo((key, _) -> refund("wallet", key)));
    }
    flow.pivot("paid"); // first refunds the card, if its step has failed
    return part(item, flow);
  }

  private String payInChildren(Workflow flow) {
    var payment =
        flow.child(
            parts,
            flow.name() + "-payment",
            "pay",
            StepOptions.<String>undo((key, paid) -> paid.ifPresent(id -> refund(id, key))));
    flow.child(parts, flow.name() + "-mail", "mail", StepOptions.independent());
    payment.get();
    return flow.child(parts, flow.name() + "-parcel", "ship", StepOptions.pointOfNoReturn()).get();
  }

  private void finish(Workflow.Body<String, String> body) {
    var orders = type("order", body);
    try (TestSystem system =
        TestSystem.create(
            "shop",
            test ->
                test.withVirtualTime()
                    .withSystem(s ->
                        s.withStore(new MemoryStore())
                            .withTypes(orders.actors(), parts.actors())))) {
      assertEquals("ship", TestWorkflows.finish(system, orders.on(system, "1").start("ship")));
      var mail = parts.on(system, "1-mail");
      if (mail.status().phase() != Phase.NOT_STARTED) {
        assertEquals("mail", TestWorkflows.finish(system, mail));
      }
    }
  }

  @Test
  void customerPaysOnceAfterALostAnswer() {
    finish(this::payWithFallback);
    assertEquals(List.of("card", "wallet", "refund card", "ship"), effects);
  }

  @Test
  void eachChildDoesItsWorkOnce() {
    finish((_, flow) -> payInChildren(flow));
    assertEquals(List.of("mail", "pay", "ship"), effects.stream().sorted().toList());
  }
}
