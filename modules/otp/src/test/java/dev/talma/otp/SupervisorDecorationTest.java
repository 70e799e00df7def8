package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// Tests supervisors with a child whose `withActor` function throws.
class SupervisorDecorationTest extends SupervisorFixture {

  private static final class BadDecoration extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  private static Actor<Command> refuse(Actor<Command> actor) {
    throw new BadDecoration();
  }

  @Test
  @Tag("SU-17")
  void startChildFailsWhenWithActorThrows() {
    var sup =
        Supervisor.start(
            system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE).withChild(child("a")));
    ActorRef<Command> a = ref(sup, "a");
    var failed =
        assertThrows(
            StartFailedException.class,
            () ->
                Supervisor.startChild(sup, child("b").withActor(SupervisorDecorationTest::refuse)));
    assertInstanceOf(BadDecoration.class, failed.getCause());
    assertTrue(a.isAlive());
    assertStates(sup, "a running");
  }

  @Test
  @Tag("SU-17")
  void dynamicStartChildFailsWhenWithActorThrows() {
    var sup = DynamicSupervisor.start(system, "dyn", DynamicSupervisor.spec());
    ActorRef<Command> a = DynamicSupervisor.startChild(sup, child("a"));
    var result =
        DynamicSupervisor.tryStartChild(
            sup, child("b").withActor(SupervisorDecorationTest::refuse));
    assertInstanceOf(StartResult.Failed.class, result);
    assertTrue(a.isAlive());
    assertEquals(
        "1 specs, 1 active, 0 supervisors, 1 workers",
        DynamicSupervisor.countChildren(sup).toString());
  }

  @Test
  @Tag("SU-17")
  void startOfTreeNamesChildWhoseWithActorThrows() {
    var spec =
        Supervisor.spec(Strategy.ONE_FOR_ONE)
            .withChild(child("a"))
            .withChild(child("b").withActor(SupervisorDecorationTest::refuse));
    var failed =
        assertThrows(StartFailedException.class, () -> Supervisor.start(system, "sup", spec));
    assertTrue(failed.getMessage().contains("\"b\""), failed.getMessage());
    expectLog("+a", "-a");
  }

  @Test
  @Tag("SU-17")
  void restartIsTriedAgainWhenWithActorThrows() {
    AtomicBoolean bad = new AtomicBoolean();
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ONE)
                .withIntensity(2, LONG)
                .withChild(child("a"))
                .withChild(
                    child("b").withActor(actor -> bad.getAndSet(false) ? refuse(actor) : actor)));
    ActorRef<Command> a = ref(sup, "a");
    bad.set(true);
    crash(sup, "b");
    assertStates(sup, "a running", "b running");
    assertSame(a, ref(sup, "a"));
  }
}
