package dev.talma.internal.dispatch;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CarrierFairShareTest {
  private static final long MILLI = 1_000_000;

  private final CarrierFairShare.Totals totals = new CarrierFairShare.Totals(1);
  private long now = -7 * MILLI; // `System.nanoTime()` may be negative
  private final CarrierFairShare share = new CarrierFairShare(totals, now);

  /// Lets time pass while the monitor looks once a millisecond.
  private void pass(int millis) {
    for (int i = 0; i < millis; i++) {
      now += MILLI;
      totals.watch(MILLI);
    }
  }

  /// {@return the milliseconds for which a busy thread keeps its carrier}
  private int turnOf(CarrierFairShare busy) {
    int millis = 0;
    for (; busy.keepsCarrier(now); pass(1)) {
      millis++;
    }
    return millis;
  }

  /// {@return the turns of the busy thread after each of four waits}
  private List<Integer> turnsAfterWaits(int millis, int otherThreads) {
    return Stream.generate(() -> turnAfterWait(millis, otherThreads)).limit(4).toList();
  }

  private int turnAfterWait(int millis, int otherThreads) {
    CarrierFairShare.Wait wait = share.beginWait(now, otherThreads);
    pass(millis);
    share.endWait(wait, now);
    return turnOf(share);
  }

  @Test
  @Tag("OV-10")
  void fromItsSecondLongWaitAThreadKeepsItsCarrierForAsLongAsItHasWaited() {
    assertEquals(List.of(0, 50, 50, 50), turnsAfterWaits(50, 1));
  }

  @Test
  @Tag("OV-10")
  void threadKeepsItsCarrierFor250MillisecondsAtMost() {
    assertEquals(List.of(0, 250, 250, 250), turnsAfterWaits(10_000, 1));
  }

  @Test
  @Tag("OV-10")
  void waitsBehindShortTurnsEarnNothing() {
    assertEquals(List.of(0, 0, 0, 0), turnsAfterWaits(2, 1));
    assertEquals(List.of(0, 0, 0, 0), turnsAfterWaits(200, 100));
  }

  @Test
  @Tag("OV-10")
  void threadKeepsItsCarrierForTheAverageTurnOfTheOthers() {
    for (int i = 0; i < 4; i++) {
      int _ = turnAfterWait(200, 10);
    }
    assertEquals(List.of(20, 20, 20, 20), turnsAfterWaits(200, 10));
  }

  @ParameterizedTest
  @CsvSource({"1, 20", "10, 20", "50, 4", "100, 0"})
  @Tag("OV-10")
  void queueThatIsLongerThanTheAverageCountsWithItsOwnLength(int ownQueue, int turn) {
    for (int i = 0; i < 4; i++) {
      CarrierFairShare.Wait wait = share.beginWait(now, 10);
      pass(200);
      share.endWait(wait.behindAtLeast(ownQueue), now);
    }
    assertEquals(turn, turnOf(share));
  }

  @Test
  @Tag("OV-10")
  void pausesOfTheWholeJvmEarnNothing() {
    for (int i = 0; i < 10; i++) {
      CarrierFairShare.Wait wait = share.beginWait(now, 1);
      now += 70 * MILLI;
      totals.watch(70 * MILLI);
      share.endWait(wait, now);
      assertEquals(0, turnOf(share));
    }
  }

  @Test
  void rareComputationsEarnNothing() {
    for (int i = 0; i < 10; i++) {
      assertEquals(0, turnAfterWait(50, 1));
      pass(50);
    }
  }

  @Test
  void waitThatAnotherWorkerHasCountedEarnsNothing() {
    CarrierFairShare.Wait second = share.beginWait(now, 1);
    assertEquals(0, turnAfterWait(50, 1));
    share.endWait(second, now);
    assertEquals(0, turnOf(share));
  }

  @ParameterizedTest
  @CsvSource({"2, 60, 60", "10, 200, 200", "25, 1000, 1000"})
  @Tag("OV-10")
  void busyThreadsTogetherKeepACarrierNoLongerThanTheyHaveWaited(
      int threads, int millis, int limit) {
    List<CarrierFairShare> busy =
        Stream.generate(() -> new CarrierFairShare(totals, now)).limit(threads).toList();
    var waits =
        busy.stream().map(it -> it.beginWait(now, threads)).toArray(CarrierFairShare.Wait[]::new);
    int[] kept = new int[13];
    for (int round = 0; round < kept.length; round++) {
      pass(round < 10 ? millis : 0); // the computations
      for (int i = 0; i < threads; i++) {
        busy.get(i).endWait(waits[i], now);
        kept[round] += turnOf(busy.get(i));
        waits[i] = busy.get(i).beginWait(now, threads);
      }
      assertTrue(kept[round] <= limit, "round " + round + ": " + kept[round]);
    }
    assertEquals(limit, kept[9]);
    assertEquals(0, kept[10], "they do not keep each other's turns long");
  }
}
