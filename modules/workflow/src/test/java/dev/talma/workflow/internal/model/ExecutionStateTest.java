package dev.talma.workflow.internal.model;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class ExecutionStateTest {
  private static final Instant LATER = Instant.EPOCH.plusSeconds(60);
  private static final Progress OPEN = Progress.of("id", Map.of(), new ExecutionState.Running());
  private static final Pending FAILED =
      Pending.of(new Call(Call.Kind.STEP, "charge"), "key", Instant.EPOCH, Optional.empty())
          .failed(Failure.of("declined"), 1, Optional.of(LATER));
  private static final Progress AT_STEP = OPEN.withPending(Optional.of(FAILED));

  /// Each execution state, its stored status, and the rest of the stored state.
  static Stream<Arguments> executionStates() {
    var finishing = Optional.of(new Frontier.Finishing("id", LATER, false));
    return Stream.of(
        Arguments.of(new ExecutionState.NotStarted(), "NOT_STARTED", OPEN),
        Arguments.of(new ExecutionState.Running(), "RUNNING", AT_STEP),
        Arguments.of(new ExecutionState.Queued(), "RUNNING: queued by withMaxRunning", AT_STEP),
        Arguments.of(
            new ExecutionState.BackingOff(4, LATER),
            "WAITING: the next run, after 4 runs without progress",
            AT_STEP),
        Arguments.of(
            new ExecutionState.AwaitingPermit("bank", "the step \"a\" for b\""),
            "WAITING: a permit of the limit \"bank\" for the step \"a\" for b\"",
            AT_STEP),
        Arguments.of(
            ExecutionState.of(FAILED, false),
            "WAITING: the next attempt of the step \"charge\", after declined",
            AT_STEP),
        Arguments.of(
            ExecutionState.of(FAILED, true),
            "STUCK: the step \"charge\" keeps failing: declined",
            AT_STEP),
        Arguments.of(
            new ExecutionState.AwaitingChild("trip:1", Optional.empty()),
            "WAITING: the cancellation of \"trip:1\"",
            OPEN.with(Extras.NONE.withChild(Optional.of("trip:1")))),
        Arguments.of(
            new ExecutionState.Finishing("step \"charge\""),
            "RUNNING: the step \"charge\"",
            OPEN.with(Frontier.implied(1, false).withFinishing(finishing))),
        Arguments.of(
            new ExecutionState.Ended(End.CANCELLED_IN_QUEUE.status()),
            "CANCELLED: Cancelled while it was queued",
            OPEN));
  }

  @ParameterizedTest
  @MethodSource("executionStates")
  void executionStateKeepsItsReleasedTextAndIsReadBack(
      ExecutionState executionState, String text, Progress rest) {
    assertEquals(text, executionState.status().toString());
    assertEquals(executionState, ExecutionStateParser.of(rest.with(executionState.status())));
  }

  @ParameterizedTest
  @MethodSource("executionStates")
  void statusOfParallelStepsDoesNotHideExecutionStateOfFunction(
      ExecutionState executionState, String text, Progress rest) {
    Progress stored =
        rest.with(ExecutionState.of(FAILED, true).status())
            .with(rest.parts().withOwn(Optional.of(executionState.status())));
    assertEquals(executionState, ExecutionStateParser.of(stored), text);
  }
}
