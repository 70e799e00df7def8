package dev.talma.internal.durable.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Random;
import java.util.function.IntUnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the deciders of the admission control against random heaps and suppliers.
class DecisionsTest {
  private static final long SEED = Long.getLong("talma.seed", 1);
  private static final long MB = 1 << 20;

  private final Random random = new Random(SEED);

  @Test
  @Tag("OV-1")
  void blockedItemsFillHalfOfTheHeapAndNeverAll() {
    for (int round = 0; round < 500; round++) {
      long heap = (128 * MB) << random.nextInt(8);
      long other = heap / 100 * random.nextInt(5, 80);
      long each = 20_000L << random.nextInt(8);
      int running = 0;
      for (int look = 0; look < 200; look++) {
        running =
            Math.max(
                running, new Capacity(heap, other + running * each, 1).running(running, other));
      }
      long used = other + running * each;
      assertTrue(
          used > heap / 2 && used < heap - 8 * MB,
          "seed %d: %d of %d bytes".formatted(SEED, used, heap));
    }
  }

  @Test
  void smallItemsFitBesideALargeCache() {
    int running = 0;
    for (int look = 0; look < 8; look++) {
      running = new Capacity(256 * MB, 225 * MB + running * 20_000L, 1).running(running, 225 * MB);
    }
    assertTrue(running > 500, running + " items");
  }

  @Test
  void limitRisesAgainAlsoIfEachSuccessIsSlow() {
    var congestion = new Congestion();
    assertTrue(hasQueued(congestion, 4, i -> 80 * i));
    IntStream.range(4, 1_000).forEach(_ -> congestion.ended());
    var running = new ArrayDeque<Congestion.Begin>();
    for (int success = 0; success < 200; success++) {
      while (congestion.hasRoom()) {
        running.add(congestion.begin(300));
      }
      congestion.succeeded(running.remove(), 550);
      congestion.ended();
    }
    assertTrue(running.size() >= 50, running.size() + " items");
  }

  @Test
  void fullHeapStillLetsWorkAdvance() {
    var full = new Capacity(100 * MB, 99 * MB, 5);
    assertEquals(Capacity.FEW, full.running(0, 0));
    assertEquals(1, full.starting(MB, 0, 0, false));
    assertEquals(0, full.starting(MB, 1, 0, false));
    assertEquals(1, full.starting(MB, 1_000, 0, true));
  }

  @Test
  void unconfirmedMessagesKeepFurtherSendersInTheStore() {
    var half = new Capacity(100 * MB, 50 * MB, 1);
    assertEquals(Capacity.MOST_STARTING, half.starting(10_000, 0, MB / 4, false));
    assertEquals(1, half.starting(10_000, 0, 15 * MB, false));
    assertEquals(1, half.starting(10_000, 0, 45 * MB, false));
    assertEquals(0, new Capacity(100 * MB, 80 * MB, 1).starting(10_000, 0, 70 * MB, false));
  }

  /// {@return whether the last of 1,000 items has queued, if it times out at 300}
  ///
  /// @param took the time of each success, by its number
  private static boolean hasQueued(int successes, IntUnaryOperator took) {
    return hasQueued(new Congestion(), successes, took);
  }

  private static boolean hasQueued(Congestion congestion, int successes, IntUnaryOperator took) {
    List<Congestion.Begin> all = Stream.generate(() -> congestion.begin(0)).limit(1_000).toList();
    for (int i = 0; i < successes; i++) {
      congestion.succeeded(all.get(i), took.applyAsInt(i));
      congestion.ended();
    }
    boolean hasQueued = congestion.timedOut(all.getLast(), 300);
    assertEquals(!hasQueued, congestion.hasRoom());
    return hasQueued;
  }

  @Test
  @Tag("OV-2")
  void onlyAQueueExcusesATimeoutAndSetsALimit() {
    assertTrue(hasQueued(300, i -> i), "a queue");
    assertFalse(hasQueued(500, _ -> 200), "a slow supplier begins to hang");
    assertFalse(hasQueued(0, i -> i), "all hang");
    assertFalse(hasQueued(500, _ -> 5), "half of them hang");
    assertFalse(hasQueued(990, i -> 100 + i / 5), "a few of many slow calls are too slow");
  }
}
