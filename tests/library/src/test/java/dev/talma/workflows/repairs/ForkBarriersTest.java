package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.testkit.Await;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.ForkTestBase;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// What a fork cannot go back over, because it could lose a refund, or repeat a refunded step.
@ParameterizedClass
@MethodSource("oneSetup")
@Tag("WF-27")
class ForkBarriersTest extends ForkTestBase {
  private void startAndWait(Workflow.Body<String, String> steps) {
    start((input, flow) -> steps.run(input, flow) + flow.receive(Note.class).text());
    await(Phase.WAITING, "Note");
  }

  private String withFallback(Workflow flow, String service, StepOptions<Object> options) {
    try {
      return use(flow, service, options);
    } catch (StepFailedException _) {
      return use(flow, "invoice");
    }
  }

  @Test
  void stepWithAnUndoIsABarrier() {
    startAndWait(this::order);
    assertNoFork("1", "quote", "the step \"charge\", which has an undo");
    assertNoFork("1", "charge", "Fork it from the entry #5");
  }

  @Test
  void openStepWithAnUndoIsABarrier() {
    down.add("charge");
    start(this::order);
    await(Phase.STUCK, "charge is down");
    crashAndRestart();
    assertNoFork("1", "charge", "which has an undo");
    assertNoFork("1", "quote", "Retry it, or cancel it");
  }

  @Test
  void forkKnowsTheUndosOfItsOriginBeforeItHasReplayedThem() {
    startAndWait(this::order);
    code = (_, flow) -> use(flow, "invoice");
    await(fork("1", "2", "ship"), Phase.STUCK, "the journal has");
    assertNoFork("2", "quote", "the step \"charge\", which has an undo");
  }

  @Test
  void failedStepWhoseRefundWaitsIsABarrier() {
    down.add("card");
    startAndWait((_, flow) ->
        withFallback(flow, "card", ONCE.thenFail().withUndo((_, _) -> effect("refund"))));
    assertNoFork("1", "card", "the step \"card\"");
    fork("1", "2", "invoice").deliver("1", new Note("d"));
    assertEquals("invoiced", job("2").result(LONG));
    assertEquals(List.of("card", "invoice", "invoice", "refund"), effects);
  }

  @Test
  void rejectedStepBeforeItsFallbackIsABarrier() {
    rejecting.add("card");
    startAndWait((_, flow) -> withFallback(flow, "card", StepOptions.retry(ONCE)));
    assertNoFork("1", "card", "whose failure another step has followed");
  }

  @Test
  void failedStepWithUndoneByBeforeItsFallbackIsABarrier() {
    down.add("capture");
    StepOptions<Object> capture = ONCE.thenFail().withUndoneBy("charge");
    startAndWait((_, flow) -> charge(flow) + withFallback(flow, "capture", capture));
    assertNoFork("1", "capture", "whose failure another step has followed");
  }

  @Test
  void registeredUndoIsABarrier() {
    startAndWait((_, flow) -> {
      use(flow, "reserve");
      flow.undo("release", _ -> effect("release"));
      return "";
    });
    assertNoFork("1", "reserve", "the registration of the undo \"release\"");
  }

  @Test
  void refundedWorkflowCannotBeForked() {
    rejecting.add("ship");
    start(this::order);
    await(Phase.FAILED, "ship says no");
    assertNoFork("1", "ship", "the undo \"charge\"");
    assertNoFork("1", "ship", "Let it start over");
  }

  @Test
  void undoWithoutAnAnswerPreventsAForkAlsoAfterAnAbandonment() {
    rejecting.addAll(List.of("ship", "refund"));
    start(this::order);
    await(Phase.STUCK, "refund says no");
    assertNoFork("1", "ship", "its undos have not finished");
    job().abandon();
    assertNoFork("1", "ship", "it was abandoned");
  }

  @Test
  void openUndoOfAFailedStepIsABarrier() {
    down.add("charge");
    rejecting.add("refund");
    start((_, flow) ->
        withFallback(flow, "charge", ONCE.thenFail().withUndo((key, _) -> call("refund", key))));
    await(Phase.STUCK, "refund says no");
    assertNoFork("1", "invoice", "the undo \"charge\"");
  }

  @Test
  void pivotIsABarrier() {
    startAndWait((_, flow) -> {
      use(flow, "address");
      flow.pivot("paid");
      return use(flow, "ship");
    });
    assertNoFork("1", "address", "its point of no return");
  }

  @Test
  void childIsABarrierAndCannotBeForkedAfterItsEnd() {
    startAndWait((input, flow) ->
        input.equals("in")
            ? use(flow, "quote") + child(flow, type, "child", "part")
            : use(flow, "mail"));
    await(job("child"), Phase.WAITING, "Note");
    job("child").deliver("1", new Note("ed"));
    await(job("child"), Phase.DONE, "");
    assertNoFork("child", "mail", "its parent would not get the new result");
    job().deliver("1", new Note("d"));
    await(Phase.DONE, "");
    assertNoFork("1", "quote", "the start of \"job:child\"");
  }

  @Test
  void parallelStepIsABarrierAndHasToEndFirst() {
    down.add("mail");
    start((_, flow) -> {
      var mail =
          flow.async("mail", String.class, key -> call("mail", key), StepOptions.retry(ONCE));
      return use(flow, "address") + mail.get() + flow.receive(Note.class);
    });
    await(Phase.STUCK, "mail is down");
    Await.untilPasses(PATIENCE, () -> assertNoFork("1", "address", "which has not ended"));
    down.clear();
    job().retry();
    await(Phase.WAITING, "Note");
    assertNoFork("1", "mail", "the parallel step \"mail\"");
  }

  @Test
  void forkCannotForgetACancellation() {
    startAndWait(this::order);
    Workflow.Body<String, String> first = code;
    code = (_, flow) -> use(flow, "invoice");
    crashAndRestart();
    job().cancel();
    await(Phase.STUCK, "the journal has");
    assertNoFork("1", "ship", "would forget its cancellation");
    code = first;
    job().retry();
    await(Phase.CANCELLED, "");
    assertNoFork("1", "ship", "would forget its cancellation");
    assertEquals("refund", effects.getLast());
  }
}
