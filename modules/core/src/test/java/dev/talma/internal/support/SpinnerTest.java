package dev.talma.internal.support;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SpinnerTest {
  private final Spinner patient = new Spinner(Duration.ofDays(1));
  private final Spinner hasty = new Spinner(Duration.ofNanos(1));

  @Test
  void spinLastsUntilTheConditionIsTrue() {
    var checks = new AtomicInteger();

    assertTrue(patient.await(() -> checks.incrementAndGet() == 100));
    assertEquals(100, checks.get());
  }

  @Test
  void secondCallerDoesNotSpin() {
    var hasSecondSpun = new AtomicBoolean(true);

    assertTrue(
        patient.await(() -> {
          hasSecondSpun.set(patient.await(() -> true));
          return true;
        }));
    assertFalse(hasSecondSpun.get());
  }

  @Test
  void afterUselessSpinsOnlyFewCallsSpin() {
    List<Integer> spun = IntStream.range(0, 70).filter(_ -> spinsInVain()).boxed().toList();

    assertEquals(List.of(0, 1, 2, 3, 32, 64), spun);
  }

  @Test
  void afterUsefulSpinEachCallSpinsAgain() {
    for (int i = 0; i < Spinner.RETRY_EVERY; i++) {
      boolean _ = spinsInVain();
    }

    assertTrue(hasty.await(() -> true));
    for (int i = 0; i < Spinner.MAX_MISSES; i++) {
      assertTrue(spinsInVain());
    }
  }

  @Test
  void failingConditionFreesTheSpinner() {
    assertThrows(
        IllegalStateException.class,
        () ->
            patient.await(() -> {
              throw new IllegalStateException();
            }));

    assertTrue(patient.await(() -> true));
  }

  @Test
  void spinnerWithoutTimeNeverSpins() {
    assertFalse(new Spinner(Duration.ZERO).await(() -> true));
  }

  /// {@return whether a call checks its condition, which stays false}
  private boolean spinsInVain() {
    var isChecked = new AtomicBoolean();
    assertFalse(
        hasty.await(() -> {
          isChecked.set(true);
          return false;
        }));
    return isChecked.get();
  }
}
