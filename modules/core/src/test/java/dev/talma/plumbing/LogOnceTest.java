package dev.talma.plumbing;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LogOnceTest {
  private final LogOnce once = new LogOnce();

  @Test
  void onlyTheFirstEventOfEachTopicIsLogged() {
    assertFalse(once.has("disk"));
    assertTrue(once.isFirst("disk"));
    assertTrue(once.has("disk"));
    assertFalse(once.isFirst("disk"));
    assertTrue(once.isFirst());
    assertFalse(once.isFirst());
    assertTrue(new LogOnce().isFirst("disk"));
  }

  @Test
  void oneOfSeveralThreadsLogsATopic() {
    assertEquals(
        1_000, IntStream.range(0, 100_000).parallel().filter(i -> once.isFirst(i % 1_000)).count());
  }

  @Test
  void onlyTheNewestTopicsAreRemembered() {
    IntStream.rangeClosed(0, 1_000).forEach(topic -> assertTrue(once.isFirst(topic)));
    assertFalse(once.isFirst(1));
    assertTrue(once.isFirst(0));
  }
}
