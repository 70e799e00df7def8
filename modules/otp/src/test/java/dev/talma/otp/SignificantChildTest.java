package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ExitReason;
import dev.talma.observation.SystemEvent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests supervisors that end when their significant children have ended.
class SignificantChildTest extends SupervisorFixture {
  private static final ExitReason CRASH = ExitReason.crashed(new Command.Boom("on purpose"));

  static Stream<Arguments> ends() {
    List<Arguments> all = new ArrayList<>();
    for (AutoShutdown when : List.of(AutoShutdown.ANY_SIGNIFICANT, AutoShutdown.ALL_SIGNIFICANT)) {
      for (RestartType type : List.of(RestartType.TRANSIENT, RestartType.TEMPORARY)) {
        for (ExitReason reason :
            List.of(ExitReason.normal(), ExitReason.shutdown("x"), CRASH, ExitReason.killed())) {
          all.add(Arguments.of(when, type, reason));
        }
      }
    }
    return all.stream();
  }

  @ParameterizedTest(name = "{0}, {1} after {2}")
  @MethodSource("ends")
  @Tag("SU-15")
  void autoShutdownEndsSupervisorAfterSignificantChildren(
      AutoShutdown when, RestartType type, ExitReason reason) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(9, Duration.ofDays(1))
                .withAutoShutdown(when)
                .withChild(child("plain").withRestart(RestartType.TEMPORARY))
                .withChild(child("a").withRestart(type).withSignificant(true))
                .withChild(child("b").withRestart(type).withSignificant(true))
                .withChild(child("last")));
    takeLog();
    var stopped = system.record(SystemEvent.Stopped.class);
    ref(sup, "plain").send(new Command.End(reason)); // this child is not significant
    system.settle();
    assertTrue(sup.isAlive());
    boolean forGood = type == RestartType.TEMPORARY || reason.isOrderly();
    ref(sup, "a").send(new Command.End(reason));
    if (!forGood) {
      system.settle();
      assertStates(sup, "a running", "b running", "last running");
      return;
    }
    if (when == AutoShutdown.ALL_SIGNIFICANT) {
      system.settle();
      assertTrue(sup.isAlive());
      ref(sup, "b").send(new Command.End(reason));
    }
    awaitEnd(sup);
    assertEquals(ExitReason.shutdown(), stopped.expect("sup", e -> e.ref().equals(sup)).reason());
    assertEquals(0, system.counters().live());
  }

  @ParameterizedTest
  @EnumSource(
      value = AutoShutdown.class,
      names = {"ANY_SIGNIFICANT", "ALL_SIGNIFICANT"})
  @Tag("SU-15")
  void significantChildStoppedBySupervisorDoesNotEndIt(AutoShutdown when) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ALL)
                .withAutoShutdown(when)
                .withChild(child("a").withRestart(RestartType.TRANSIENT).withSignificant(true))
                .withChild(child("t").withRestart(RestartType.TEMPORARY).withSignificant(true))
                .withChild(child("b")));
    Supervisor.terminateChild(sup, "a");
    assertTrue(sup.isAlive());
    crash(sup, "b"); // t ends, too, and is not restarted
    assertStates(sup, "a running", "b running");
  }

  @Test
  @Tag("SU-15")
  void supervisorAboveSeesAutoShutdownAsShutdown() {
    var low =
        Supervisor.spec(Strategy.ONE_FOR_ONE)
            .withAutoShutdown(AutoShutdown.ANY_SIGNIFICANT)
            .withChild(child("a").withRestart(RestartType.TRANSIENT).withSignificant(true));
    var top =
        Supervisor.start(
            system,
            "top",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withAutoShutdown(AutoShutdown.ANY_SIGNIFICANT)
                .withChild(child("x"))
                .withChild(
                    ChildSpec.supervisor("low", low)
                        .withRestart(RestartType.TRANSIENT)
                        .withSignificant(true)));
    asCmd(system.find("/top/low/a").orElseThrow()).send(new Command.End(ExitReason.normal()));
    awaitEnd(top);
    expectLog("+x", "+a", "-a", "-x");
  }
}
