package dev.talma.plumbing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class PausesTest {
  @Test
  void pauseDoublesUpToItsMaximum() {
    List<Long> expected = List.of(100L, 200L, 400L, 500L, 500L);
    assertEquals(expected, Stream.iterate(100L, it -> Pauses.next(it, 500)).limit(5).toList());
    assertEquals(
        expected, Stream.of(0, 1, 2, 3, 4).map(it -> Pauses.doubled(100, it, 500)).toList());
    assertEquals(Duration.ofNanos(6), Pauses.next(Duration.ofNanos(3), Duration.ofHours(1)));
    assertEquals(Duration.ofHours(1), Pauses.next(Duration.ofMinutes(31), Duration.ofHours(1)));
  }

  @Test
  void manyDoublingsDoNotOverflow() {
    assertEquals(5_000, Pauses.doubled(100, 64, 5_000));
    assertEquals(5_000, Pauses.doubled(100, Integer.MAX_VALUE, 5_000));
  }
}
