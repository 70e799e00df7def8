package dev.talma.workflows.undos;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import dev.talma.support.LoggedErrors;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.PaymentTestBase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("WF-42")
class NothingToUndoTest extends PaymentTestBase {
  private final Instant begin = time.now();
  private final List<Long> secondsOfLooks = new CopyOnWriteArrayList<>();
  private volatile boolean isBooked;

  private void refund() {
    secondsOfLooks.add(Duration.between(begin, time.now()).toSeconds());
    if (!isBooked) {
      throw new NothingToUndoException("no such payment", Duration.ofSeconds(10));
    }
    effects.add("refund");
  }

  private void passSeconds(int seconds) {
    system().advanceThrough(Duration.ofSeconds(seconds));
  }

  private void workSeconds(int seconds) throws InterruptedException {
    var gate = system().gate("work");
    var _ = time.schedule(Duration.ofSeconds(seconds), gate::open);
    gate.pass();
  }

  /// Fails after two seconds.
  private void charge(Workflow flow, boolean isParallel, Workflow.Action undo) {
    call(
        flow,
        isParallel,
        _ -> {
          workSeconds(2);
          throw new WorkflowFailedException("no answer");
        },
        StepOptions.undo((key, _) -> undo.run(key)));
  }

  @ParameterizedTest
  @CsvSource({"false, false", "false, true", "true, false", "true, true"})
  void undoLooksAgainAfterTheGracePeriodAndLaterUndosWait(boolean isParallel, boolean booksLate) {
    List<String> attempts = new CopyOnWriteArrayList<>();
    try (var log = new LoggedErrors(Level.WARN)) {
      start(flow -> {
        flow.undo("stock", _ -> effects.add("release"));
        charge(
            flow,
            isParallel,
            key -> {
              attempts.add(key + flow.attempt().number());
              refund();
            });
      });
      passSeconds(11);
      assertContains("no such payment", detailIn(Phase.WAITING));
      assertEquals(List.of(), effects);
      isBooked = booksLate;
      passSeconds(2);
      assertEquals(
          "The %sstep \"card\" has failed: no answer".formatted(isParallel ? "parallel " : ""),
          detailIn(Phase.FAILED));
      assertEquals(booksLate ? List.of("refund", "release") : List.of("release"), effects);
      assertEquals(List.of(2L, 12L), secondsOfLooks);
      assertEquals(attempts.getFirst(), attempts.getLast());
      assertEquals(List.of(), log.messages());
    }
  }

  @Test
  void neitherACrashNorAnOperatorMovesTheEndOfTheWait() {
    start(flow -> charge(flow, false, _ -> refund()));
    passSeconds(5);
    crash();
    for (int i = 0; i < 6; i++) {
      order().retry();
      assertContains("no such payment", detailIn(Phase.WAITING));
    }
    assertEquals(Optional.of(begin.plus(Duration.ofSeconds(12))), order().status().until());
    passSeconds(20);
    assertContains("no answer", detailIn(Phase.FAILED));
  }

  @ParameterizedTest
  @CsvSource({"false, 9", "false, 10", "true, 9", "true, 10"})
  void compensateWaitsOnlyForTheRestOfTheTime(boolean isParallel, int pause) {
    start(flow -> {
      try {
        charge(flow, isParallel, _ -> refund());
      } catch (StepFailedException _) {
        flow.sleep("wallet", Duration.ofSeconds(pause));
        flow.compensate();
      }
    });
    passSeconds(13);
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(pause == 9 ? List.of(11L, 12L) : List.of(12L), secondsOfLooks);
  }

  @Test
  void attemptThatBeganTooEarlyIsRepeatedAlsoIfItEndsLate() {
    start(flow ->
        charge(
            flow,
            false,
            _ -> {
              effects.add("look");
              workSeconds(2);
              throw new NothingToUndoException("no such payment", Duration.ofSeconds(1));
            }));
    passSeconds(7);
    assertContains("no answer", detailIn(Phase.FAILED));
    assertEquals(List.of("look", "look"), effects);
  }

  @Test
  void stuckUndoOnlyWaitsOnceItsServiceAnswersAndTenMinutesAreTheDefault() {
    start(flow ->
        charge(
            flow,
            false,
            _ -> {
              boolean isDown = time.now().isBefore(begin.plusSeconds(40));
              throw isDown
                  ? new IOException("down")
                  : new NothingToUndoException("no such payment");
            }));
    passSeconds(30);
    assertContains("down", detailIn(Phase.STUCK));
    passSeconds(70);
    assertContains("no such payment", detailIn(Phase.WAITING));
    assertEquals(Optional.of(begin.plusSeconds(602)), order().status().until());
    passMinutes(9);
    assertContains("no answer", detailIn(Phase.FAILED));
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void timeOfACancelledStepCountsFromTheEndOfItsAttempt(boolean isParallel) {
    start(flow ->
        call(
            flow,
            isParallel,
            _ -> {
              workSeconds(3);
              return loseAnswer("charge");
            },
            StepOptions.undo((_, _) -> refund())));
    order().cancel();
    passSeconds(14);
    assertContains("card", detailIn(Phase.CANCELLED));
    assertEquals(List.of(3L, 13L), secondsOfLooks);
  }

  @ParameterizedTest
  @ValueSource(strings = {"step", "parallel step", "free undo"})
  void exceptionIsAnOrdinaryFailureAfterASuccessAndInAFreeUndo(String kind) {
    start(flow -> {
      if (kind.equals("free undo")) {
        flow.undo("card", _ -> refund());
      } else {
        call(flow, kind.equals("parallel step"), _ -> "paid", StepOptions.undo((_, _) -> refund()));
      }
      flow.sleep("stock", Duration.ofSeconds(11));
      throw new WorkflowFailedException("sold out");
    });
    passSeconds(35);
    assertContains("no such payment", detailIn(Phase.STUCK));
  }

  @Test
  void negativeGracePeriodIsRejected() {
    assertThrows(
        IllegalArgumentException.class,
        () -> new NothingToUndoException("none", Duration.ofSeconds(-1)));
  }
}
