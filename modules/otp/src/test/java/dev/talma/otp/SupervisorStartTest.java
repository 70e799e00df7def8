package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorRef;
import dev.talma.Backoff;
import dev.talma.ExitReason;
import dev.talma.Overflow;
import dev.talma.observation.SystemEvent;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the start of supervisors and children, and failed starts.
class SupervisorStartTest extends SupervisorFixture {
  private static final SupervisorSpec EMPTY = Supervisor.spec(Strategy.ONE_FOR_ONE);
  private static final Command.Boom BOOM = new Command.Boom("on purpose");

  @ParameterizedTest
  @EnumSource(
      value = Kind.class,
      names = {"SERVER", "HANDLER"})
  @Tag("SU-1")
  void nextChildStartsAfterInitOfChildBefore(Kind kind) {
    var gate = system.gate("init of a");
    onInit("a", gate::pass);
    var started =
        CompletableFuture.supplyAsync(() ->
            Supervisor.start(
                system, "sup", EMPTY.withChild(child("a", kind)).withChild(child("b", kind))));
    gate.awaitArrival();
    assertFalse(started.isDone());
    assertEquals(List.of(), log());
    assertTrue(system.find("/sup/b").isEmpty());
    gate.open();
    assertStates(started.join(), "a running", "b running");
    expectLog("+a", "+b");
  }

  @Test
  @Tag("SU-6")
  void idOfChildIsAnyText() {
    var sup = Supervisor.start(system, "sup", EMPTY.withChild(child("room 1/a")));
    assertStates(sup, "room 1/a running");
    assertEquals("room 1/a", system.find("/sup/room 1%2Fa").orElseThrow().name());
  }

