package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import dev.talma.otp.ChildException.Problem;
import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests what a supervisor answers while the clean-up of its child `a` runs.
class SupervisorEndingChildTest extends SupervisorFixture {
  private static final Command NORMAL_END = new Command.End(ExitReason.normal());

  private ActorRef<Supervisor.Message> supervisor(Strategy strategy) {
    return Supervisor.start(system, "sup", Supervisor.spec(strategy));
  }

  /// Ends the child `a`, and holds it in its clean-up.
  private Gate endSlowly(ActorRef<Command> a, Command end) {
    Gate gate = system.gate("clean-up");
    onCleanUp("a", gate::pass);
    a.send(end);
    gate.awaitArrival();
    return gate;
  }

  private static void assertRefused(Problem problem, Executable call) {
    assertEquals(problem, assertThrows(ChildException.class, call).problem());
  }

  private void assertChangesRefused(ActorRef<Supervisor.Message> sup, String id, Problem problem) {
    assertRefused(problem, () -> Supervisor.restartChild(sup, id));
    assertRefused(problem, () -> Supervisor.deleteChild(sup, id));
    assertRefused(Problem.ALREADY_STARTED, () -> Supervisor.startChild(sup, child(id)));
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVER", "HANDLER"})
  @Tag("SU-18")
  void crashedChildIsRestartingForAllCalls(Kind kind) {
    var sup = supervisor(Strategy.ONE_FOR_ONE);
    var a = Supervisor.startChild(sup, child("a", kind).withRestart(RestartType.TRANSIENT));
    Gate gate = endSlowly(a, Command.crash());
    assertStates(sup, "a restarting");
    assertChangesRefused(sup, "a", Problem.RESTARTING);
    gate.open();
    system.settle();
    assertStates(sup, "a running");
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SU-18")
  void permanentChildThatStopsIsRestartingForAllCalls(Kind kind) {
    var sup = supervisor(Strategy.ONE_FOR_ONE);
    endSlowly(Supervisor.startChild(sup, child("a", kind)), NORMAL_END);
    assertStates(sup, "a restarting");
    assertChangesRefused(sup, "a", Problem.RESTARTING);
  }

  @ParameterizedTest
  @EnumSource
  @Tag("SU-18")
  void transientChildThatStopsRunsUntilItsEnd(Kind kind) {
    var sup = supervisor(Strategy.REST_FOR_ONE);
    var a = Supervisor.startChild(sup, child("a", kind).withRestart(RestartType.TRANSIENT));
    var _ = Supervisor.startChild(sup, child("b"));
    Gate gate = endSlowly(a, NORMAL_END);
    assertStates(sup, "a running", "b running");
    assertEquals(2, Supervisor.countChildren(sup).active());
    assertChangesRefused(sup, "a", Problem.RUNNING);
    gate.open();
    awaitEnd(a);
    assertStates(sup, "a stopped", "b running");
  }

  @ParameterizedTest
  @EnumSource(names = {"REST_FOR_ONE", "ONE_FOR_ALL"})
  @Tag("SU-18")
  void siblingsThatRestartWithChildAreRestartingToo(Strategy strategy) {
    var sup = supervisor(strategy);
    var _ = Supervisor.startChild(sup, child("first"));
    var a = Supervisor.startChild(sup, child("a"));
    var _ = Supervisor.startChild(sup, child("b"));
    Gate gate = endSlowly(a, Command.crash());
    boolean isAll = strategy == Strategy.ONE_FOR_ALL;
    assertStates(sup, isAll ? "first restarting" : "first running", "a restarting", "b restarting");
    assertEquals(isAll ? 0 : 1, Supervisor.countChildren(sup).active());
    assertChangesRefused(sup, "b", Problem.RESTARTING);
    gate.open();
    system.settle();
    assertStates(sup, "first running", "a running", "b running");
  }

  @Test
  @Tag("SU-18")
  void restartOfEndingTemporaryChildWaitsForItsCleanUp() {
    var sup = supervisor(Strategy.ONE_FOR_ONE);
    var a = Supervisor.startChild(sup, child("a").withRestart(RestartType.TEMPORARY));
    Gate gate = endSlowly(a, Command.crash());
    assertStates(sup, "a stopped");
    assertRefused(Problem.ALREADY_PRESENT, () -> Supervisor.startChild(sup, child("a")));
    CompletableFuture<ActorRef<?>> next =
        CompletableFuture.supplyAsync(
            () -> Supervisor.restartChild(sup, "a"), Thread::startVirtualThread);
    system.await(
        "the shutdown timeout of the child runs",
        () -> system.time().untilNext().filter(Duration.ofSeconds(5)::equals).isPresent());
    assertFalse(next.isDone());
    gate.open();
    assertEquals("/sup/a", next.join().path());
    assertFalse(a.isAlive());
    system.settle();
    assertStates(sup, "a running");
  }

  @Test
  @Tag("SU-18")
  void childCannotRestartItselfInItsCleanUp() {
    var sup = supervisor(Strategy.ONE_FOR_ONE);
    var a = Supervisor.startChild(sup, child("a").withRestart(RestartType.TEMPORARY));
    onCleanUp(
        "a",
        () -> {
          assertThrows(IllegalStateException.class, () -> Supervisor.restartChild(sup, "a"));
          log("refused");
        });
    a.send(NORMAL_END);
    awaitEnd(a);
    expectLog("+a", "-a", "refused");
    assertStates(sup);
  }

  @Test
  @Tag("SU-18")
  void dynamicSupervisorDoesNotListStoppingChildAsRestarting() {
    var sup = DynamicSupervisor.start(system, "sup", DynamicSupervisor.spec());
    var a = DynamicSupervisor.startChild(sup, child("a").withRestart(RestartType.TRANSIENT));
    endSlowly(a, NORMAL_END);
    assertEquals(List.of("a running"), states(DynamicSupervisor.whichChildren(sup).stream()));
    assertEquals(1, DynamicSupervisor.countChildren(sup).active());
  }
}
