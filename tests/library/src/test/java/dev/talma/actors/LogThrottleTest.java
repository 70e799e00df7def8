package dev.talma.actors;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.plumbing.LogThrottle;
import dev.talma.testkit.VirtualTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/// Tests that many equal events give one log line with the right number.
class LogThrottleTest {
  private final VirtualTime time = new VirtualTime();
  private final LogThrottle throttle = new LogThrottle(time, Duration.ofSeconds(10));
  private final List<String> lines = new ArrayList<>();

  private void happens(String what) {
    throttle.log("topic", more -> lines.add(what + " and " + more));
  }

  private void pass(int seconds, String... said) {
    time.advance(Duration.ofSeconds(seconds));
    assertEquals(List.of(said), lines);
    lines.clear();
  }

  @Test
  void firstEventIsLoggedAtOnceAndLaterEventsAsOneLineWithCount() {
    happens("a");
    pass(0, "a and 0");
    for (int i = 0; i < 100_000; i++) {
      happens("b" + i);
    }
    pass(9);
    pass(1, "b99999 and 99999");
    happens("c");
    pass(9);
    pass(1, "c and 0");
    pass(10);
    happens("d");
    pass(0, "d and 0");
  }

  @Test
  void flushLogsPendingEvents() {
    happens("a");
    happens("b");
    throttle.flush();
    pass(0, "a and 0", "b and 0");
    throttle.flush();
    pass(20);
  }

  @Test
  void eventAfterFlushIsLoggedOnceAtTheEndOfThePeriod() {
    happens("a");
    happens("b");
    throttle.flush();
    happens("c");
    pass(9, "a and 0", "b and 0");
    pass(1, "c and 0");
    pass(20);
  }

  @Test
  void eachTopicIsAdmittedOnceInEachPeriodWithNumberOfOmittedLines() {
    assertEquals(0, throttle.admit("a"));
    assertEquals(-1, throttle.admit("a"));
    pass(9);
    assertEquals(-1, throttle.admit("a"));
    assertEquals(0, throttle.admit("b"));
    pass(1);
    assertEquals(2, throttle.admit("a"));
    assertEquals(-1, throttle.admit("a"));
  }

  @Test
  void manyDifferentTopicsDoNotFillMemory() {
    for (int i = 0; i < 5000; i++) {
      assertEquals(0, throttle.admit(i));
    }
    assertEquals(0, throttle.admit(0), "the oldest topic was not forgotten");
    assertEquals(-1, throttle.admit(4999));
  }
}
