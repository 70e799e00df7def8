package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.Backoff;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the back-off of supervisors.
class SupervisorBackoffTest extends SupervisorFixture {
  private static final Backoff DOUBLING =
      new Backoff(Duration.ofMillis(100), Duration.ofSeconds(10), 2, 0);

  @Test
  @Tag("SU-11")
  void backoffGrowsWithEachRestart() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(9, LONG)
                .withBackoff(DOUBLING)
                .withChild(child("a"))
                .withChild(child("b")));
    for (int millis : new int[] {100, 200, 400}) {
      crash(sup, "a");
      system.advance(Duration.ofMillis(millis - 1));
      assertStates(sup, "a restarting", "b running");
      system.advance(Duration.ofMillis(1));
      assertStates(sup, "a running", "b running");
    }
    system.advance(Duration.ofSeconds(10)); // long enough to reset the back-off
    crash(sup, "a");
    system.advance(Duration.ofMillis(100));
    assertStates(sup, "a running", "b running");
  }

  @Test
  @Tag("SU-11")
  void backoffOfChildReplacesThatOfSupervisor() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withBackoff(DOUBLING)
                .withChild(child("a").withBackoff(Backoff.fixed(Duration.ofMillis(7)))));
    crash(sup, "a");
    system.advance(Duration.ofMillis(6));
    assertStates(sup, "a restarting");
    system.advance(Duration.ofMillis(1));
    assertStates(sup, "a running");
  }

  @Test
  @Tag("SU-11")
  void siblingsStopAtOnceAndStartAfterBackoff() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.REST_FOR_ONE)
                .withBackoff(DOUBLING)
                .withChild(child("a"))
                .withChild(child("b"))
                .withChild(child("c")));
    takeLog();
    crash(sup, "b");
    expectLog("-b", "-c");
    assertStates(sup, "a running", "b restarting", "c restarting");
    system.advance(Duration.ofMillis(100));
    expectLog("+b", "+c");
  }

  @Test
  @Tag("SU-11")
  void laterOfTwoOverlappingWaitsCounts() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.REST_FOR_ONE)
                .withIntensity(9, LONG)
                .withBackoff(DOUBLING)
                .withChild(child("a"))
                .withChild(child("b")));
    takeLog();
    crash(sup, "b");
    system.advance(Duration.ofMillis(50));
    crash(sup, "a");
    system.advance(Duration.ofMillis(99));
    expectLog("-b", "-a");
    system.advance(Duration.ofMillis(1));
    expectLog("+a", "+b");
    system.advance(LONG);
    expectLog();
  }

  @Test
  @Tag("SU-11")
  void stopDoesNotWaitForBackoff() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withBackoff(Backoff.fixed(LONG))
                .withChild(child("a")));
    crash(sup, "a");
    GenServer.stop(sup);
    assertEquals(0, system.counters().live());
  }

  @Test
  @Tag("SU-11")
  void restartsWithBackoffCountAgainstLimit() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withBackoff(Backoff.fixed(Duration.ofSeconds(1)))
                .withChild(child("a")));
    crash(sup, "a");
    system.advance(Duration.ofSeconds(1));
    ref(sup, "a").send(Command.crash());
    awaitEnd(sup);
  }
}
