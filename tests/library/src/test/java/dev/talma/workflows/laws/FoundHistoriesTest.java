package dev.talma.workflows.laws;

import static dev.talma.workflows.laws.History.Option.*;
import static dev.talma.workflows.laws.History.Option.MAX_RUNNING;
import static dev.talma.workflows.laws.History.Verb.*;
import static dev.talma.workflows.laws.History.order;
import static dev.talma.workflows.laws.Op.*;
import static dev.talma.workflows.laws.Op.Plain.*;
import static dev.talma.workflows.laws.Op.Plain.SEND;
import static dev.talma.workflows.laws.Op.catchFailure;
import static dev.talma.workflows.laws.Trait.*;
import static dev.talma.workflows.laws.Trait.LOSES_ANSWER;
import static dev.talma.workflows.laws.Trait.REFUSED;
import static dev.talma.workflows.laws.Trait.SLOW;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Short histories that have broken a law. A failure of [LawsTest]
/// prints such a test.
@Tag("WF-31")
@Tag("gate")
class FoundHistoriesTest {
  private static void holds(History history) {
    new Laws(Database::memory)
        .breach(history)
        .ifPresent(breach -> {
          throw new AssertionError(history.toString(), breach);
        });
  }

  @Test
  void forkedOrderThatIsCancelledInTheQueueIsRefunded() {
    holds(
        order(step("charge", UNDO), RECEIVE)
            .with(ORDER_LIMIT)
            .after(1, PAUSE)
            .after(0, FORK, "", "charge")
            .after(1, CANCEL));
  }

  @Test
  void pivotOfChildHoldsForCancelledAndFailingParent() {
    Op shipping = child("c", pivot("p"), step("ship"), sleep(20));
    holds(order(step("charge", UNDO), shipping, join(Way.ALL, "c")).after(2, CANCEL));
    holds(order(step("charge", UNDO), shipping, sleep(5), FAIL));
  }

  @Test
  void childThatPassesItsPivotAfterTheCancellationHoldsTheUndos() {
    holds(
        order(
                step("charge", UNDO),
                child("c", step("pack", SLOW), pivot("p"), step("ship")),
                join(Way.ALL, "c"))
            .after(2, CANCEL));
  }

  @Test
  void stepThatFailsAfterAPivotWaitsForAnOperator() {
    holds(order(step("charge", UNDO), pivot("p"), step("ship", REFUSED)).after(4, RETRY));
  }

  @Test
  void failedStepThatReliesOnAnotherUndoWaitsForAnOperator() {
    Step capture = step("capture", DECLARED, LOSES_ANSWER).restingOn("authorize");
    holds(order(step("authorize", UNDO), catchFailure(capture), step("wallet")).after(15, RETRY));
  }

  @Test
  void messageOutsideOfAStepIsNotSentByTheReplayOfARollback() {
    holds(order(step("charge", UNDO, UNDO_IS_DOWN), SEND).after(2, CANCEL).after(15, RETRY));
  }

  @Test
  void replaysRepeatNoCallOutsideOfAStep() {
    Op deploy = replaced(List.of(once("fee")), List.of(SEND, ERASE, once("tax"), once("fee")));
    holds(order(step("charge"), deploy, sleep(20), sleep(20)).after(4, DEPLOY));
  }

  @Test
  void loopThatADeployInterruptsKeepsItsOrder() {
    Op loop = loop(step("c", UNDO), step("b", UNDO, DOWN), step("a", UNDO));
    holds(order(loop, sleep(20), FAIL).with(HELP).after(8, DEPLOY));
  }

  @Test
  void deadlineUndoesNothingAfterTheReturn() {
    holds(
        order(step("charge", UNDO), step("quote", ASYNC, DOWN), join(Way.ANY_OR_TIMER, "quote"))
            .with(DEADLINE, HELP)
            .after(45, DELIVER));
    holds(
        order(step("charge", UNDO), step("mail", ASYNC, DOWN))
            .with(DEADLINE, HELP)
            .after(45, DELIVER));
  }

  @Test
  void functionThatSwallowsItsDeadlineAndReturnsIsUndone() {
    holds(order(step("charge", UNDO), catchAll(sleep(Execution.LONG_SLEEP))).with(DEADLINE));
    holds(
        order(step("s1", SLOW), catchAll(step("s2", UNDO, SLOW), step("s3")))
            .with(DEADLINE, MAX_RUNNING, CROWD)
            .faults(5L));
  }

  @Test
  void deadlineFollowsSwallowedCancellation() {
    holds(order(catchAll(sleep(20)), sleep(Execution.LONG_SLEEP)).with(DEADLINE).after(2, CANCEL));
  }

  @Test
  void stepInsideParallelStepIsNoFailure() {
    holds(
        order(step("charge", UNDO), step("item", ASYNC, NESTS), join(Way.ALL, "item"))
            .after(8, DELIVER));
  }

  @Test
  void limitHoldsForUndosAndForBoundsAtSteps() {
    holds(order(step("charge", UNDO, LIMITED), RECEIVE).with(CROWD, DEADLINE).after(45, DELIVER));
    holds(order(step("call", NARROWED)).with(CROWD).after(2, DELIVER));
  }

  @Test
  void hungStepIsReported() {
    holds(order(step("call", HANGS)));
  }

  @Test
  void parentsThatHoldAllPermitsAreReported() {
    holds(
        order(child("c", step("list")), join(Way.ALL, "c")).with(ORDER_LIMIT, SHARED_LIMIT, CROWD));
  }

  @Test
  void storedPivotHoldsAfterTheDeployHasRemovedOrMovedIt() {
    Step charge = step("charge", UNDO);
    Step ship = step("ship");
    for (List<Op> after : List.of(List.<Op>of(charge, ship), List.of(pivot("p"), charge, ship))) {
      holds(
          order(replaced(List.of(charge, pivot("p"), ship), after), sleep(5), FAIL)
              .after(2, DEPLOY)
              .after(8, DELIVER));
    }
  }

  @Test
  void stepThatWaitsForHelpGoesOnWhenTheDeployGivesItMoreAttempts() {
    Step ship = step("ship", DOWN, WAITS_FOR_HELP);
    holds(
        order(catchAll(sleep(20)), replaced(List.of(ship), List.of(ship.toggling(PATIENT))))
            .with(DEADLINE)
            .after(30, DEPLOY));
  }

  @Test
  void shrinkerLeavesOnlyWhatTheFailureNeedsAndPrintsItAsJava() {
    History found =
        order(step("a", UNDO, SLOW), catchAll(step("b", DOWN, ASYNC), sleep(5)), child("c", FAIL))
            .with(CROWD, HELP)
            .after(1, RETRY)
            .after(2, CANCEL)
            .faults(7);
    History shortest =
        Shrinker.shrink(found, it -> it.toString().matches("(?s).*DOWN.*HELP.*CANCEL.*"));
    assertEquals(
        "order(\n    step(\"b\", DOWN))\n  .with(HELP)\n  .after(2, CANCEL)", shortest.toString());
  }
}
