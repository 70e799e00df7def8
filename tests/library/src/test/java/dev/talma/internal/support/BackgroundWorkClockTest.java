package dev.talma.internal.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class BackgroundWorkClockTest {
  private static final Duration DAY = Duration.ofDays(1);

  private final VirtualTime time = new VirtualTime();
  private final BackgroundWorkClock clock = new BackgroundWorkClock(time);
  private final AtomicBoolean hasRun = new AtomicBoolean();

  @Test
  void clockRunsWhileVirtualTimeStandsStill() {
    long begin = clock.nanoTime();
    clock.schedule(Duration.ofMillis(1), () -> hasRun.set(true));
    Await.until("the task has run", hasRun::get);
    assertTrue(clock.nanoTime() - begin > 0);
  }

  @Test
  void clockFollowsVirtualTimeWithoutAPendingTimer() {
    long begin = clock.nanoTime();
    clock.schedule(DAY, () -> hasRun.set(true));
    assertEquals(0, time.pending());
    time.advance(DAY);
    Await.until("the task has run", hasRun::get);
    assertEquals(DAY.toNanos(), clock.nanoTime() - begin);
  }
}
