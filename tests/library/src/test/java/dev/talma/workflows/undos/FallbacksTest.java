package dev.talma.workflows.undos;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.PaymentTestBase;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class FallbacksTest extends PaymentTestBase {
  private static final String PENDING = "compensation is pending";

  enum Card {
    STEP,
    PARALLEL,
    CANCELLED_STEP,
    CHILD,
    CANCELLED_CHILD
  }

  private final WorkflowType<String, String> payments =
      WorkflowType.resilient(
              "payment",
              String.class,
              String.class,
              (_, flow) -> {
                flow.sleep("bank", Duration.ofSeconds(20));
                throw new WorkflowFailedException("declined");
              })
          .withKeepTrying(Duration.ZERO);

  FallbacksTest() {
    otherTypes.add(payments.actors());
  }

  private StepOptions<Object> undo(String effect) {
    return Retry.upTo(1).thenFail().withUndo((_, _) -> effects.add(effect));
  }

  private static String fail() throws IOException {
    throw new IOException("no answer");
  }

  private Promise<String> slowCard(Workflow flow, boolean isChild) {
    return isChild
        ? flow.child(payments, flow.name(), "", undo("refund card"))
        : flow.async(
            "card",
            String.class,
            _ -> {
              workMinutes(1);
              return fail();
            },
            undo("refund card"));
  }

  private void pay(Workflow flow, Card card) {
    try {
      switch (card) {
        case STEP, PARALLEL -> call(flow, card == Card.PARALLEL, _ -> fail(), undo("refund card"));
        case CHILD -> slowCard(flow, true).get();
        case CANCELLED_STEP, CANCELLED_CHILD -> {
          Promise<String> slow = slowCard(flow, card == Card.CANCELLED_CHILD);
          flow.sleep("too slow", Duration.ofSeconds(5));
          slow.cancel();
        }
      }
    } catch (StepFailedException _) {
      // the wallet pays
    }
    flow.run("wallet", _ -> effects.add("wallet"), undo("refund wallet"));
  }

  @Tag("WF-38")
  @ParameterizedTest
  @EnumSource
  void statusNamesAPendingUndoUntilCompensateRunsIt(Card card) {
    start(flow -> {
      pay(flow, card);
      flow.sleep("first", Duration.ofMinutes(2));
      flow.compensate();
      flow.sleep("second", Duration.ofDays(60));
    });
    passMinutes(1);
    String before = detailIn(Phase.WAITING);
    assertContains(PENDING, before);
    crash();
    assertEquals(before, detailIn(Phase.WAITING));
    assertEquals(List.of("wallet"), effects);
    passMinutes(2);
    assertEquals("the sleep \"second\"", detailIn(Phase.WAITING));
    assertEquals(List.of("wallet", "refund card"), effects);
    order().cancel();
    assertContains("second", detailIn(Phase.CANCELLED));
    assertEquals(List.of("wallet", "refund card", "refund wallet"), effects);
  }

  @Tag("WF-38")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void statusNamesACallThatFailsWhileTheFunctionSleeps(boolean isChild) {
    start(flow -> {
      Promise<String> _ = slowCard(flow, isChild);
      flow.sleep("stay", Duration.ofDays(60));
    });
    assertFalse(order().status().detail().contains(PENDING));
    passMinutes(2);
    assertContains(PENDING, detailIn(Phase.WAITING));
  }

  @Tag("WF-38")
  @ParameterizedTest
  @EnumSource
  void cancellationDuringTheLastStepIsTooLate(Card card) {
    start(flow -> {
      pay(flow, card);
      flow.run("deliver", _ -> workMinutes(2));
    });
    passMinutes(1);
    assertContains(PENDING, detailIn(Phase.RUNNING));
    order().cancel();
    passMinutes(2);
    assertEquals("the cancellation came too late", detailIn(Phase.DONE));
    assertEquals(List.of("wallet", "refund card"), effects);
  }

  @Tag("WF-38")
  @ParameterizedTest
  @ValueSource(ints = {2, 4})
  void cancellationDuringTheLastStepIsTooLateAfterAFailedAll(int minutesOfStock) {
    start(flow -> {
      Promise<String> stock =
          flow.async(
              "stock",
              String.class,
              key -> {
                workMinutes(minutesOfStock);
                return key;
              });
      try {
        var _ = flow.all(List.of(slowCard(flow, false), stock));
      } catch (StepFailedException _) {
        flow.run("wallet", _ -> effects.add("wallet"), undo("refund wallet"));
      }
      flow.run("deliver", _ -> workMinutes(2));
    });
    passMinutes(2);
    order().cancel();
    passMinutes(5);
    assertEquals("the cancellation came too late", detailIn(Phase.DONE));
    assertEquals(List.of("wallet", "refund card"), effects);
  }

  @Tag("WF-37")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void forkRefundsAFailedStepThatItKeepsByItsOldKey(boolean isParallel) {
    var isRepaired = new AtomicBoolean();
    start(flow -> {
      try {
        call(
            flow,
            isParallel,
            key -> {
              effects.add(key);
              throw new WorkflowFailedException("unclear");
            },
            StepOptions.undo((_, _) -> effects.add(flow.attempt().stepKey())));
      } catch (StepFailedException _) {
        // the wallet pays
      }
      flow.step(
          "pack",
          String.class,
          _ -> isRepaired.getAndSet(true) ? "packed" : fail(),
          Retry.upTo(1).thenWaitForHelp());
    });
    assertEquals("tea", order().withOverride().fork("2", "pack").result(WorkflowTestBase.PATIENCE));
    assertEquals(List.of(effects.getFirst(), effects.getFirst()), effects);
  }

  @Tag("WF-38")
  @Test
  void compensateCanBeAddedBehindAnOpenWorkflow() {
    start(flow -> {
      pay(flow, Card.STEP);
      flow.sleep("stay", Duration.ofMinutes(1));
    });
    code =
        flow -> {
          pay(flow, Card.STEP);
          flow.compensate();
          flow.sleep("stay", Duration.ofMinutes(1));
        };
    passMinutes(2);
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(List.of("wallet", "refund card"), effects);
  }

  @Tag("WF-38")
  @Test
  void compensateInsideAStepIsAMisuse() {
    start(flow -> flow.run("card", _ -> flow.compensate()));
    assertContains("cannot be nested", detailIn(Phase.STUCK));
  }

  private void capture(Workflow flow, boolean isParallel) {
    flow.run("authorize", _ -> {}, undo("void"));
    call(flow, isParallel, _ -> fail(), Retry.upTo(1).thenFail().withUndoneBy("authorize"));
  }

  @Tag("WF-38")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void operatorIsAskedIfOnlyTheUndoOfAnotherRoundHasRun(boolean isParallel) {
    start(flow -> {
      try {
        flow.run("authorize", _ -> fail(), undo("void the first"));
      } catch (StepFailedException _) {
        try {
          capture(flow, isParallel);
        } catch (StepFailedException _) {
          flow.pivot("paid in another way");
        }
      }
    });
    assertContains("the undo \"card\" waits for help", detailIn(Phase.STUCK));
    assertEquals(List.of("void the first"), effects);
  }

  @Tag("WF-38")
  @Test
  void failedStepIsNotNamedIfItsUndoHasRun() {
    start(flow -> capture(flow, false));
    assertFalse(detailIn(Phase.FAILED).contains("undoneBy"));
    assertEquals(List.of("void"), effects);
  }

  @Tag("WF-37")
  @ParameterizedTest
  @CsvSource({"60, 8, true", "1, 4, true", "6, 8, false"})
  void undoHasTheLongerOfTwoTimeouts(int timeout, int work, boolean finishes) {
    start(flow ->
        flow.run(
            "import",
            _ -> fail(),
            Retry.upTo(1)
                .withTimeout(Duration.ofMinutes(timeout))
                .thenFail()
                .withUndo((_, _) -> workMinutes(work))));
    passMinutes(9);
    assertEquals(finishes, order().status().phase().isEnded());
  }

  @Tag("WF-37")
  @Test
  void undoOfAChildHasNoStepKey() {
    start(flow ->
        flow.child(
                payments,
                "1",
                "",
                StepOptions.undo((_, _) -> effects.add(flow.attempt().stepKey())))
            .get());
    passMinutes(1);
    assertContains("stepKey() works only", detailIn(Phase.STUCK));
  }

  @Tag("WF-12")
  @Test
  void workflowWaitsThroughARollbackForTheCodeWithItsChange() {
    var isNew = new AtomicBoolean(true);
    start(flow -> {
      if (isNew.get() && flow.changed("check")) {
        flow.run("check", _ -> {});
      }
      flow.sleep("stay", Duration.ofMinutes(1));
    });
    isNew.set(false);
    passMinutes(2);
    assertContains("needs the code with that change", detailIn(Phase.STUCK));
    crash();
    isNew.set(true);
    passMinutes(1);
    assertEquals("", detailIn(Phase.DONE));
  }

  @Tag("WF-37")
  @ParameterizedTest
  @CsvSource({"720, 2, 3, false", "720, 2, 1, true", "1, 8, 7, true"})
  void undoHasTheTimeoutThatTheProgramSets(int ofStep, int ofUndo, int work, boolean finishes) {
    StepOptions<Object> options =
        Retry.upTo(1)
            .withTimeout(Duration.ofMinutes(ofStep))
            .thenFail()
            .withUndoTimeout(Duration.ofMinutes(ofUndo))
            .withKeyLife(Duration.ofDays(1))
            .withRetryAfter(_ -> Optional.empty())
            .withUndo((_, _) -> workMinutes(work));
    start(flow -> flow.run("import", _ -> fail(), options));
    passMinutes(work + 1);
    assertEquals(finishes, order().status().phase().isEnded());
    assertThrows(IllegalArgumentException.class, () -> options.withUndoTimeout(Duration.ZERO));
  }
}
