package dev.talma.internal.durable.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.RetryLanes;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Runs the deciders of the admission control against random heaps and retries.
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
                running, new HeapCapacity(heap, other + running * each, 1).running(running, other));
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
      running =
          new HeapCapacity(256 * MB, 225 * MB + running * 20_000L, 1).running(running, 225 * MB);
    }
    assertTrue(running > 500, running + " items");
  }

  @Test
  void fullHeapStillLetsWorkAdvance() {
    var full = new HeapCapacity(100 * MB, 99 * MB, 5);
    assertEquals(HeapCapacity.FEW, full.running(0, 0));
    assertEquals(1, full.starting(MB, 0, 0, false));
    assertEquals(0, full.starting(MB, 1, 0, false));
    assertEquals(1, full.starting(MB, 1_000, 0, true));
  }

  @Test
  void unconfirmedMessagesKeepFurtherSendersInTheStore() {
    var half = new HeapCapacity(100 * MB, 50 * MB, 1);
    assertEquals(HeapCapacity.MAX_STARTING, half.starting(10_000, 0, MB / 4, false));
    assertEquals(1, half.starting(10_000, 0, 15 * MB, false));
    assertEquals(1, half.starting(10_000, 0, 45 * MB, false));
    assertEquals(0, new HeapCapacity(100 * MB, 80 * MB, 1).starting(10_000, 0, 70 * MB, false));
  }

  @Test
  @Tag("OV-4")
  void isolationOfATypeEndsAfterOneMinuteInAll() {
    long second = 1_000_000_000L;
    var isolation = new PoisonIsolationTimeBudget();
    isolation.arrive(0);
    assertTrue(isolation.take(PoisonIsolationTimeBudget.Place.ALONE));
    assertFalse(isolation.take(PoisonIsolationTimeBudget.Place.GROUP));
    assertTrue(isolation.holdsBack(39 * second));
    isolation.free(PoisonIsolationTimeBudget.Place.ALONE);
    isolation.depart(40 * second);

    isolation.arrive(500 * second);
    assertTrue(isolation.take(PoisonIsolationTimeBudget.Place.ALONE));
    isolation.renew(); // a change of the members does not extend an isolation
    assertTrue(isolation.holdsBack(519 * second));
    assertFalse(isolation.holdsBack(520 * second));
    assertEquals(0, isolation.limit(520 * second));
  }

  @Test
  @Tag("OV-7")
  void noRetryStartsInAFullLaneBeforeItsWaitIsOverAndNoneWaitsLonger() {
    var rule = new RetryLanes(2, Duration.ofNanos(60));
    var queue = new RetryLaneQueue();
    record Retry(RetryLaneQueue.Key key, int left, long arrival) {}
    Set<Retry> waiting = new HashSet<>();
    List<Boolean> running = new ArrayList<>();
    Deque<Retry> asking = new ArrayDeque<>();
    long progress = 0;
    for (long now = 0; now < 5_000 || !waiting.isEmpty(); now++) {
      if (now < 5_000 && random.nextInt(3) > 0) {
        asking.add(new Retry(new RetryLaneQueue.Key("n" + now, "id"), random.nextInt(3), now));
      }
      if (!running.isEmpty() && random.nextInt(now / 500 % 2 == 0 ? 50 : 2) == 0) {
        boolean isProgress =
            running.remove(random.nextInt(running.size())) && random.nextInt(9) == 0;
        queue.ended(isProgress, now);
        progress = isProgress ? now : progress;
      }
      queue.invitations(rule, now).forEach(Runnable::run);
      while (!asking.isEmpty()) {
        Retry retry = asking.remove();
        var decision = queue.enter(rule, retry.key(), retry.left(), () -> asking.add(retry), now);
        if (decision instanceof RetryLaneQueue.Decision.Start(boolean isServed)) {
          boolean hasPlace = running.size() < 2 << (2 * retry.left());
          assertEquals(waiting.remove(retry) && hasPlace, isServed, "seed " + SEED);
          assertTrue(hasPlace || now - Math.max(retry.arrival(), progress) >= 60, "seed " + SEED);
          running.add(isServed);
        } else {
          waiting.add(retry);
        }
      }
      for (Retry each : waiting) {
        assertTrue(now - Math.max(each.arrival(), progress) <= 60, "seed " + SEED);
      }
    }
  }
}
