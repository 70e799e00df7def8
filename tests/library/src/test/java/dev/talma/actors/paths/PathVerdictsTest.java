package dev.talma.actors.paths;

import static dev.talma.actors.paths.ActorPlace.MOVED_DURABLE;
import static dev.talma.actors.paths.ActorStyle.SERVER;
import static dev.talma.actors.paths.ExecutionPath.Caller.THREAD;
import static dev.talma.actors.paths.IntendedDifference.ROLLBACK;
import static dev.talma.actors.paths.KnownFault.LOST_AFTER_A_REPORT;
import static dev.talma.actors.paths.ValueKind.IMMUTABLE;
import static dev.talma.actors.paths.Word.ask;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/// Checks that [PathsTest] fails when it should.
@ExtendWith(PathConverters.class)
class PathVerdictsTest {
  private static final ExecutionPath PATH =
      new ExecutionPath(SERVER, MOVED_DURABLE, IMMUTABLE, THREAD);

  private static PathVerdicts run(PathCase pathCase) {
    return new PathVerdicts(List.of(new PathCell(pathCase, PATH, Set.of())));
  }

  private static void expectFailure(String expected, PathCase pathCase) {
    PathVerdicts verdicts = run(pathCase);
    assertFalse(verdicts.areRight());
    assertTrue(verdicts.report().contains(expected), verdicts.report());
  }

  private static PathCase addition() {
    return new PathCase("an addition").client(client -> client.ask("a").read());
  }

  @Test
  void wrongResultNamesItsCaseItsPathAndItsCommand() {
    assertEquals(
        List.of(
            "\"an addition\" sees \"ok [a]\" instead of \"ok []\"",
            "  on [SERVER/MOVED_DURABLE/IMMUTABLE/THREAD]",
            "  repeat it with: ./talma test PathsTest -Dtalma.paths=an-addition:SERVER/MOVED_DURABLE/IMMUTABLE/THREAD"),
        run(addition().sees("ok []")).report().lines().toList());
  }

  @Test
  void pathOfAnIntendedDifferenceHasToDiffer() {
    expectFailure("instead of \"ok []\"", addition().sees("ok [a]").but(ROLLBACK, "ok []"));
  }

  @Test
  void knownFaultThatIsFixedFails() {
    expectFailure(
        "remove that known fault", addition().sees("ok [a]").but(LOST_AFTER_A_REPORT, "ok []"));
  }

  @Test
  void knownFaultHidesNoOtherResult() {
    expectFailure("sees \"ok [a]\"", addition().sees("ok [b]").but(LOST_AFTER_A_REPORT, "ok []"));
  }

  /// @param before runs before the step is refused on the durable path
  private static PathCase refusal(PathCase.Code before) {
    return addition()
        .on(
            "a",
            actor -> {
              before.run(actor);
              if (actor.cell.path.isDurable()) {
                throw new IllegalStateException("refused");
              }
              actor.add("a");
            })
        .sees("ok [a]");
  }

  @Test
  void refusalCountsOnlyWhereTheCaseAllowsIt() {
    assertTrue(run(refusal(_ -> {}).orRefused(ExecutionPath::isDurable)).areRight());
    expectFailure("TargetStopped(IllegalState)", refusal(_ -> {}));
  }

  @Test
  void refusalAfterAnEffectFails() {
    expectFailure(
        "peer:hi",
        refusal(actor -> actor.peer().ask(ask("hi"))).orRefused(ExecutionPath::isDurable));
  }
}
