package dev.talma.workflow.internal.decide;

import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.workflow.internal.model.Entry;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/// After each commit, something in the store continues an open workflow, and each step is stored
/// before the next begins. Kills come at any commit, also at that of an admission.
@Tag("gate")
class WorkflowMachineTest {
  private static final long FIRST = Long.getLong("talma.seed", 1) * 1_000_000;
  private static final int SEEDS = 5_000 * Integer.getInteger("talma.rounds", 1);

  /// A case is short, so that its timeout detects a hang, and not a busy machine.
  private static final int SEEDS_PER_CASE = 500;

  private static void check(long first, int seeds, Predicate<MachineAction> isLost) {
    for (long seed = first; seed < first + seeds; seed++) {
      try {
        new ModelWorld(seed, isLost).run();
      } catch (AssertionError | RuntimeException failure) {
        throw new AssertionError("The model fails with the seed " + seed, failure);
      }
    }
  }

  static LongStream firstSeeds() {
    return LongStream.iterate(FIRST, seed -> seed < FIRST + SEEDS, seed -> seed + SEEDS_PER_CASE);
  }

  @ParameterizedTest
  @MethodSource("firstSeeds")
  void workflowEndsThroughKillsMovesAndQueues(long first) {
    check(first, SEEDS_PER_CASE, _ -> false);
  }

  static Stream<Named<Predicate<MachineAction>>> faults() {
    return Stream.of(
        Named.of("a running workflow has no mark", new MachineAction.MarkWork(true)::equals),
        Named.of(
            "a paused step has no reminder",
            it ->
                it instanceof MachineAction.Remind set && set.reminder() == ReminderKind.PARALLEL),
        Named.of(
            "a step's result is not stored",
            it -> it instanceof MachineAction.Append(Entry entry) && entry.next().isPresent()));
  }

  @ParameterizedTest
  @MethodSource("faults")
  @Tag("long")
  void modelFindsPlantedFault(Predicate<MachineAction> isLost) {
    Throwable found =
        assertThrows(AssertionError.class, () -> check(FIRST, SEEDS, isLost)).getCause();
    assertInstanceOf(AssertionError.class, found);
  }
}
