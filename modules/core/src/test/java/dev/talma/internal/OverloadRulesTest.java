package dev.talma.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.internal.named.HeapPressureEvictionRule;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests [LoadSheddingPolicy] and [HeapPressureEvictionRule].
class OverloadRulesTest {
  private static final long MB = 1 << 20;
  private static final long SECOND = 1_000_000_000L;

  private static boolean refuses(LoadSheddingPolicy sheddingPolicy, long left) {
    return sheddingPolicy.isOverloaded(0) && sheddingPolicy.lacksMargin(5_000, left);
  }

  @Test
  @Tag("D-6")
  void requestsThatAllFitAreNotRefused() {
    LoadSheddingPolicy sheddingPolicy = LoadSheddingPolicy.UNKNOWN;
    for (long left = 5_000; left >= 100; left -= 100) {
      assertFalse(refuses(sheddingPolicy, left));
      sheddingPolicy = sheddingPolicy.after(100, false, 0);
    }
    assertFalse(refuses(sheddingPolicy.after(50, true, 0), 1));
    assertTrue(refuses(sheddingPolicy.after(50, true, 0).after(50, true, 0), 150));
  }

  @Test
  void oneHangRefusesNoQuickRequest() {
    assertFalse(refuses(LoadSheddingPolicy.UNKNOWN.after(4_000, true, 0).after(1, true, 0), 500));
  }

  @Test
  void requestThatHasNotWaitedIsNeverRefused() {
    assertFalse(
        refuses(LoadSheddingPolicy.UNKNOWN.after(5_000, true, 0).after(5_000, true, 0), 4_500));
  }

  @Test
  @Tag("OV-3")
  void eachMissCountsForTenSeconds() {
    LoadSheddingPolicy sheddingPolicy =
        LoadSheddingPolicy.UNKNOWN.after(1, true, 0).after(1, true, 8 * SECOND);
    assertTrue(sheddingPolicy.isOverloaded(9 * SECOND));
    assertFalse(sheddingPolicy.isOverloaded(10 * SECOND));
  }

  @Test
  @Tag("OV-3")
  void refusalsExtendTheEvidenceOnlyUntilTheActorHasCaughtUp() {
    LoadSheddingPolicy sheddingPolicy =
        LoadSheddingPolicy.UNKNOWN.after(1, true, 0).after(1, true, 0).refused(9 * SECOND);
    assertTrue(sheddingPolicy.isOverloaded(18 * SECOND));
    assertFalse(sheddingPolicy.isOverloaded(19 * SECOND));
    assertFalse(sheddingPolicy.caughtUp().refused(9 * SECOND).isOverloaded(10 * SECOND));
  }

  @ParameterizedTest
  @ValueSource(ints = {83, 90, 98})
  @Tag("DU-16")
  void fewSmallActorsStayInAHeapThatIsFullOfOtherData(int percent) {
    assertEquals(
        Optional.empty(),
        new HeapPressureEvictionRule(100 * MB, percent * MB, 10, 30_000, true).unusedFor());
  }

  @Test
  @Tag("DU-16")
  void timeShrinksAsTheActorsFillTheHeap() {
    List<Long> seconds =
        Stream.of(2, 10, 60)
            .map(own ->
                new HeapPressureEvictionRule(100 * MB, 80 * MB, 1_000, own * MB, true)
                    .unusedFor()
                    .orElseThrow()
                    .toSeconds())
            .toList();
    assertEquals(List.of(48L, 15L, 0L), seconds);
  }

  @Test
  void unseenMemoryCountsOnlyInAnEmergency() {
    assertTrue(
        new HeapPressureEvictionRule(100 * MB, 83 * MB, 500, MB, true).unusedFor().isEmpty());
    assertTrue(
        new HeapPressureEvictionRule(100 * MB, 90 * MB, 500, MB, false).unusedFor().isEmpty());
    assertTrue(
        new HeapPressureEvictionRule(100 * MB, 90 * MB, 500, MB, true).unusedFor().isPresent());
  }
}
