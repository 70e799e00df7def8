package dev.talma.workflows.steps;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Backoff;
import dev.talma.durable.RetryLanes;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.PaymentTestBase;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class KeepTryingTest extends PaymentTestBase {
  private static final StepOptions<Object> ONCE = StepOptions.retry(Retry.upTo(1));
  private volatile boolean isDown = true;

  KeepTryingTest() {
    type = type.withKeepTrying(Duration.ofMinutes(10));
  }

  private void charge(boolean isParallel, StepOptions<Object> options) {
    start(flow -> call(flow, isParallel, key -> isDown ? loseAnswer(key) : key, options));
  }

  @Tag("WF-35")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stepContinuesAfterAnOutage(boolean isParallel) {
    charge(isParallel, ONCE);
    passMinutes(5);
    assertContains("keeps failing", detailIn(Phase.STUCK));
    assertTrue(effects.size() >= 4 && effects.size() <= 11, effects::toString);
    assertEquals(1, Set.copyOf(effects).size());
    isDown = false;
    passMinutes(2);
    assertEquals("", detailIn(Phase.DONE));
  }

  @Tag("WF-35")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void timeEndsInSpiteOfACrashAndARetry(boolean isParallel) {
    charge(isParallel, ONCE);
    passMinutes(9);
    crash();
    assertContains("keeps failing", detailIn(Phase.STUCK));
    passMinutes(3);
    assertContains("waits for help", detailIn(Phase.STUCK));
    effects.clear();
    order().retry();
    passMinutes(5);
    assertEquals(1, effects.size());
  }

  @Tag("WF-23")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stepAfterThePivotKeepsTryingBeyondTheTime(boolean isParallel) {
    start(flow -> {
      flow.pivot("shipped");
      call(flow, isParallel, key -> isDown ? loseAnswer(key) : key, ONCE);
    });
    passMinutes(15);
    assertContains("keeps failing", detailIn(Phase.STUCK));
    isDown = false;
    passMinutes(2);
    assertEquals("", detailIn(Phase.DONE));
  }

  @Tag("WF-35")
  @Test
  void timeBeginsAfterTheRegularAttempts() {
    charge(
        false, StepOptions.retry(Retry.upTo(2).withDelays(Backoff.fixed(Duration.ofMinutes(20)))));
    passMinutes(29);
    assertContains("keeps failing", detailIn(Phase.STUCK));
  }

  @Tag("WF-35")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void stepKeepsItsOwnRule(boolean fails) {
    charge(false, fails ? Retry.upTo(1).thenFail() : Retry.upTo(1).thenWaitForHelp());
    passMinutes(5);
    assertFalse(detailIn(fails ? Phase.FAILED : Phase.STUCK).contains("withKeepTrying"));
    assertEquals(1, effects.size());
  }

  @Tag("WF-35")
  @Test
  void serviceStillSetsThePauseAndTheLifeOfTheKey() {
    charge(
        false,
        ONCE.withRetryAfter(_ -> Optional.of(Duration.ofMinutes(3)))
            .withKeyLife(Duration.ofMinutes(5)));
    passMinutes(9);
    assertContains("could have a second effect", detailIn(Phase.STUCK));
    assertEquals(2, effects.size());
  }

  @Tag("WF-35")
  @Test
  void eachTryNeedsAPermit() {
    Limit bank = Limit.of("bank").withMaxRunning(1);
    otherTypes.add(bank.actors());
    charge(false, ONCE.withLimit(bank));
    bank.withMaxRunning(0).applyTo(system());
    passMinutes(2);
    assertContains("a permit", detailIn(Phase.WAITING));
    assertEquals(1, effects.size());
  }

  @Tag("WF-35")
  @Test
  void stepWithoutAnOutcomeIsNotRepeated() {
    start(flow ->
        flow.run(
            "mail",
            key -> {
              effects.add(key);
              throw new AssertionError("a bug");
            },
            ONCE));
    passMinutes(5);
    assertEquals(1, effects.size());
  }

  @Tag("WF-35")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void statusNamesTheMissingOption(boolean isParallel) {
    type = resilient.withKeepTrying(Duration.ZERO);
    charge(isParallel, ONCE);
    passMinutes(5);
    assertContains("withKeepTrying", detailIn(Phase.STUCK));
    assertEquals(1, effects.size());
  }

  @Tag("WF-35")
  @Test
  void triesAreSpreadOverAMinute() {
    code = flow -> call(flow, false, this::loseAnswer, ONCE);
    var orders =
        IntStream.range(0, 60).mapToObj(i -> type.on(system(), "" + i).start("tea")).toList();
    system().settle();
    var pauses =
        orders.stream()
            .mapToLong(
                it -> Duration.between(time.now(), it.status().until().orElseThrow()).toSeconds())
            .summaryStatistics();
    assertTrue(
        pauses.getMin() >= 30
            && pauses.getMin() < 50
            && pauses.getMax() >= 70
            && pauses.getMax() < 90,
        pauses::toString);
  }

  @Tag("WF-35")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void typeHasLanesOnlyIfItAsksForThem(boolean asks) {
    type =
        (asks ? resilient.withRetryLanes(RetryLanes.standard()) : resilient)
            .withKeepTrying(Duration.ofHours(1));
    Gate bank = system().gate("bank");
    code =
        flow ->
            flow.run(
                "card",
                Retry.upTo(2),
                key -> {
                  if (flow.attempt().number() == 1) {
                    loseAnswer(key);
                  }
                  bank.pass();
                });
    IntStream.range(0, 10).forEach(i -> type.on(system(), "" + i).start("tea"));
    system().advanceThrough(Duration.ofSeconds(2));
    assertEquals(asks ? 4 : 10, bank.waiting());
  }

  @Tag("WF-35")
  @ParameterizedTest
  @CsvSource({"true, false, 4", "false, false, 4", "true, true, 10"})
  void stepThatCanRunOutOfAttemptsHasTheDefaultLanes(boolean fails, boolean isOff, int running) {
    type = isOff ? type.withRetryLanes(RetryLanes.off()) : type;
    Gate bank = system().gate("bank");
    StepOptions<Object> options =
        fails ? Retry.upTo(2).thenFail() : Retry.upTo(2).thenWaitForHelp();
    code =
        flow ->
            flow.run(
                "card",
                key -> {
                  if (flow.attempt().number() == 1) {
                    loseAnswer(key);
                  }
                  bank.pass();
                },
                options);
    IntStream.range(0, 10).forEach(i -> type.on(system(), "" + i).start("tea"));
    system().advanceThrough(Duration.ofSeconds(2));
    assertEquals(running, bank.waiting());
  }

  @Tag("WF-35")
  @Test
  void timeMustNotBeNegative() {
    assertThrows(IllegalArgumentException.class, () -> type.withKeepTrying(Duration.ofSeconds(-1)));
  }

  @Tag("WF-35")
  @Test
  void typeKeepsTryingForTwelveHours() {
    type =
        WorkflowType.resilient(
            "order",
            String.class,
            String.class,
            (_, flow) -> {
              return flow.step("card", String.class, _ -> loseAnswer("charge"));
            });
    order().start("tea");
    passMinutes(1);
    time.advance(Duration.ofHours(12).minusMinutes(4));
    assertContains("keeps failing", detailIn(Phase.STUCK));
    passMinutes(6);
    assertContains("waits for help", detailIn(Phase.STUCK));
  }
}
