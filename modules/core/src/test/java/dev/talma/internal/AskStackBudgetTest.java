package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.internal.support.RuntimeTimers;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class AskStackBudgetTest {
  private final AskStackBudget budget = new AskStackBudget(RuntimeTimers.SHARED);
  private final long begin = RuntimeTimers.SHARED.nanoTime();

  private long recorded(int asks, long nanosBetween) {
    return LongStream.range(0, asks).filter(n -> budget.allows(begin + n * nanosBetween)).count();
  }

  @Test
  void tenThousandAsksASecondAllRecordTheirStacks() {
    assertEquals(50_000, recorded(50_000, 100_000));
  }

  @Test
  void aMillionAsksInOneSecondRecordOneBurstAndTheStacksOfThatSecond() {
    assertEquals(11_000, recorded(1_000_000, 1_000));
  }

  @Test
  void allAsksRecordTheirStacksAfterAFailureWithoutOne() {
    budget.onFailureWithoutStack();
    assertEquals(1_000_000, recorded(1_000_000, 1_000));
  }
}
