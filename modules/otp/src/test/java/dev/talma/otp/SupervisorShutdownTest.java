package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the order in which children stop, how they stop, and how long they may take.
class SupervisorShutdownTest extends SupervisorFixture {
  private static final Duration PATIENCE_OF_CHILD = Duration.ofSeconds(2);

  /// How a child reacts to a stop.
  enum Manner {
    OBEYS,
    IGNORES,
    CRASHES
  }

  /// The cause of the stop.
  enum By {
    TERMINATE_CHILD,
    THE_END_OF_THE_SUPERVISOR,
    A_SIBLING
  }

  static Stream<Arguments> all() {
    return Stream.of(Shutdown.brutalKill(), Shutdown.within(PATIENCE_OF_CHILD), Shutdown.infinity())
        .flatMap(how ->
            Stream.of(Manner.values())
                .flatMap(manner ->
                    Stream.of(By.values())
                        .flatMap(by ->
                            Stream.of(Kind.values())
                                .map(kind -> Arguments.of(how, manner, by, kind)))));
  }

  @ParameterizedTest(name = "{0} of one that {1} by {2}, {3}")
  @MethodSource("all")
  @Tag("SU-14")
  void shutdownValueDecidesHowChildStops(Shutdown how, Manner manner, By by, Kind kind) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ALL)
                .withChild(child("first"))
                .withChild(child("a", kind).withShutdown(how))
                .withChild(child("last")));
    ActorRef<Command> a = ref(sup, "a");
    var stopped = system.record(SystemEvent.Stopped.class);
    var gate = manner == Manner.IGNORES ? hold(a) : null;
    if (manner == Manner.CRASHES) {
      onCleanUp(
          "a",
          () -> {
            throw new Command.Boom("in the clean-up");
          });
    }
    system.settle();
    var ended = end(sup, by);
    if (manner == Manner.IGNORES && !(how instanceof Shutdown.BrutalKill)) {
      awaitStopping(a);
      system.time().advance(PATIENCE_OF_CHILD.minusNanos(1));
      assertTrue(a.isAlive());
      system.time().advance(Duration.ofNanos(1));
      if (how instanceof Shutdown.Infinity) {
        system.time().advance(LONG);
        assertTrue(a.isAlive());
        gate.open();
      }
    }
    awaitEnd(a);
    ended.join();
    ExitReason reason = stopped.expect("a", e -> e.ref().equals(a)).reason();
    boolean killed =
        how instanceof Shutdown.BrutalKill
            || (how instanceof Shutdown.Within && manner == Manner.IGNORES);
    if (killed) {
      assertEquals(ExitReason.killed(), reason);
    } else if (manner == Manner.CRASHES && kind == Kind.LOOP) {
      assertTrue(reason instanceof ExitReason.Crashed, reason.toString());
    } else {
      assertEquals(ExitReason.shutdown(), reason);
    }
    if (by == By.THE_END_OF_THE_SUPERVISOR) {
      awaitEnd(sup);
    } else {
      system.settle();
      assertTrue(sup.isAlive());
      assertEquals(by == By.A_SIBLING ? "a running" : "a stopped", states(sup).get(1));
    }
  }

  private CompletableFuture<?> end(ActorRef<Supervisor.Message> sup, By by) {
    return switch (by) {
      case TERMINATE_CHILD -> CompletableFuture.runAsync(() -> Supervisor.terminateChild(sup, "a"));
      case THE_END_OF_THE_SUPERVISOR -> {
        sup.stop();
        yield CompletableFuture.completedFuture(null);
      }
      case A_SIBLING -> {
        ref(sup, "first").send(Command.crash());
        yield CompletableFuture.completedFuture(null);
      }
    };
  }

  @Test
  @Tag("SU-13")
  void childrenStopInReverseOrderOnAllLevels() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withChild(child("a"))
                .withChild(
                    ChildSpec.supervisor(
                        "low",
                        Supervisor.spec(Strategy.ONE_FOR_ONE)
                            .withChild(child("b"))
                            .withChild(child("c", Kind.HANDLER))))
                .withChild(child("d", Kind.HANDLER)));
    expectLog("+a", "+b", "+c", "+d");
    GenServer.stop(sup);
    expectLog("-d", "-c", "-b", "-a");
    assertEquals(0, system.counters().live());
  }

  @Test
  @Tag("SU-13")
  void restartDoesNotChangeOrderOfStop() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(9, LONG)
                .withChild(child("a"))
                .withChild(child("b"))
                .withChild(child("c")));
    crash(sup, "a");
    Supervisor.terminateChild(sup, "b");
    var _ = Supervisor.startChild(sup, child("d"));
    var _ = Supervisor.restartChild(sup, "b");
    assertStates(sup, "a running", "b running", "c running", "d running");
    takeLog();
    GenServer.stop(sup);
    expectLog("-d", "-c", "-b", "-a");
  }

  @Test
  @Tag("SU-5")
  void workerHasFiveSecondsToShutDownByDefault() {
    var sup =
        Supervisor.start(
            system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("a")));
    ActorRef<Command> a = ref(sup, "a");
    hold(a);
    sup.stop();
    system.time().awaitTimers(1);
    system.time().advance(Duration.ofMillis(4_999));
    assertTrue(a.isAlive());
    system.time().advance(Duration.ofMillis(1));
    awaitEnd(sup);
    assertFalse(a.isAlive());
  }

  @Test
  @Tag("SU-13")
  void nestedSupervisorHasNoLimitToShutDown() {
    SupervisorSpec low = Supervisor.spec(Strategy.ONE_FOR_ONE);
    for (String id : List.of("x", "y", "z")) {
      low = low.withChild(child(id).withShutdown(Shutdown.within(Duration.ofSeconds(4))));
    }
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(ChildSpec.supervisor("low", low)));
    List<ActorRef<Command>> children =
        Stream.of("z", "y", "x")
            .map(id -> asCmd(system.find("/sup/low/" + id).orElseThrow()))
            .toList();
    List<Gate> gates = children.stream().map(this::hold).toList();
    sup.stop();
    for (int i = 0; i < 3; i++) { // 3 s for each level, 9 s in all
      system.time().awaitTimers(2); // one for each level
      system.time().advance(Duration.ofSeconds(3));
      gates.get(i).open();
      awaitEnd(children.get(i));
    }
    awaitEnd(sup);
    assertEquals(List.of("+x", "+y", "+z", "-z", "-y", "-x"), log());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  @Tag("SU-14")
  void stoppingChildHandlesEarlierMessages(Kind kind) {
    var sup =
        Supervisor.start(
            system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("a", kind)));
    ActorRef<Command> a = ref(sup, "a");
    var gate = hold(a);
    a.send(new Command.Run(_ -> log("handled")));
    sup.stop();
    system.settle(sup, a);
    gate.open();
    awaitEnd(sup);
    assertEquals(List.of("+a", "handled", "-a"), log());
  }
}
