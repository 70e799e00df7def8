package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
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

/// Tests which children restart together, in which order, and how often.
class SupervisorRestartTest extends SupervisorFixture {
  private static final Duration WINDOW = Duration.ofSeconds(5);

  static Stream<Arguments> ends() {
    List<Arguments> all = new ArrayList<>();
    List<ExitReason> reasons =
        List.of(
            ExitReason.normal(),
            ExitReason.shutdown(),
            ExitReason.shutdown("detail"),
            ExitReason.crashed(new Command.Boom("on purpose")),
            ExitReason.killed());
    for (RestartType type : RestartType.values()) {
      for (ExitReason reason : reasons) {
        for (Kind kind : Kind.values()) {
          all.add(Arguments.of(type, reason, kind));
        }
      }
    }
    return all.stream();
  }

  @ParameterizedTest(name = "{0} after {1}, {2}")
  @MethodSource("ends")
  @Tag("SU-7")
  void restartDependsOnRestartTypeAndExitReason(RestartType type, ExitReason reason, Kind kind) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withChild(child("a", kind).withRestart(type))
                .withChild(child("b")));
    ActorRef<Command> first = ref(sup, "a");
    first.send(new Command.End(reason));
    awaitEnd(first);
    system.settle();
    boolean restarted =
        switch (type) {
          case PERMANENT -> true;
          case TRANSIENT ->
              reason instanceof ExitReason.Crashed || reason instanceof ExitReason.Killed;
          case TEMPORARY -> false;
        };
    if (restarted) {
      assertStates(sup, "a running", "b running");
      assertNotEquals(first, ref(sup, "a"));
      assertEquals("/sup/a", ref(sup, "a").path());
      assertEquals("a", ref(sup, "a").ask(new Command.GetId()));
    } else if (type == RestartType.TRANSIENT) {
      assertStates(sup, "a stopped", "b running");
    } else {
      assertStates(sup, "b running");
    }
  }

  static Stream<Arguments> victims() {
    return Stream.of(Strategy.values())
        .flatMap(strategy ->
            Stream.of("a", "b", "c", "d").map(victim -> Arguments.of(strategy, victim)));
  }

  @ParameterizedTest(name = "{0}, {1} crashes")
  @MethodSource("victims")
  @Tag("SU-1")
  @Tag("SU-8")
  void strategySelectsChildrenThatStopInReverseAndStartInOrder(Strategy strategy, String victim) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(strategy)
                .withChild(child("a", Kind.SERVER))
                .withChild(child("b", Kind.LOOP))
                .withChild(child("c", Kind.HANDLER))
                .withChild(child("d", Kind.SERVER)));
    assertEquals(List.of("+a", "+c", "+d"), withoutLoopStart(takeLog()));
    crash(sup, victim);
    List<String> group =
        switch (strategy) {
          case ONE_FOR_ONE -> List.of(victim);
          case ONE_FOR_ALL -> List.of("a", "b", "c", "d");
          case REST_FOR_ONE -> List.of("a", "b", "c", "d").subList(victim.charAt(0) - 'a', 4);
        };
    List<String> expected = new ArrayList<>();
    expected.add("-" + victim);
    for (String each : group.reversed()) {
      if (!each.equals(victim)) {
        expected.add("-" + each);
      }
    }
    group.forEach(each -> expected.add("+" + each));
    assertEquals(withoutLoopStart(expected), withoutLoopStart(takeLog()));
    assertStates(sup, "a running", "b running", "c running", "d running");
  }

  /// The supervisor does not wait until an actor of the loop style has started, so the log line of
  /// this child can come at any time.
  private static List<String> withoutLoopStart(List<String> lines) {
    return lines.stream().filter(line -> !line.equals("+b")).toList();
  }

  @Test
  @Tag("SU-8")
  void childrenStartAfterAllSiblingsHaveStopped() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ALL).withChild(child("a")).withChild(child("b")));
    takeLog();
    ActorRef<Command> a = ref(sup, "a");
    ActorRef<Command> b = ref(sup, "b");
    var gate = hold(a);
    b.send(Command.crash());
    awaitEnd(b);
    system.settle(sup);
    assertEquals(List.of("-b"), log());
    gate.open();
    system.settle();
    expectLog("-b", "-a", "+a", "+b");
  }

  @ParameterizedTest
  @EnumSource(
      value = Strategy.class,
      names = {"ONE_FOR_ALL", "REST_FOR_ONE"})
  @Tag("SU-7")
  void temporarySiblingStopsWithGroupAndIsForgotten(Strategy strategy) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(strategy)
                .withChild(child("a"))
                .withChild(child("b").withRestart(RestartType.TEMPORARY))
                .withChild(child("c").withRestart(RestartType.TRANSIENT)));
    takeLog();
    crash(sup, "a");
    expectLog("-a", "-c", "-b", "+a", "+c");
    assertStates(sup, "a running", "c running");
  }

  @Test
  @Tag("SU-8")
  void endedSiblingStartsWithGroup() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ALL)
                .withIntensity(5, WINDOW)
                .withChild(child("a"))
                .withChild(child("b").withRestart(RestartType.TRANSIENT))
                .withChild(child("c")));
    ref(sup, "b").send(new Command.End(ExitReason.normal()));
    system.settle();
    Supervisor.terminateChild(sup, "c");
    assertStates(sup, "a running", "b stopped", "c stopped");
    crash(sup, "a");
    assertStates(sup, "a running", "b running", "c running");
  }

  @Test
  @Tag("SU-8")
  void twoCrashesAtOnceCauseOneRestartInOneForAll() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ALL).withChild(child("a")).withChild(child("b")));
    takeLog();
    Sys.suspend(sup); // so that the supervisor gets both signals together
    ref2(sup, "a").send(Command.crash());
    ref2(sup, "b").send(Command.crash());
    system.settle();
    Sys.resume(sup);
    system.settle();
    List<String> lines = takeLog();
    assertEquals(List.of("+a", "+b"), lines.subList(2, lines.size()));
    assertStates(sup, "a running", "b running");
  }

  private ActorRef<Command> ref2(ActorRef<?> sup, String id) {
    return asCmd(system.find(sup.path() + "/" + id).orElseThrow());
  }

  // --- the limit

  static Stream<Arguments> limits() {
    return Stream.of(Arguments.of(0, 0), Arguments.of(1, 1), Arguments.of(3, 3));
  }

  @ParameterizedTest
  @MethodSource("limits")
  @Tag("SU-9")
  void supervisorEndsAsShutdownWhenRestartLimitIsReached(int limit, int restarts) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(limit, WINDOW)
                .withChild(child("a"))
                .withChild(child("b"))
                .withChild(child("c")));
    var stopped = system.record(dev.talma.observation.SystemEvent.Stopped.class);
    for (int i = 0; i < restarts; i++) {
      crash(sup, "b");
      assertTrue(sup.isAlive());
    }
    takeLog();
    ref(sup, "b").send(Command.crash());
    awaitEnd(sup);
    assertEquals(ExitReason.shutdown(), stopped.expect("sup", e -> e.ref().equals(sup)).reason());
    expectLog("-b", "-c", "-a");
    assertEquals(0, children());
  }

  private long children() {
    system.settle();
    return system.counters().live();
  }

  @Test
  @Tag("SU-5")
  @Tag("SU-9")
  void defaultLimitIsOneRestartInFiveSeconds() {
    var sup =
        Supervisor.start(
            system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("a")));
    crash(sup, "a");
    system.advance(Duration.ofSeconds(5).plusNanos(1));
    crash(sup, "a");
    assertTrue(sup.isAlive());
    system.advance(Duration.ofSeconds(5)); // after exactly 5 s, the restart still counts
    ref(sup, "a").send(Command.crash());
    awaitEnd(sup);
  }

  @Test
  @Tag("SU-8")
  void endOfFormerActorOfChildIsIgnored() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ALL)
                .withChild(child("a"))
                .withChild(child("b"))
                .withChild(child("c")));
    crash(sup, "a"); // if the ends of b and c counted, they would reach the limit
    assertStates(sup, "a running", "b running", "c running");
  }

  // --- escalation

  static Stream<Arguments> escalations() {
    return Stream.of(Strategy.values())
        .flatMap(s -> Stream.of(RestartType.values()).map(type -> Arguments.of(s, type)));
  }

  @ParameterizedTest(name = "{0}, the lower one {1}")
  @MethodSource("escalations")
  @Tag("SU-9")
  void supervisorAboveRestartsSupervisorThatGaveUp(Strategy strategy, RestartType type) {
    var top =
        Supervisor.start(
            system,
            "top",
            Supervisor.spec(strategy)
                .withChild(child("a"))
                .withChild(
                    ChildSpec.supervisor(
                            "low",
                            Supervisor.spec(Strategy.ONE_FOR_ONE)
                                .withIntensity(0, WINDOW)
                                .withChild(child("x"))
                                .withChild(child("y")))
                        .withRestart(type))
                .withChild(child("z")));
    expectLog("+a", "+x", "+y", "+z");
    system.find("/top/low/x").map(SupervisorFixture::asCmd).orElseThrow().send(Command.crash());
    system.settle();
    switch (type) {
      case PERMANENT -> {
        assertStates(top, "a running", "low running", "z running");
        switch (strategy) {
          case ONE_FOR_ONE -> expectLog("-x", "-y", "+x", "+y");
          case ONE_FOR_ALL -> expectLog("-x", "-y", "-z", "-a", "+a", "+x", "+y", "+z");
          case REST_FOR_ONE -> expectLog("-x", "-y", "-z", "+x", "+y", "+z");
        }
      }
      case TRANSIENT -> {
        assertStates(top, "a running", "low stopped", "z running");
        expectLog("-x", "-y");
      }
      case TEMPORARY -> {
        assertStates(top, "a running", "z running");
        expectLog("-x", "-y");
      }
    }
  }

  @Test
  @Tag("SU-9")
  void lastingFailureEndsWholeTree() {
    SupervisorSpec low =
        Supervisor.spec(Strategy.ONE_FOR_ONE).withIntensity(1, WINDOW).withChild(child("x"));
    var top =
        Supervisor.start(
            system,
            "top",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(1, WINDOW)
                .withChild(ChildSpec.supervisor("low", low)));
    for (int crash = 1; crash <= 3; crash++) {
      system.find("/top/low/x").map(SupervisorFixture::asCmd).orElseThrow().send(Command.crash());
      system.settle();
      assertTrue(top.isAlive(), "crash " + crash);
    }
    system.find("/top/low/x").map(SupervisorFixture::asCmd).orElseThrow().send(Command.crash());
    awaitEnd(top);
    assertEquals(0, children());
  }

  @Test
  @Tag("SU-9")
  void killedSupervisorEndsWithItsChildrenAndRestarts() {
    var top =
        Supervisor.start(
            system,
            "top",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withChild(
                    ChildSpec.supervisor(
                        "low", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("x")))));
    ActorRef<?> low = system.find("/top/low").orElseThrow();
    ActorRef<?> x = system.find("/top/low/x").orElseThrow();
    low.kill();
    awaitEnd(low);
    system.settle();
    assertTrue(!x.isAlive());
    assertStates(top, "low running");
    assertEquals("x", asCmd(system.find("/top/low/x").orElseThrow()).ask(new Command.GetId()));
  }
}
