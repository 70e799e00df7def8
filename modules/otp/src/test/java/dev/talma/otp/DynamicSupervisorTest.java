package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.observation.SystemEvent;
import dev.talma.otp.ChildException.Problem;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests dynamic supervisors.
class DynamicSupervisorTest extends SupervisorFixture {
  private static final DynamicSupervisorSpec SPEC = DynamicSupervisor.spec();
  private static final Duration SECOND = Duration.ofSeconds(1);

  private ActorRef<DynamicSupervisor.Message> start(DynamicSupervisorSpec spec) {
    return DynamicSupervisor.start(system, "dyn", spec);
  }

  private static List<String> statesOf(ActorRef<DynamicSupervisor.Message> sup) {
    return states(DynamicSupervisor.whichChildren(sup).stream());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  @Tag("DS-1")
  void childrenStartAndEndAtAnyTime(Kind kind) {
    var sup = start(SPEC);
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a", kind));
    ActorRef<Command> b = DynamicSupervisor.startChild(sup, child("b", kind));
    assertEquals("/dyn/a", a.path());
    assertEquals("b", b.ask(new Command.GetId()));
    assertEquals(List.of("a running", "b running"), statesOf(sup));
    DynamicSupervisor.terminateChild(sup, a);
    assertFalse(a.isAlive());
    assertEquals(List.of("b running"), statesOf(sup));
    var refused =
        assertThrows(ChildException.class, () -> DynamicSupervisor.terminateChild(sup, a));
    assertEquals(Problem.NOT_FOUND, refused.problem());
    assertEquals(
        "1 specs, 1 active, 0 supervisors, 1 workers",
        DynamicSupervisor.countChildren(sup).toString());
  }

  @Test
  @Tag("DS-1")
  void secondChildWithSameIdGetsGeneratedName() {
    var sup = start(SPEC);
    ActorRef<Command> first = DynamicSupervisor.startChild(sup, child("a"));
    ActorRef<Command> second = DynamicSupervisor.startChild(sup, child("a"));
    assertEquals(List.of("a running", "a running"), statesOf(sup));
    DynamicSupervisor.terminateChild(sup, first);
    assertTrue(second.isAlive());
    ActorRef<Command> third = DynamicSupervisor.startChild(sup, child("a"));
    assertEquals("/dyn/a", third.path()); // the name is free again
  }

  @ParameterizedTest
  @EnumSource(RestartType.class)
  @Tag("DS-2")
  void crashedChildRestartsAloneOrIsForgotten(RestartType type) {
    var sup = start(SPEC.withIntensity(9, LONG));
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a").withRestart(type));
    ActorRef<Command> b = DynamicSupervisor.startChild(sup, child("b"));
    a.send(Command.crash());
    awaitEnd(a);
    system.settle();
    assertTrue(b.isAlive());
    if (type == RestartType.TEMPORARY) {
      assertEquals(List.of("b running"), statesOf(sup));
      return;
    }
    assertEquals(List.of("a running", "b running"), statesOf(sup));
    ActorRef<Command> again = asCmd(system.find("/dyn/a").orElseThrow());
    again.send(new Command.End(ExitReason.normal()));
    awaitEnd(again);
    system.settle();
    assertEquals(
        type == RestartType.PERMANENT ? List.of("a running", "b running") : List.of("b running"),
        statesOf(sup));
  }

  @Test
  @Tag("DS-2")
  void supervisorEndsWithAllChildrenWhenRestartLimitIsReached() {
    var sup = start(SPEC);
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a"));
    ActorRef<Command> b = DynamicSupervisor.startChild(sup, child("b"));
    var stopped = system.record(SystemEvent.Stopped.class);
    a.send(Command.crash());
    b.send(Command.crash());
    awaitEnd(sup);
    assertEquals(ExitReason.shutdown(), stopped.expect("dyn", e -> e.ref().equals(sup)).reason());
    assertEquals(0, system.counters().live());
  }

  @Test
  @Tag("DS-3")
  void startBeyondMaximumOfChildrenIsRefused() {
    var sup = start(SPEC.withMaxChildren(2).withBackoff(Backoff.fixed(Duration.ofSeconds(1))));
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a"));
    var _ = DynamicSupervisor.startChild(sup, child("b"));
    a.send(Command.crash());
    system.settle();
    assertEquals(List.of("a restarting", "b running"), statesOf(sup));
    var refused =
        assertThrows(ChildException.class, () -> DynamicSupervisor.startChild(sup, child("c")));
    assertEquals(Problem.MAX_CHILDREN, refused.problem());
    system.advance(Duration.ofSeconds(1));
    DynamicSupervisor.terminateChild(sup, system.find("/dyn/a").orElseThrow());
    assertTrue(DynamicSupervisor.startChild(sup, child("c")).isAlive());
  }

  @Test
  @Tag("DS-3")
  void failedOrIgnoredStartLeavesNoChild() {
    var sup = start(SPEC);
    onInit(
        "a",
        () -> {
          throw new Command.Boom("no");
        });
    assertInstanceOf(StartResult.Failed.class, DynamicSupervisor.tryStartChild(sup, child("a")));
    onInit(
        "a",
        () -> {
          throw new Says(GenServer.ignore());
        });
    assertEquals(new StartResult.Ignored<>(), DynamicSupervisor.tryStartChild(sup, child("a")));
    assertEquals(List.of(), statesOf(sup));
    assertThrows(
        IllegalArgumentException.class,
        () ->
            DynamicSupervisor.startChild(
                sup, child("a").withRestart(RestartType.TEMPORARY).withSignificant(true)));
  }

  @Test
  @Tag("DS-2")
  void failedRestartIsTriedAgainAndIgnoredChildIsForgotten() {
    var sup = start(SPEC.withIntensity(9, LONG));
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a"));
    int[] left = {3};
    onInit(
        "a",
        () -> {
          if (left[0]-- > 0) {
            throw new Command.Boom("no");
          }
        });
    a.send(Command.crash());
    system.settle();
    assertEquals(List.of("a running"), statesOf(sup));
    onInit(
        "a",
        () -> {
          throw new Says(GenServer.ignore());
        });
    asCmd(system.find("/dyn/a").orElseThrow()).send(Command.crash());
    system.settle();
    assertEquals(List.of(), statesOf(sup));
  }

  @Test
  @Tag("DS-4")
  void childrenStopTogetherEachWithItsOwnShutdown() {
    var sup = start(SPEC);
    List<ActorRef<Command>> slow = new ArrayList<>();
    for (int i = 0; i < 5; i++) {
      slow.add(
          DynamicSupervisor.startChild(
              sup, child("slow-" + i).withShutdown(Shutdown.within(Duration.ofSeconds(3)))));
    }
    ActorRef<Command> slower =
        DynamicSupervisor.startChild(
            sup, child("slower").withShutdown(Shutdown.within(Duration.ofSeconds(4))));
    ActorRef<Command> quick = DynamicSupervisor.startChild(sup, child("quick"));
    ActorRef<Command> brutal =
        DynamicSupervisor.startChild(sup, child("brutal").withShutdown(Shutdown.brutalKill()));
    slow.forEach(this::hold);
    hold(slower);
    hold(brutal);
    sup.stop();
    awaitEnd(quick);
    awaitEnd(brutal);
    system.time().awaitTimers(1);
    system.time().advance(Duration.ofSeconds(3).minusNanos(1));
    slow.forEach(each -> assertTrue(each.isAlive()));
    system.time().advance(Duration.ofNanos(1));
    slow.forEach(this::awaitEnd);
    assertTrue(slower.isAlive());
    system.time().advance(Duration.ofSeconds(1));
    awaitEnd(sup);
    assertEquals(0, system.counters().live());
    assertEquals(0, system.time().pending());
  }

  @Test
  @Tag("DS-1")
  void dynamicSupervisorCanBeAChild() {
    ChildSpec<DynamicSupervisor.Message> sessions = ChildSpec.supervisor("sessions", SPEC);
    var top =
        Supervisor.start(system, "top", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(sessions));
    ActorRef<DynamicSupervisor.Message> ref = Supervisor.child(system, top, sessions);
    ActorRef<Command> a = DynamicSupervisor.startChild(ref, child("a"));
    assertEquals("/top/sessions/a", a.path());
    var _ =
        DynamicSupervisor.startChild(
            ref, ChildSpec.supervisor("b", Supervisor.spec(Strategy.ONE_FOR_ONE)));
    assertEquals(
        "2 specs, 2 active, 1 supervisors, 1 workers",
        DynamicSupervisor.countChildren(ref).toString());
    GenServer.stop(top);
    assertFalse(a.isAlive());
  }

  @Test
  @Tag("DS-1")
  void supervisorCanBeSpawnedAsAnActor() {
    ActorRef<DynamicSupervisor.Message> sup = system.spawn("dyn", DynamicSupervisor.actor(SPEC));
    assertTrue(DynamicSupervisor.startChild(sup, child("a")).isAlive());
  }

  @Test
  @Tag("DS-5")
  void childThatWaitsForRestartIsTerminatedByItsFormerReference() {
    var sup =
        start(SPEC.withMaxChildren(1).withIntensity(9, LONG).withBackoff(Backoff.fixed(SECOND)));
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a"));
    a.send(Command.crash());
    awaitEnd(a);
    system.settle();
    assertEquals(List.of("a restarting"), statesOf(sup));
    DynamicSupervisor.terminateChild(sup, a);
    assertEquals(List.of(), statesOf(sup));
    ActorRef<Command> b = DynamicSupervisor.startChild(sup, child("b"));
    system.advance(SECOND.multipliedBy(5));
    assertEquals(List.of("b running"), statesOf(sup));
    b.send(Command.crash());
    awaitEnd(b);
    system.settle();
    system.advance(SECOND.multipliedBy(5));
    assertEquals(List.of("b running"), statesOf(sup));
    assertThrows(ChildException.class, () -> DynamicSupervisor.terminateChild(sup, b));
  }

  @Test
  @Tag("DS-5")
  void childWhoseRestartFailsIsTerminatedByItsFormerReference() {
    var sup = start(SPEC.withIntensity(9, LONG).withBackoff(Backoff.fixed(SECOND)));
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a"));
    onInit(
        "a",
        () -> {
          throw new Command.Boom("again");
        });
    a.send(Command.crash());
    awaitEnd(a);
    system.settle();
    system.advance(SECOND.multipliedBy(2));
    assertEquals(List.of("a restarting"), statesOf(sup));
    DynamicSupervisor.terminateChild(sup, a);
    initNormally("a");
    system.advance(SECOND.multipliedBy(5));
    assertEquals(List.of(), statesOf(sup));
  }

  @Test
  @Tag("DS-1")
  void childIsTerminatedByReferenceThatLooksItUp() {
    var sup = start(SPEC);
    UniqueRegistry<String, Command> names = Registry.unique(system, "names");
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a"));
    names.register("anna", a);
    DynamicSupervisor.terminateChild(sup, names.via("anna"));
    assertFalse(a.isAlive());
    assertEquals(List.of(), statesOf(sup));
    ActorRef<Command> another = DynamicSupervisor.startChild(sup, child("a")); // with the same path
    assertThrows(ChildException.class, () -> DynamicSupervisor.terminateChild(sup, a));
    assertThrows(
        ChildException.class, () -> DynamicSupervisor.terminateChild(sup, names.via("anna")));
    assertTrue(another.isAlive());
  }
}
