package dev.talma.testkit;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class WaitDeadlineTest {

  @Test
  void isOverWhenItsTimeIs() {
    assertTrue(WaitDeadline.atMost(Duration.ZERO).isOver());
    assertFalse(WaitDeadline.atMost(Duration.ofSeconds(Long.MAX_VALUE)).isOver());
  }
}
