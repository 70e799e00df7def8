package dev.talma.internal.durable.io;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupCommitDelayTest {
  private static final long MILLI = 1_000_000;

  private boolean areCoresBusy = true;
  private final GroupCommitDelay commitDelay = new GroupCommitDelay(() -> areCoresBusy);
  private long now;

  /// {@return the size of the group that an idle store takes, while actors keep coming}
  private int nextGroup(long nanosBetweenActors) {
    for (int ready = 1; ; ready++) {
      commitDelay.onArrival(ready, now);
      long next = now + nanosBetweenActors;
      while (now < next) {
        long wait = commitDelay.timeToWait(ready, now);
        if (wait <= 0) {
          commitDelay.onGroup(ready);
          return ready;
        }
        now = Math.min(now + wait, next);
      }
    }
  }

  @Test
  @Tag("OV-13")
  void storeWaitsForAQuarterOfTheBurst() {
    commitDelay.onArrival(200, now);
    for (int i = 0; i < 50; i++) {
      assertEquals(50, nextGroup(MILLI / 10));
    }
  }

  @Test
  @Tag("OV-13")
  void fifteenActorsAreNoBurst() {
    commitDelay.onArrival(15, now);
    assertEquals(1, nextGroup(MILLI / 10));
    commitDelay.onArrival(16, now);
    assertEquals(4, nextGroup(MILLI / 10));
  }

  @Test
  @Tag("OV-13")
  void storeWaitsThreeMillisecondsForTheNextActor() {
    commitDelay.onArrival(200, now);
    assertEquals(1, nextGroup(10 * MILLI));
    assertEquals(3 * MILLI, now);
  }

  @Test
  @Tag("OV-13")
  void singleCallerOnABusyNodeWaitsOnlyFourTimesAfterABurst() {
    commitDelay.onArrival(200, now);
    for (int i = 0; i < 100; i++) {
      assertEquals(1, nextGroup(10 * MILLI));
    }
    assertEquals(4 * 3 * MILLI, now);
  }

  @Test
  @Tag("OV-13")
  void burstIsForgottenAfterFourSmallerGroupsInARow() {
    commitDelay.onArrival(200, now);
    for (int actors : new int[] {49, 8, 1, 50, 49, 8, 1}) {
      commitDelay.onGroup(actors);
      assertEquals(50, commitDelay.awaited());
    }
    commitDelay.onGroup(49);
    assertEquals(0, commitDelay.awaited());
  }

  @Test
  @Tag("OV-13")
  void storeDoesNotWaitWhileACoreIsIdle() {
    commitDelay.onArrival(200, now);
    assertTrue(commitDelay.timeToWait(1, now) > 0);
    areCoresBusy = false;
    assertEquals(0, commitDelay.timeToWait(1, now));
  }

  @ParameterizedTest
  @ValueSource(longs = {-1_200, -1, 0, 499, 500, 12_345})
  @Tag("OV-13")
  void burstIsForgottenAfterASecondAlsoIfSingleActorsKeepComing(long beginMillis) {
    for (int pause : new int[] {10, 1_000}) {
      now = beginMillis * MILLI;
      commitDelay.onArrival(200, now);
      commitDelay.onArrival(1, now + 499 * MILLI);
      assertEquals(50, commitDelay.awaited());
      for (int millis = Math.max(500, pause); millis <= 1_000; millis += pause) {
        commitDelay.onArrival(1, now + millis * MILLI);
      }
      assertEquals(0, commitDelay.awaited());
    }
  }
}
