package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.NoProcessException;
import dev.talma.otp.ChildException.Problem;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the calls that change the children of a running supervisor.
class SupervisorControlTest extends SupervisorFixture {
  private static final Duration WAIT = Duration.ofSeconds(1);

  /// The state of a child before the call.
  enum State {
    RUNNING,
    STOPPED,
    RESTARTING,
    UNKNOWN
  }

  /// A call that changes a child.
  enum Call {
    START,
    TERMINATE,
    RESTART,
    DELETE
  }

  private ActorRef<Supervisor.Message> withChildIn(State state) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withBackoff(Backoff.fixed(WAIT))
                .withChild(child("other")));
    if (state != State.UNKNOWN) {
      ActorRef<Command> a = Supervisor.startChild(sup, child("a"));
      switch (state) {
        case STOPPED -> Supervisor.terminateChild(sup, "a");
        case RESTARTING -> {
          a.send(Command.crash());
          awaitEnd(a);
          system.settle();
        }
        default -> assertTrue(a.isAlive());
      }
    }
    return sup;
  }

  static Stream<Arguments> calls() {
    return Stream.of(
        Arguments.of(State.RUNNING, Call.START, Optional.of(Problem.ALREADY_STARTED), "running"),
        Arguments.of(State.STOPPED, Call.START, Optional.of(Problem.ALREADY_PRESENT), "stopped"),
        Arguments.of(
            State.RESTARTING, Call.START, Optional.of(Problem.ALREADY_STARTED), "restarting"),
        Arguments.of(State.UNKNOWN, Call.START, Optional.empty(), "running"),
        Arguments.of(State.RUNNING, Call.TERMINATE, Optional.empty(), "stopped"),
        Arguments.of(State.STOPPED, Call.TERMINATE, Optional.empty(), "stopped"),
        Arguments.of(State.RESTARTING, Call.TERMINATE, Optional.empty(), "stopped"),
        Arguments.of(State.UNKNOWN, Call.TERMINATE, Optional.of(Problem.NOT_FOUND), ""),
        Arguments.of(State.RUNNING, Call.RESTART, Optional.of(Problem.RUNNING), "running"),
        Arguments.of(State.STOPPED, Call.RESTART, Optional.empty(), "running"),
        Arguments.of(State.RESTARTING, Call.RESTART, Optional.of(Problem.RESTARTING), "restarting"),
        Arguments.of(State.UNKNOWN, Call.RESTART, Optional.of(Problem.NOT_FOUND), ""),
        Arguments.of(State.RUNNING, Call.DELETE, Optional.of(Problem.RUNNING), "running"),
        Arguments.of(State.STOPPED, Call.DELETE, Optional.empty(), ""),
        Arguments.of(State.RESTARTING, Call.DELETE, Optional.of(Problem.RESTARTING), "restarting"),
        Arguments.of(State.UNKNOWN, Call.DELETE, Optional.of(Problem.NOT_FOUND), ""));
  }

  @ParameterizedTest(name = "{1} of one that is {0}: {2}")
  @MethodSource("calls")
  @Tag("SU-16")
  void eachCallDependsOnStateOfChild(
      State state, Call call, Optional<Problem> problem, String then) {
    var sup = withChildIn(state);
    if (problem.isPresent()) {
      var refused = assertThrows(ChildException.class, () -> make(sup, call));
      assertEquals(problem.get(), refused.problem());
      assertTrue(String.valueOf(refused.getMessage()).contains("a"), refused.getMessage());
    } else {
      make(sup, call);
    }
    if (then.isEmpty()) {
      assertStates(sup, "other running");
    } else {
      assertStates(sup, "other running", "a " + then);
    }
    system.advance(WAIT); // a child that waits for its restart restarts now
    if (then.isEmpty()) {
      assertStates(sup, "other running");
    } else {
      assertStates(sup, "other running", "a " + (then.equals("restarting") ? "running" : then));
    }
  }

  private void make(ActorRef<Supervisor.Message> sup, Call call) {
    switch (call) {
      case START -> assertTrue(Supervisor.startChild(sup, child("a")).isAlive());
      case TERMINATE -> Supervisor.terminateChild(sup, "a");
      case RESTART -> assertTrue(Supervisor.restartChild(sup, "a").isAlive());
      case DELETE -> Supervisor.deleteChild(sup, "a");
    }
  }

  @Test
  @Tag("SU-16")
  void terminatedTemporaryChildIsForgotten() {
    var sup = withChildIn(State.UNKNOWN);
    ActorRef<Command> a = Supervisor.startChild(sup, child("a").withRestart(RestartType.TEMPORARY));
    Supervisor.terminateChild(sup, "a");
    assertFalse(a.isAlive());
    assertStates(sup, "other running");
  }

  @Test
  @Tag("SU-16")
  void terminateChildDoesNotCountAsRestart() {
    var sup = withChildIn(State.RUNNING);
    for (int i = 0; i < 5; i++) {
      Supervisor.terminateChild(sup, "a");
      var _ = Supervisor.restartChild(sup, "a");
    }
    assertStates(sup, "other running", "a running");
  }

  @Test
  @Tag("SU-16")
  void addedChildIsLastInOrderAndRestarts() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.REST_FOR_ONE).withChild(child("a")).withChild(child("b")));
    var _ = Supervisor.startChild(sup, child("c"));
    takeLog();
    crash(sup, "b");
    expectLog("-b", "-c", "+b", "+c");
    GenServer.stop(sup);
    expectLog("-c", "-b", "-a");
  }

  @Test
  @Tag("SU-18")
  void whichChildrenHasNoReferenceToCrashedChild() {
    Gate gate = system.gate("clean-up");
    onCleanUp("a", gate::pass);
    var sup =
        Supervisor.start(
            system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("a")));
    ActorRef<Command> running = Supervisor.child(system, sup, child("a"));
    running.send(Command.crash());
    gate.awaitArrival();
    assertFalse(running.isAlive());
    assertStates(sup, "a restarting");
    assertEquals(0, Supervisor.countChildren(sup).active());
    gate.open();
    system.settle();
    assertStates(sup, "a running");
  }

  @Test
  @Tag("SU-18")
  void countChildrenCountsSpecsAndRunningChildren() {
    var sup = withChildIn(State.STOPPED);
    var _ =
        Supervisor.startChild(
            sup, ChildSpec.supervisor("low", Supervisor.spec(Strategy.ONE_FOR_ONE)));
    assertEquals(
        "3 specs, 2 active, 1 supervisors, 2 workers", Supervisor.countChildren(sup).toString());
  }

  @Test
  @Tag("SU-16")
  void actorOutsideOfTreeCanCallSupervisor() {
    var sup = withChildIn(State.UNKNOWN);
    var probe = system.<String>probe("probe");
    ActorRef<Command> user =
        system.spawn(
            "user",
            (mailbox, ctx) -> probe.ref().send(Supervisor.startChild(sup, child("a")).path()));
    probe.expect("/sup/a");
    awaitEnd(user);
  }

  @Test
  @Tag("SU-16")
  void callToEndedSupervisorThrowsNoProcess() {
    var sup = withChildIn(State.RUNNING);
    GenServer.stop(sup);
    assertThrows(NoProcessException.class, () -> Supervisor.whichChildren(sup));
    assertThrows(NoProcessException.class, () -> Supervisor.startChild(sup, child("x")));
    assertThrows(NoProcessException.class, () -> Supervisor.terminateChild(sup, "a"));
  }

  // --- references to children

  @Test
  @Tag("SU-19")
  void childReferenceLeadsToPresentChild() {
    ChildSpec<Command> a = child("a");
    var spec = Supervisor.spec(Strategy.ONE_FOR_ONE).withIntensity(9, LONG);
    var low = ChildSpec.supervisor("low", spec.withChild(a));
    var top = Supervisor.start(system, "top", spec.withChild(low));
    ActorRef<Supervisor.Message> lowRef = Supervisor.child(system, top, low);
    ActorRef<Command> ref = Supervisor.child(system, lowRef, a);
    assertEquals("/top/low/a", ref.path());
    assertEquals("a", ref.ask(new Command.GetId()));
    ref.send(Command.crash());
    system.settle();
    assertEquals("a", ref.ask(new Command.GetId()));
    GenServer.stop(lowRef); // a permanent supervisor restarts with its children
    system.settle();
    assertEquals("a", ref.ask(new Command.GetId()));
    assertStates(lowRef, "a running");
    Supervisor.terminateChild(lowRef, "a");
    assertFalse(ref.isAlive());
    assertEquals("/top/low/a", ref.path());
    assertThrows(NoProcessException.class, () -> ref.ask(new Command.GetId()));
  }

  @Test
  @Tag("SU-19")
  void siblingReferenceLeadsToSibling() {
    ChildSpec<Command> a = child("a");
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(a).withChild(child("b")));
    ref(sup, "b")
        .send(
            new Command.Run(
                ctx -> log("it is " + Supervisor.sibling(ctx, a).ask(new Command.GetId()))));
    expectLog("+a", "+b", "it is a");
  }
}
