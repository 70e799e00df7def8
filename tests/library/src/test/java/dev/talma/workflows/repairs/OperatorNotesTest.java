package dev.talma.workflows.repairs;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import ch.qos.logback.classic.Level;
import dev.talma.durable.ActorId;
import dev.talma.support.LoggedErrors;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflows.PaymentTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// What the log and the tools tell an operator about failures.
class OperatorNotesTest extends PaymentTestBase {
  private Optional<String> note() {
    var store = system().settings().store().orElseThrow().admin().orElseThrow();
    return Inspection.read(store, new ActorId("order", "1")).orElseThrow().uncompensated();
  }

  private static String reject() {
    throw new StepRejectedException("no such address");
  }

  private void startAnother(String name) {
    type.on(system(), name).start("tea");
    system().settle();
  }

  @Tag("WF-38")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void noteAboutUndoneByLeavesTheFailureOfTheProgramAlone(boolean cancels) {
    start(flow -> {
      try {
        flow.run(
            "charge", _ -> loseAnswer("charge"), Retry.upTo(1).thenFail().withUndoneBy("refund"));
      } catch (StepFailedException _) {
        flow.sleep("second thoughts", Duration.ofSeconds(10));
        throw new WorkflowFailedException("CARD_DECLINED");
      }
    });
    if (cancels) {
      order().cancel();
      assertFalse(detailIn(Phase.CANCELLED).contains("charge"));
    } else {
      passMinutes(1);
      assertEquals("CARD_DECLINED", detailIn(Phase.FAILED));
    }
    crash();
    assertContains("undoneBy names has not run: the step \"charge\"", note().orElseThrow());
  }

  @Tag("WF-43")
  @ParameterizedTest
  @ValueSource(strings = {"no undo", "rejected", "compensated", "no pivot", "caught"})
  void failureThatLeavesNothingOrIsHandledEndsTheWorkflow(String kind) {
    Workflow.Step<String> charge =
        _ ->
            switch (kind) {
              case "rejected" -> reject();
              case "compensated" -> loseAnswer("charge");
              default -> "paid";
            };
    StepOptions<Object> once = Retry.upTo(1).thenFail();
    start(flow -> {
      try {
        call(flow, false, charge, kind.equals("no undo") ? once : once.withUndo((_, _) -> {}));
      } catch (StepFailedException _) {
        // the customer gets an invoice
      }
      if (!kind.equals("no pivot")) {
        flow.pivot("paid");
      }
      try {
        flow.run("ship", _ -> reject());
      } catch (StepFailedException e) {
        throw kind.equals("caught") ? new WorkflowFailedException(e.reason()) : e;
      }
    });
    assertContains("no such address", detailIn(Phase.FAILED));
    assertEquals(Optional.empty(), note());
  }

  @Test
  void outageLogsOneTraceAMinuteForEachClassOfException() {
    try (var log = new LoggedErrors(Level.WARN)) {
      start(flow ->
          flow.run(
              "charge",
              _ -> {
                throw flow.name().equals("3")
                    ? new IllegalStateException("busy")
                    : new IOException("down");
              },
              Retry.upTo(1).thenWaitForHelp()));
      system().advanceThrough(Duration.ofSeconds(59));
      startAnother("2");
      startAnother("3");
      system().advanceThrough(Duration.ofSeconds(1));
      startAnother("4");
      assertEquals(
          List.of(true, false, true, true),
          log.events().stream()
              .filter(it -> it.getMessage().contains("waits for help at"))
              .map(it -> it.getThrowableProxy() != null)
              .toList());
      assertContains("java.io.IOException: down", log.all("order:2").getFirst());
    }
  }
}
