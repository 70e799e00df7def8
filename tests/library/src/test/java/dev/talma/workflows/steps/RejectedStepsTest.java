package dev.talma.workflows.steps;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.testkit.Gate;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.PaymentTestBase;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RejectedStepsTest extends PaymentTestBase {
  private String decline(String key) {
    effects.add(key);
    throw new StepRejectedException("declined");
  }

  private StepOptions<Object> refund(Workflow flow) {
    return StepOptions.undo((_, _) -> effects.add("refund " + flow.attempt().stepKey()));
  }

  private void assertRefundAfterTwoAttempts() {
    assertContains("declined", detailIn(Phase.FAILED));
    String key = effects.getFirst();
    assertEquals(List.of(key, key, "refund " + key), effects);
  }

  @Tag("WF-36")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void firstAttemptNeedsNoUndoAndNoConfirmation(boolean isParallel) {
    start(flow -> call(flow, isParallel, this::decline, refund(flow)));
    assertContains("has failed: declined", detailIn(Phase.FAILED));
    assertEquals(1, effects.size());
    order().startOver("2", false);
  }

  @Tag("WF-36")
  @Test
  void rejectionLeavesNoNoteAfterAReplay() {
    start(flow -> {
      for (boolean isParallel : List.of(false, true)) {
        for (var options : List.of(refund(flow), StepOptions.undoneBy("other"))) {
          try {
            call(flow, isParallel, this::decline, options);
          } catch (StepFailedException _) {
            flow.run("wallet", _ -> {});
          }
        }
      }
      flow.sleep("rest", Duration.ofMinutes(1));
    });
    crash();
    assertEquals("the sleep \"rest\"", detailIn(Phase.WAITING));
    passMinutes(2);
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(4, effects.size());
  }

  @Tag("WF-37")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rejectionAfterALostAnswerIsRefunded(boolean isParallel) {
    start(flow ->
        call(
            flow,
            isParallel,
            key -> effects.isEmpty() ? loseAnswer(key) : decline(key),
            refund(flow)));
    passMinutes(1);
    assertRefundAfterTwoAttempts();
  }

  @Tag("WF-36")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void rejectionAfterACrashIsRefunded(boolean isParallel) {
    Gate bank = Gate.closed("bank", WorkflowTestBase.PATIENCE);
    code =
        flow ->
            call(
                flow,
                isParallel,
                key -> {
                  if (effects.isEmpty()) {
                    effects.add(key);
                    bank.pass();
                  }
                  return decline(key);
                },
                refund(flow));
    order().start("tea");
    bank.awaitArrival();
    crash();
    assertRefundAfterTwoAttempts();
  }

  @Tag("WF-36")
  @Test
  void rejectionAfterALostAnswerNeedsAConfirmationToStartOver() {
    start(flow ->
        flow.step("card", String.class, key -> effects.isEmpty() ? loseAnswer(key) : decline(key)));
    passMinutes(1);
    assertContains(
        "the step \"card\"",
        assertThrows(IllegalStateException.class, () -> order().startOver("2", false)));
  }

  @Tag("WF-36")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void waitForAPermitIsNoAttempt(boolean isParallel) {
    Limit bank = Limit.of("bank").withMaxRunning(1);
    otherTypes.add(bank.actors());
    bank.withMaxRunning(0).applyTo(system());
    start(flow -> call(flow, isParallel, this::decline, refund(flow).withLimit(bank)));
    assertContains("a permit", detailIn(Phase.WAITING));
    bank.applyTo(system());
    passMinutes(1);
    assertContains("declined", detailIn(Phase.FAILED));
    assertEquals(1, effects.size());
  }
}
