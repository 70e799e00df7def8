package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.Intervention;
import dev.talma.store.MemoryStore;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// The children of a workflow hold up neither its refund nor its cancellation.
@Tag("WF-31")
@Tag("gate")
class RefundsBesideChildrenTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final List<String> effects = new CopyOnWriteArrayList<>();
  private volatile Workflow.Body<String, String> parent = (input, _) -> input;
  private volatile Workflow.Body<String, String> child =
      (_, flow) -> undoable(flow, "book", "unbook");
  private volatile boolean isPrinterUp;

  private final WorkflowType<String, String> orders =
      WorkflowType.resilient("order", String.class, String.class, (input, flow) -> parent.run(input, flow))
          .withKeepTrying(Duration.ZERO);
  private final WorkflowType<String, String> parts =
      WorkflowType.resilient("part", String.class, String.class, (input, flow) -> child.run(input, flow))
          .withKeepTrying(Duration.ZERO);
  private final TestSystem system =
      TestSystem.create(
          "shop",
          test ->
              test.withVirtualTime()
                  .withPatience(Duration.ofSeconds(40))
                  .withSystem(
                      s ->
                          s.withStore(new MemoryStore())
                              .withTypes(orders.actors(), parts.actors())));
  private final WorkflowHandle<String, String> order = orders.on(system, "1");

  @AfterEach
  void close() {
    system.close();
  }

  private String undoable(Workflow flow, String step, String undo) {
    flow.run(
        step,
        _ -> {
          if (!effects.contains(step)) {
            effects.add(step);
          }
        },
        StepOptions.undo((_, _) -> effects.add(undo)));
    return step;
  }

  private void printLabel(Workflow flow) {
    flow.run(
        "label",
        Retry.upTo(1),
        _ -> {
          if (!isPrinterUp) {
            throw new IOException("no paper");
          }
        });
  }

  private void start(Workflow.Body<String, String> code) {
    parent = code;
    order.start("tea");
    pass(Duration.ofMinutes(1));
  }

  private void pass(Duration time) {
    system.advanceThrough(time);
    system.settle();
  }

  private void expect(Phase phase, String detail, String... expected) {
    pass(Duration.ofMinutes(1));
    WorkflowStatus status = order.status();
    assertEquals(phase, status.phase(), status::toString);
    assertTrue(status.detail().contains(detail), status::toString);
    assertEquals(List.of(expected), effects);
  }

  @Test
  void parentWithItsOwnUndoEndsBesideAChildThatItHasNotAwaited() {
    start(
        (_, flow) -> {
          flow.undo("cancel the booking", _ -> effects.add("cancel"));
          flow.child(parts, "a", "");
          flow.sleep("rest", DAY);
          return "";
        });
    order.cancel();
    expect(Phase.CANCELLED, "finished child \"part:a\"", "book", "cancel");
  }

  @Test
  void refundRunsBeforeOneQuestionAboutAllUnclaimedChildren() {
    start(
        (_, flow) -> {
          undoable(flow, "charge", "refund");
          flow.child(parts, "a", "");
          flow.sleep("between", Duration.ofSeconds(1));
          flow.child(parts, "b", "");
          flow.sleep("rest", DAY);
          return "";
        });
    order.cancel();
    expect(Phase.STUCK, "strict()", "charge", "book", "refund");
    order.skipUndo("what stands");
    expect(Phase.CANCELLED, "\"part:a\", \"part:b\"", "charge", "book", "refund");
  }

  private String month(Workflow flow) {
    flow.pivot("paid");
    flow.run("month", _ -> effects.add("month"));
    flow.sleep("delivery", DAY);
    return "";
  }

  private String subscribe(Workflow flow) {
    for (int month = 1; month <= 3; month++) {
      flow.child(parts, "month " + month, "").get();
      flow.sleep("rest", DAY.multipliedBy(29));
    }
    return "";
  }

  @Test
  void subscriptionIsCancelledWhenItsOpenChildHasEnded() {
    child = (_, flow) -> month(flow);
    start((_, flow) -> subscribe(flow));
    assertTrue(
        assertThrows(IllegalStateException.class, order::cancel)
            .getMessage()
            .contains("part:month 1"));
    assertEquals(Cancellation.TOO_LATE, order.cancel(Duration.ZERO));
    assertFalse(
        new Intervention(Intervention.Action.CANCEL, "order", "1", "test").carryOut(system));
    pass(DAY);
    order.cancel();
    expect(Phase.CANCELLED, "", "month");
  }

  @Test
  void pivotOfAFinishedChildStopsTheSubscriptionAndHoldsBackOnlyEarlierUndos() {
    child = (_, flow) -> month(flow);
    start((_, flow) -> undoable(flow, "open", "close") + subscribe(flow));
    pass(DAY);
    order.cancel();
    expect(Phase.STUCK, "strict()", "open", "month");
    order.skipUndo("children");
    expect(Phase.CANCELLED, "", "open", "month", "close");
  }

  @Test
  void undoRunsBeforeTheQuestionIfOnlyTheTimeDiffersAfterARestart() {
    start(
        (_, flow) -> {
          Instant pickup = flow.now().plus(DAY);
          undoable(flow, "charge", "refund");
          printLabel(flow);
          flow.sleepUntil("pickup", pickup);
          return "";
        });
    isPrinterUp = true;
    order.restart();
    pass(Duration.ofMinutes(1));
    order.cancel();
    expect(Phase.STUCK, "flow.now()", "charge", "refund");
    order.skipUndo("what stands");
    expect(Phase.CANCELLED, "", "charge", "refund");
  }

  @Test
  void parentRefundsBeforeTheQuestionIfOnlyTheTimeOfItsRestartedChildDiffers() {
    child =
        (_, flow) -> {
          flow.now();
          undoable(flow, "charge", "own refund");
          printLabel(flow);
          return "";
        };
    start(
        (_, flow) -> {
          flow.child(parts, "a", "").get();
          flow.undo("refund", _ -> effects.add("refund"));
          flow.sleep("rest", DAY);
          return "";
        });
    isPrinterUp = true;
    parts.on(system, "a").restart();
    pass(Duration.ofMinutes(1));
    order.cancel();
    expect(Phase.STUCK, "flow.now()", "charge", "refund");
    order.skipUndo("what stands");
    expect(Phase.CANCELLED, "", "charge", "refund");
  }

  @Test
  void childKeepsItsFirstInputIfOnlyTheTimeDiffersAfterARestart() {
    child = (input, _) -> input;
    Instant first = system.settings().timeSource().now();
    start(
        (_, flow) -> {
          String stamp = flow.child(parts, "a", flow.now().toString()).get();
          printLabel(flow);
          return stamp;
        });
    isPrinterUp = true;
    order.restart();
    assertTrue(Instant.parse(TestWorkflows.finish(system, order)).isBefore(first.plusSeconds(59)));
  }
}
