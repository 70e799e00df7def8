package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.ExitReason;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests that supervisors trap exits, as in OTP.
class SupervisorLinkTest extends SupervisorFixture {

  @Test
  @Tag("SU-20")
  void crashOfLinkedActorDoesNotEndSupervisor() {
    var sup =
        Supervisor.start(
            system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("a")));
    var dyn = DynamicSupervisor.start(system, "dyn", DynamicSupervisor.spec());
    ActorRef<Command> a = ref(sup, "a");
    ActorRef<Command> b = DynamicSupervisor.startChild(dyn, child("b"));
    for (ActorRef<?> each : List.of(sup, dyn)) {
      ActorRef<Command> stranger = system.spawn(child("x").actor(new Start.Report()));
      stranger.send(new Command.Run(ctx -> ctx.link(each)));
      stranger.send(Command.crash());
      awaitEnd(stranger);
      system.settle();
    }
    assertTrue(a.isAlive());
    assertTrue(b.isAlive());
    assertStates(sup, "a running");
    Supervisor.terminateChild(sup, "a");
    GenServer.stop(sup);
    assertEquals(ExitReason.normal(), sup.exitReason().orElseThrow());
  }
}