  @Test
  @Tag("SU-6")
  void supervisorOwnsChildrenAndNamesThemById() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            EMPTY
                .withChild(child("a"))
                .withChild(ChildSpec.supervisor("low", EMPTY.withChild(child("b", Kind.LOOP)))));
    assertEquals("/sup/a", ref(sup, "a").path());
    assertTrue(system.find("/sup/low/b").isPresent());
    assertEquals(
        List.of(ChildType.WORKER, ChildType.SUPERVISOR),
        Supervisor.whichChildren(sup).stream().map(ChildInfo::type).toList());
    assertEquals(
        "2 specs, 2 active, 1 supervisors, 1 workers", Supervisor.countChildren(sup).toString());
  }

  @Test
  @Tag("SU-6")
  void sysInspectsSupervisor() {
    var sup = Supervisor.start(system, "sup", EMPTY.withChild(child("a")));
    assertEquals(SupervisorServer.class, Sys.getStatus(sup).behaviour());
    assertEquals("1 child", Sys.getState(sup).toString());
    GenServer.stop(sup);
    assertFalse(sup.isAlive());
    expectLog("+a", "-a");
  }

  @Test
  @Tag("SU-6")
  void supervisorCanBeSpawnedAsAnActor() {
    ActorRef<Supervisor.Message> sup =
        system.spawn("sup", Supervisor.actor(EMPTY.withChild(child("a"))));
    assertStates(sup, "a running");
    sup.stop();
    awaitEnd(sup);
    expectLog("+a", "-a");
  }

  // --- each result of init × each way to start

  /// The result of a child's `init`.
  enum Outcome {
    OK,
    IGNORE,
    STOP,
    THROW
  }

  private void prepare(String id, Outcome outcome) {
    switch (outcome) {
      case OK -> initNormally(id);
      case IGNORE -> onInit(id, () -> says(GenServer::ignore));
      case STOP -> onInit(id, () -> says(() -> GenServer.stopInit(ExitReason.shutdown("no"))));
      case THROW ->
          onInit(
              id,
              () -> {
                throw BOOM;
              });
    }
  }

  private static void says(Supplier<InitResult<String>> result) {
    throw new Says(result.get());
  }

  static Stream<Arguments> outcomes() {
    return Stream.of(Outcome.values())
        .flatMap(outcome ->
            Stream.of(RestartType.PERMANENT, RestartType.TEMPORARY)
                .map(type -> Arguments.of(outcome, type)));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("outcomes")
  @Tag("SU-2")
  @Tag("SU-3")
  void initOfChildDecidesStartOfSupervisor(Outcome outcome, RestartType type) {
    prepare("b", outcome);
    SupervisorSpec spec =
        EMPTY.withChild(child("a")).withChild(child("b").withRestart(type)).withChild(child("c"));
    switch (outcome) {
      case OK -> assertStates(Supervisor.start(system, "sup", spec), all("b running"));
      case IGNORE ->
          assertStates(
              Supervisor.start(system, "sup", spec),
              type == RestartType.TEMPORARY
                  ? new String[] {"a running", "c running"}
                  : all("b stopped"));
      case STOP, THROW -> {
        var failure =
            assertThrows(StartFailedException.class, () -> Supervisor.start(system, "sup", spec));
        assertTrue(
            failure.getMessage().contains("\"b\"") && failure.getMessage().contains("/sup"),
            failure.getMessage());
        var ofChild = assertInstanceOf(StartFailedException.class, failure.getCause());
        if (outcome == Outcome.THROW) {
          assertSame(BOOM, ofChild.getCause());
        } else {
          assertEquals(ExitReason.shutdown("no"), ofChild.reason());
        }
        expectLog("+a", "-a");
        initNormally("b");
        assertStates(Supervisor.start(system, "sup", spec), all("b running")); // the name is free
      }
    }
  }

  private static String[] all(String b) {
    return new String[] {"a running", b, "c running"};
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("outcomes")
  @Tag("SU-3")
  @Tag("SU-17")
  void initOfChildDecidesResultOfStartChild(Outcome outcome, RestartType type) {
    var sup = Supervisor.start(system, "sup", EMPTY.withChild(child("a")));
    prepare("b", outcome);
    StartResult<Command> result = Supervisor.tryStartChild(sup, child("b").withRestart(type));
    switch (outcome) {
      case OK -> {
        assertEquals("b", ((StartResult.Started<Command>) result).ref().ask(new Command.GetId()));
        assertStates(sup, "a running", "b running");
      }
      case IGNORE -> {
        assertEquals(new StartResult.Ignored<>(), result);
        assertEquals(type == RestartType.TEMPORARY ? 1 : 2, states(sup).size());
      }
      case STOP -> {
        assertEquals(new StartResult.Failed<>(ExitReason.shutdown("no")), result);
        assertStates(sup, "a running");
      }
      case THROW -> {
        assertEquals(new StartResult.Failed<>(ExitReason.crashed(BOOM)), result);
        assertStates(sup, "a running");
        var failure =
            assertThrows(
                StartFailedException.class,
                () -> Supervisor.startChild(sup, child("b").withRestart(type)));
        assertSame(BOOM, failure.getCause());
      }
    }
  }

  @ParameterizedTest
  @EnumSource(Outcome.class)
  @Tag("SU-3")
  @Tag("SU-17")
  void initOfChildDecidesResultOfRestartChild(Outcome outcome) {
    var sup = Supervisor.start(system, "sup", EMPTY.withChild(child("b")));
    Supervisor.terminateChild(sup, "b");
    prepare("b", outcome);
    StartResult<?> result = Supervisor.tryRestartChild(sup, "b");
    switch (outcome) {
      case OK -> assertInstanceOf(StartResult.Started.class, result);
      case IGNORE -> assertEquals(new StartResult.Ignored<>(), result);
      case STOP -> assertEquals(new StartResult.Failed<>(ExitReason.shutdown("no")), result);
      case THROW -> assertEquals(new StartResult.Failed<>(ExitReason.crashed(BOOM)), result);
    }
    assertStates(sup, outcome == Outcome.OK ? "b running" : "b stopped");
  }

  @ParameterizedTest
  @EnumSource(Outcome.class)
  @Tag("SU-3")
  @Tag("SU-10")
  void initOfChildDecidesResultOfRestart(Outcome outcome) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            EMPTY.withIntensity(3, LONG).withChild(child("a")).withChild(child("b")));
    takeLog();
    prepare("b", outcome);
    ref(sup, "b").send(Command.crash());
    switch (outcome) {
      case OK -> {
        expectLog("-b", "+b");
        assertStates(sup, "a running", "b running");
      }
      case IGNORE -> {
        expectLog("-b");
        assertStates(sup, "a running", "b stopped");
      }
      case STOP, THROW -> { // each failed start counts as a restart
        awaitEnd(sup);
        expectLog("-b", "-a");
      }
    }
  }

  // --- restarts that fail

  @Test
  @Tag("SU-10")
  void failedRestartIsTriedAgainUntilItSucceeds() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            EMPTY.withIntensity(10, LONG).withChild(child("a")).withChild(child("b")));
    int[] left = {4};
    onInit(
        "a",
        () -> {
          if (left[0]-- > 0) {
            throw BOOM;
          }
        });
    crash(sup, "a");
    assertStates(sup, "a running", "b running");
    assertEquals(-1, left[0]);
  }

  @ParameterizedTest
  @EnumSource(
      value = Strategy.class,
      names = {"ONE_FOR_ALL", "REST_FOR_ONE"})
  @Tag("SU-10")
  void failedStartWithinGroupRestartIsTriedAgain(Strategy strategy) {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(strategy)
                .withIntensity(10, LONG)
                .withChild(child("a"))
                .withChild(child("b"))
                .withChild(child("c")));
    takeLog();
    int[] left = {1};
    onInit(
        "b",
        () -> {
          if (left[0]-- > 0) {
            throw BOOM;
          }
        });
    crash(sup, "a");
    if (strategy == Strategy.ONE_FOR_ALL) {
      expectLog("-a", "-c", "-b", "+a", "-a", "+a", "+b", "+c");
    } else {
      expectLog("-a", "-c", "-b", "+a", "+b", "+c");
    }
    assertStates(sup, "a running", "b running", "c running");
  }

  @Test
  @Tag("SU-10")
  void supervisorHandlesCallsAndStopBetweenRestartAttempts() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            EMPTY
                .withIntensity(Integer.MAX_VALUE, LONG)
                .withChild(child("a"))
                .withChild(child("b")));
    onInit(
        "a",
        () -> {
          throw BOOM;
        });
    ref(sup, "a").send(Command.crash());
    awaitLog("-a");
    assertEquals("b running", states(sup).get(1));
    Supervisor.terminateChild(sup, "a"); // cancels the restart
    system.settle();
    assertStates(sup, "a stopped", "b running");
    onInit(
        "b",
        () -> {
          throw BOOM;
        });
    ref(sup, "b").send(Command.crash());
    awaitLog("-b");
    sup.stop();
    awaitEnd(sup);
  }

  @Test
  @Tag("SU-10")
  void terminateChildCancelsRestartOfOneInGroup() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            Supervisor.spec(Strategy.ONE_FOR_ALL)
                .withIntensity(10, LONG)
                .withBackoff(Backoff.fixed(Duration.ofSeconds(1)))
                .withChild(child("a"))
                .withChild(child("b"))
                .withChild(child("c")));
    takeLog();
    crash(sup, "a");
    assertStates(sup, "a restarting", "b restarting", "c restarting");
    Supervisor.terminateChild(sup, "a");
    system.advance(Duration.ofSeconds(1));
    assertStates(sup, "a stopped", "b running", "c running");
  }

  @Test
  @Tag("SU-2")
  void startFailsWhenChildIsKilledInInit() {
    var gate = system.gate("init");
    onInit("a", gate::pass);
    var result =
        CompletableFuture.supplyAsync(
            () -> Supervisor.tryStart(system, "sup", EMPTY.withChild(child("a"))));
    gate.awaitArrival();
    system.find("/sup/a").orElseThrow().kill();
    assertInstanceOf(StartResult.Failed.class, result.join());
    assertTrue(system.find("/sup").isEmpty());
  }

  @Test
  @Tag("SU-2")
  void supervisorKilledDuringStartLeavesNothing() {
    var gate = system.gate("init");
    onInit("b", gate::pass);
    var result =
        CompletableFuture.supplyAsync(() ->
            Supervisor.tryStart(system, "sup", EMPTY.withChild(child("a")).withChild(child("b"))));
    gate.awaitArrival();
    system.find("/sup").orElseThrow().kill();
    assertInstanceOf(StartResult.Failed.class, result.join());
    system.settle();
    assertEquals(0, system.counters().live());
  }

  @Test
  @Tag("SU-6")
  void withActorChangesActorOfChild() {
    var sup =
        Supervisor.start(
            system,
            "sup",
            EMPTY.withChild(
                child("a", Kind.LOOP).withActor(actor -> actor.bounded(1, Overflow.DROP_NEWEST))));
    var gate = hold(ref(sup, "a"));
    ref(sup, "a").send(new Command.GetId());
    ref(sup, "a").send(new Command.GetId());
    gate.open();
    system.settle();
    assertEquals(
        1, system.counters().deadLetters(dev.talma.observation.DeadLetter.Reason.OVERFLOW));
  }

  @Test
  @Tag("SU-2")
  void failedStartNamesChildThroughAllLevels() {
    onInit(
        "x",
        () -> {
          throw BOOM;
        });
    var failure =
        assertThrows(
            StartFailedException.class,
            () ->
                Supervisor.start(
                    system,
                    "top",
                    EMPTY
                        .withChild(child("a"))
                        .withChild(ChildSpec.supervisor("low", EMPTY.withChild(child("x"))))));
    Throwable deepest = failure;
    while (deepest.getCause() != null) {
      deepest = deepest.getCause();
    }
    assertSame(BOOM, deepest);
    assertTrue(failure.getMessage().contains("/top/low"), failure.getMessage());
    assertTrue(failure.getMessage().contains("\"x\""), failure.getMessage());
    expectLog("+a", "-a");
    assertEquals(
        0,
        system.record(SystemEvent.Crashed.class).all().stream()
            .filter(crash -> crash.ref().path().equals("/top"))
            .count());
  }
}
