package dev.talma.testkit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Cancellable;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class TrialClockTest {
  private static final Duration PERIOD = Duration.ofSeconds(5);

  @Test
  void searchLastsUntilTheTimerOfTheNextOneIsSet() {
    var clock = new TrialClock();
    clock.searched("match");
    Cancellable _ = clock.scheduleSearch(PERIOD, () -> {});
    clock.virtual.advance(PERIOD);
    clock.searched("match"); // a late call of an earlier search
    assertTrue(clock.isSearching());
    Cancellable _ = clock.scheduleSearch(PERIOD, () -> {});
    assertFalse(clock.isSearching());
  }
}
