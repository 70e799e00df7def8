package dev.talma.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.talma.internal.dispatch.LoopSpinWait.Result;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LoopSpinWaitTest {
  private static final long NEVER = Long.MAX_VALUE;

  private short score = LoopSpinWait.FIRST_SCORE;
  private int cores = 2;
  private long waitingThreads;

  /// {@return how many of the waits have begun with a spin}
  private int spinsIn(int waits, long nanosUntilMessage) {
    int spins = 0;
    for (int i = 0; i < waits; i++) {
      long limit = LoopSpinWait.limitNanos(score, cores, () -> waitingThreads);
      Result result = nanosUntilMessage <= limit ? Result.SUCCESS : Result.FAILURE;
      score = LoopSpinWait.scoreAfter(score, limit == 0 ? Result.NO_SPIN : result);
      spins += limit == 0 ? 0 : 1;
    }
    return spins;
  }

  @Test
  @Tag("OV-12")
  void loopWithAQuickPartnerSpinsAfterItsFirst64Waits() {
    assertEquals(0, spinsIn(64, 3_000));
    assertEquals(1_000, spinsIn(1_000, 3_000));
  }

  @Test
  @Tag("OV-12")
  void loopWhoseSpinsFailSpinsOnceIn1025Waits() {
    assertEquals(100, spinsIn(100 * 1_025, NEVER));
  }

  @Test
  void trialDoesNotKeepALoopSpinningForASlowPartner() {
    assertEquals(100 * 5, spinsIn(100 * 1_029, 10_000));
  }

  @Test
  void loopStopsSpinningAfter16Failures() {
    assertEquals(1_000, spinsIn(1_064, 100));
    assertEquals(16, spinsIn(1_000, NEVER));
  }

  @Test
  @Tag("OV-12")
  void noLoopSpinsOnOneCore() {
    cores = 1;
    assertEquals(0, spinsIn(10_000, 100));
  }

  @Test
  @Tag("OV-12")
  void loopLeavesItsCarrierToWaitingThreads() {
    assertEquals(100, spinsIn(164, 100));
    waitingThreads = 1;
    assertEquals(0, spinsIn(1, 100));
    assertEquals(50, spinsIn(100, 100), "each trial is followed by a wait");
    waitingThreads = 2;
    assertEquals(0, spinsIn(10_000, 100));
  }

  @Test
  void spinEndsAlthoughItsConditionStaysFalse() {
    assertNotEquals(Result.SUCCESS, LoopSpinWait.spin((short) 0, () -> false));
  }
}
