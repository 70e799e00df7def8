package dev.talma.workflows.undos;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
@Tag("WF-9")
class CancellationTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);

  private void bookRoom(Workflow flow) {
    flow.run("room", _ -> {}, StepOptions.undo((_, _) -> effect("undo")));
  }

  @Test
  void stuckWorkflowWhoseJournalReplaysRunsItsUndos() {
    var isHotelDown = new AtomicBoolean(true);
    Workflow.Action cancelTaxi =
        _ -> {
          if (isHotelDown.getAndSet(false)) {
            throw new IOException("busy");
          }
        };
    start((input, flow) -> {
      bookRoom(flow);
      flow.undo("taxi", cancelTaxi);
      return "" + Integer.parseInt(input);
    });
    await(Phase.STUCK, "NumberFormatException");
    job().cancel();
    WorkflowStatus wait = await(Phase.WAITING, "undo \"taxi\"");
    code = // the mended code arrives during the undos
        (_, flow) -> {
          bookRoom(flow);
          flow.undo("taxi", cancelTaxi);
          return step(flow, "next");
        };
    pass(wait);
    await(Phase.CANCELLED, "Cancelled after java.lang.NumberFormatException");
    assertEquals(List.of("undo"), effects);
  }

  @Test
  void stuckWorkflowWhoseCodeDiffersUndoesNothingUntilItIsMended() {
    Workflow.Body<String, String> right =
        (_, flow) -> {
          bookRoom(flow);
          return flow.receive(Note.class).text();
        };
    start(right);
    await(Phase.WAITING, "Note");
    code =
        (_, _) -> {
          throw new IllegalStateException(effect("too early"));
        };
    job().cancel();
    WorkflowStatus stuck = await(Phase.STUCK, "too early");
    assertEquals(Cancellation.PENDING, job().cancel(Duration.ZERO));
    awaitEffects("too early", "too early");
    code = right;
    advanceUntilEnded(stuck);
    await(Phase.CANCELLED, "Note");
    assertEquals(1, Collections.frequency(effects, "undo"));
  }

  private void advanceUntilEnded(WorkflowStatus stuck) {
    pass(stuck);
    advanceUntil("the workflow has ended", () -> job().status().phase().isEnded());
  }

  @Test
  void callerLearnsThatItCameTooLate() {
    assertContains(
        "was not started", assertThrows(IllegalStateException.class, () -> job().cancel(LONG)));
    start((input, flow) -> {
      flow.run("last", _ -> gate.pass());
      return input;
    });
    gate.awaitArrival();
    assertEquals(Cancellation.PENDING, job().cancel(Duration.ZERO));
    gate.open();
    assertEquals(Cancellation.TOO_LATE, job().cancel(LONG));
    assertEquals("in", job("2").start("in").result(LONG));
    assertEquals(Cancellation.TOO_LATE, job("2").cancel(LONG));
  }
}
