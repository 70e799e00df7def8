package dev.talma.workflow.internal.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.workflow.internal.model.Frontier.Finishing;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// How long a workflow waits for a step on its former node.
@Tag("WF-19")
class StepDrainDeciderTest {
  private static Instant at(int second) {
    return Instant.EPOCH.plusSeconds(second);
  }

  private static Finishing until(int second, boolean isExtended) {
    return new Finishing("step", at(second), isExtended);
  }

  @Test
  void heartbeatRenewsTheWaitOnlyEveryFewSeconds() {
    assertEquals(until(10, false), StepDrainDecider.renewed(until(3_600, false), at(0)));
    assertEquals(until(10, false), StepDrainDecider.renewed(until(10, false), at(2)));
    assertEquals(until(13, false), StepDrainDecider.renewed(until(10, false), at(3)));
    assertEquals(until(21, false), StepDrainDecider.renewed(until(20, true), at(11)));
  }

  @Test
  void secondWaitIsTheLastAndIsLongerAfterAnOutage() {
    assertEquals(Optional.of(until(20, true)), StepDrainDecider.extended(until(10, false), at(10)));
    assertEquals(
        Optional.of(until(100, true)), StepDrainDecider.extended(until(10, false), at(60)));
    assertEquals(Optional.empty(), StepDrainDecider.extended(until(20, true), at(20)));
  }
}
