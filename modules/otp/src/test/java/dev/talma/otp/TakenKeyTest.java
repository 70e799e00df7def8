package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.Context;
import dev.talma.ExitReason;
import dev.talma.Handler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests the restart of a dynamic child whose key another actor has taken meanwhile.
class TakenKeyTest extends SupervisorFixture {
  private static final Duration SECOND = Duration.ofSeconds(1);

  private final AtomicInteger initsOfFirst = new AtomicInteger();
  private UniqueRegistry<String, Command> keys;

  @BeforeEach
  void createRegistry() {
    keys = Registry.unique(system, "keys");
  }

  private ChildSpec<Command> room(String id, AtomicInteger inits) {
    return ChildSpec.<Command>handler(
            id,
            () ->
                new Handler<>() {
                  @Override
                  public void init(Context<Command> ctx) {
                    inits.incrementAndGet();
                    keys.register("lobby", ctx.self());
                  }

                  @Override
                  public void handle(Command command, Context<Command> ctx) {
                    throw new IllegalStateException("on purpose");
                  }
                })
        .withRestart(RestartType.TRANSIENT);
  }

  /// {@return a supervisor whose room has crashed, and restarts in a second}
  private ActorRef<DynamicSupervisor.Message> afterACrash(int limit) {
    var rooms =
        DynamicSupervisor.start(
            system,
            "rooms",
            DynamicSupervisor.spec().withIntensity(limit, LONG).withBackoff(Backoff.fixed(SECOND)));
    DynamicSupervisor.startChild(rooms, room("first", initsOfFirst)).send(Command.crash());
    system.settle();
    return rooms;
  }

  private ActorRef<Command> takeKey(ActorRef<DynamicSupervisor.Message> supervisor) {
    return DynamicSupervisor.startChild(supervisor, room("second", new AtomicInteger()));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  @Tag("DS-2")
  void childIsDroppedAfterAsManyAttemptsAsTheLimitAllows(int limit) {
    var rooms = afterACrash(limit);
    ActorRef<Command> second = takeKey(rooms);
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals(1 + limit, initsOfFirst.get());
    assertEquals(
        List.of("second running"), states(DynamicSupervisor.whichChildren(rooms).stream()));
    assertEquals(Optional.of(second), keys.lookup("lobby"));
  }

  @Test
  @Tag("DS-2")
  @Tag("SU-10")
  void repeatsLeaveTheLimitToRealCrashes() {
    var rooms = afterACrash(3);
    var _ = takeKey(rooms);
    system.advanceThrough(Duration.ofMinutes(1));
    for (int crash = 2; crash <= 4; crash++) {
      assertTrue(rooms.isAlive());
      keys.lookup("lobby").orElseThrow().send(Command.crash());
      system.advanceThrough(Duration.ofMinutes(1));
    }
    assertFalse(rooms.isAlive());
  }

  @Test
  @Tag("DS-2")
  void childComesBackIfTheSiblingEndsInTime() {
    var rooms = afterACrash(3);
    ActorRef<Command> second = takeKey(rooms);
    system.advanceToNext();
    assertEquals(2, initsOfFirst.get());
    second.stop();
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals(List.of("first running"), states(DynamicSupervisor.whichChildren(rooms).stream()));
  }

  @Test
  @Tag("SU-10")
  void keyOfAStrangerStillCountsForTheLimit() {
    var rooms = afterACrash(3);
    var _ = takeKey(DynamicSupervisor.start(system, "others", DynamicSupervisor.spec()));
    system.advanceThrough(Duration.ofMinutes(1));
    assertEquals(Optional.of(ExitReason.shutdown()), rooms.exitReason());
    assertEquals(4, initsOfFirst.get());
  }
}
