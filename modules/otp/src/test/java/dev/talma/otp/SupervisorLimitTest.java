package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Backoff;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests the limit for restarts. The time in which the supervisor stops and starts children, or
/// waits before a restart, does not count for the window of the limit.
class SupervisorLimitTest extends SupervisorFixture {
  private static final Duration WINDOW = Duration.ofSeconds(1);
  private static final Duration SLOW = Duration.ofSeconds(2);

  private static SupervisorSpec spec(Strategy strategy) {
    return Supervisor.spec(strategy).withIntensity(2, WINDOW);
  }

  /// Lets virtual time pass while an actor is busy.
  private void takeTime() {
    system.time().advance(SLOW);
  }

  /// Crashes the child each time it runs, until the supervisor ends at the third crash.
  private void endsAtTheThirdCrash(ActorRef<Supervisor.Message> sup, String id) {
    for (int i = 0; i < 2; i++) {
      crash(sup, id);
      while (!states(sup).contains(id + " running")) {
        system.advance(Duration.ofMillis(100));
      }
    }
    ref(sup, id).send(Command.crash());
    awaitEnd(sup);
  }

  @Test
  @Tag("SU-9")
  void timeToStopSiblingsDoesNotCount() {
    onCleanUp("slow", this::takeTime);
    var sup =
        Supervisor.start(
            system,
            "sup",
            spec(Strategy.ONE_FOR_ALL).withChild(child("slow")).withChild(child("a")));
    endsAtTheThirdCrash(sup, "a");
  }

  @Test
  @Tag("SU-9")
  void timeToStartSiblingsDoesNotCount() {
    onInit("slow", this::takeTime);
    var sup =
        Supervisor.start(
            system,
            "sup",
            spec(Strategy.ONE_FOR_ALL).withChild(child("a")).withChild(child("slow")));
    endsAtTheThirdCrash(sup, "a");
  }

  @Test
  @Tag("SU-9")
  void backoffDoesNotCount() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            spec(Strategy.ONE_FOR_ONE).withBackoff(Backoff.fixed(SLOW)).withChild(child("a")));
    endsAtTheThirdCrash(sup, "a");
  }

  @Test
  @Tag("SU-9")
  void backoffDoesNotCountInDynamicSupervisor() {
    var sup =
        DynamicSupervisor.start(
            system,
            "sup",
            DynamicSupervisor.spec().withIntensity(2, WINDOW).withBackoff(Backoff.fixed(SLOW)));
    var _ = DynamicSupervisor.startChild(sup, child("a"));
    for (int i = 0; i < 3; i++) {
      asCmd(system.find("/sup/a").orElseThrow()).send(Command.crash());
      system.settle();
      system.advance(SLOW);
    }
    awaitEnd(sup);
  }

  @Test
  @Tag("SU-9")
  void timeInWhichNestedSupervisorStopsDoesNotCount() {
    onCleanUp("slow", this::takeTime);
    var low =
        ChildSpec.supervisor(
            "low",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(0, WINDOW)
                .withChild(child("slow"))
                .withChild(child("a")));
    var sup = Supervisor.start(system, "sup", spec(Strategy.ONE_FOR_ONE).withChild(low));
    for (int i = 0; i < 3; i++) {
      asCmd(system.find("/sup/low/a").orElseThrow()).send(Command.crash());
      system.settle();
    }
    awaitEnd(sup);
  }

  @Test
  @Tag("SU-9")
  void runTimeOfChildCounts() {
    var sup = Supervisor.start(system, "sup", spec(Strategy.ONE_FOR_ONE).withChild(child("a")));
    for (int i = 0; i < 9; i++) {
      crash(sup, "a");
      system.advance(SLOW);
    }
    assertTrue(sup.isAlive());
  }

  @Test
  @Tag("SU-9")
  void timeAfterFinalEndOfChildCounts() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            spec(Strategy.ONE_FOR_ONE)
                .withChild(child("a").withRestart(RestartType.TRANSIENT))
                .withChild(child("b")));
    crash(sup, "a");
    crash(sup, "a");
    ref(sup, "a").stop();
    system.settle();
    system.advance(SLOW);
    crash(sup, "b");
    crash(sup, "b");
    assertTrue(sup.isAlive());
  }

  @Test
  @Tag("SU-9")
  void supervisorEndsWhenChildCrashesAtEachStart() {
    onInit("a", () -> {});
    var sup = Supervisor.start(system, "sup", Shop.patient().withChild(child("a")));
    onInit(
        "a",
        () -> {
          throw new Command.Boom("always");
        });
    ref(sup, "a").send(Command.crash());
    system.settle();
    for (int i = 0; i < 60 && sup.isAlive(); i++) {
      system.advance(Duration.ofSeconds(12));
    }
    assertFalse(sup.isAlive());
  }
}
