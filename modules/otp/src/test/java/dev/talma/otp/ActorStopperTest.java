package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.Restart;
import dev.talma.observation.SystemEvent;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests special cases of calls that stop an actor and wait for its end.
class ActorStopperTest extends SupervisorFixture {
  private static final SupervisorSpec EMPTY = Supervisor.spec(Strategy.ONE_FOR_ONE);

  @Test
  @Tag("GS-20")
  void serverStoppedAsCrashedDoesNotRestart() {
    ActorRef<Command> server = system.spawn("s", server("s").supervised(Restart.always()));
    ExitReason reason = ExitReason.crashed(new Command.Boom("enough"));
    GenServer.stop(server, reason);
    assertEquals(Optional.of(reason), server.exitReason());
    expectLog("+s", "-s");
  }

  private Actor<Command> server(String id) {
    return child(id).actor(new Start.Report());
  }

  @Test
  @Tag("GS-20")
  void stopEndsServerWhoseInitFailsAtEachRestart() {
    ActorRef<Command> server =
        system.spawn("s", server("s").supervised(Restart.always().backoff(Backoff.fixed(LONG))));
    var restarting = system.record(SystemEvent.Restarting.class);
    system.settle();
    onInit(
        "s",
        () -> {
          throw new Command.Boom("the database is down");
        });
    server.send(Command.crash());
    restarting.expect("a restart", event -> event.ref().equals(server));
    GenServer.stop(server);
    assertFalse(server.isAlive());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  @Tag("GS-20")
  void stopByLookupReferenceDoesNotWaitForNextActor(Kind kind) {
    var sup =
        Supervisor.start(
            system, "sup", EMPTY.withIntensity(1_000, LONG).withChild(child("a", kind)));
    ActorRef<Command> child = Supervisor.child(system, sup, child("a", kind));
    for (int i = 0; i < 100; i++) {
      ActorRef<Command> before = ref(sup, "a");
      GenServer.stop(child);
      assertFalse(before.isAlive());
      system.settle();
    }
    assertTrue(child.isAlive());
  }

  @Test
  @Tag("GS-20")
  void childCannotStopItsSupervisor() {
    var sup = Supervisor.start(system, "sup", EMPTY.withChild(child("a")));
    var refused = new CompletableFuture<Throwable>();
    ref(sup, "a")
        .send(
            new Command.Run(_ ->
                refused.complete(
                    assertThrows(IllegalStateException.class, () -> GenServer.stop(sup)))));
    assertTrue(refused.join().getMessage().contains("/sup"), refused.join().getMessage());
    system.settle();
    assertStates(sup, "a running");
  }

  @Test
  @Tag("TS-5")
  void taskCannotStopItsSupervisorAndMoreTasksCanStart() {
    TaskSupervisor tasks = TaskSupervisor.start(system, "tasks");
    Task<String> task =
        tasks.asyncNolink(() -> {
          assertThrows(IllegalStateException.class, () -> tasks.stop());
          return "refused";
        });
    assertEquals("refused", task.join());
    assertEquals(2, tasks.asyncNolink(() -> 2).join());
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  @Tag("SU-16")
  void childThatTerminatesItselfEndsAfterMessageInHand(Kind kind) {
    var sup = Supervisor.start(system, "sup", EMPTY.withChild(child("a", kind)));
    ActorRef<Command> child = ref(sup, "a");
    child.send(
        new Command.Run(_ -> {
          Supervisor.terminateChild(sup, "a");
          log("goes on");
        }));
    awaitEnd(child);
    expectLog("+a", "goes on", "-a");
    assertStates(sup, "a stopped");
  }

  @ParameterizedTest
  @EnumSource(Kind.class)
  @Tag("SU-16")
  void dynamicChildThatTerminatesItselfEndsAfterMessageInHand(Kind kind) {
    var sup = DynamicSupervisor.start(system, "sup", DynamicSupervisor.spec());
    ActorRef<Command> child = DynamicSupervisor.startChild(sup, child("a", kind));
    child.send(new Command.Run(ctx -> DynamicSupervisor.terminateChild(sup, ctx.self())));
    awaitEnd(child);
    expectLog("+a", "-a");
    assertEquals(0, DynamicSupervisor.countChildren(sup).specs());
  }

  @Test
  @Tag("SU-16")
  void callFromInitOfChildToItsSupervisorIsRefused() {
    var sup = Supervisor.start(system, "sup", EMPTY);
    onInit("a", () -> Supervisor.startChild(sup, child("b")));
    var failed =
        assertThrows(StartFailedException.class, () -> Supervisor.startChild(sup, child("a")));
    assertTrue(failed.getMessage().contains("nothing was done"), failed.getMessage());
    assertStates(sup);
  }

  @Test
  @Tag("SU-16")
  void callFromInitOfGrandchildToSupervisorIsRefused() {
    var sup = Supervisor.start(system, "sup", EMPTY);
    onInit("a", () -> Supervisor.terminateChild(sup, "low"));
    var low = ChildSpec.supervisor("low", EMPTY.withChild(child("a")));
    assertThrows(StartFailedException.class, () -> Supervisor.startChild(sup, low));
    assertStates(sup);
  }

  /// This test runs on virtual time: if the supervisor did not refuse the call, no timeout would
  /// kill the child, and the test would not end.
  @Test
  @Tag("SU-16")
  void callFromStoppingChildToItsSupervisorIsRefused() {
    var sup =
        Supervisor.start(
            system, "sup", EMPTY.withChild(child("a").withShutdown(Shutdown.infinity())));
    ActorRef<Command> child = ref(sup, "a");
    var gate = system.gate("the stop begins");
    child.send(
        new Command.Run(_ -> {
          gate.pass();
          assertThrows(IllegalStateException.class, () -> Supervisor.startChild(sup, child("b")));
          log("refused");
        }));
    gate.awaitArrival();
    Thread other = Thread.startVirtualThread(() -> Supervisor.terminateChild(sup, "a"));
    awaitStopping(child);
    gate.open();
    awaitEnd(child);
    assertTrue(log().contains("refused"));
    assertFalse(other.isInterrupted());
    assertStates(sup, "a stopped");
  }
}
