package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Backoff;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/// Tests the defaults and the copies of supervisor specs, and settings that contradict each other.
class SupervisorSpecTest extends SupervisorFixture {
  private static final SupervisorSpec SPEC = Supervisor.spec(Strategy.ONE_FOR_ONE);

  private static ChildSpec<Counter.Message> counter(String id) {
    return ChildSpec.server(id, Counter::new);
  }

  static Stream<Arguments> mistakes() {
    var significant = counter("a").withRestart(RestartType.TRANSIENT).withSignificant(true);
    return Stream.of(
        mistake("an empty id", "id", () -> counter("")),
        mistake("a long id", "1 to 255", () -> counter("a".repeat(256))),
        mistake(
            "a negative limit", "negative", () -> SPEC.withIntensity(-1, Duration.ofSeconds(1))),
        mistake("a window of zero", "positive", () -> SPEC.withIntensity(1, Duration.ZERO)),
        mistake(
            "a negative window", "positive", () -> SPEC.withIntensity(1, Duration.ofSeconds(-1))),
        mistake("no time to shut down", "brutalKill", () -> Shutdown.within(Duration.ZERO)),
        mistake("a negative time", "positive", () -> Shutdown.within(Duration.ofSeconds(-1))),
        mistake("a negative bound", "negative", () -> DynamicSupervisor.spec().withMaxChildren(-1)),
        mistake(
            "two children of one id",
            "\"a\"",
            () -> Supervisor.actor(SPEC.withChild(counter("a")).withChild(counter("a")))),
        mistake(
            "a significant child that is permanent",
            "permanent",
            () ->
                Supervisor.actor(
                    SPEC.withAutoShutdown(AutoShutdown.ANY_SIGNIFICANT)
                        .withChild(counter("a").withSignificant(true)))),
        mistake(
            "a significant child without auto-shutdown",
            "NEVER",
            () -> Supervisor.actor(SPEC.withChild(significant))),
        mistake(
            "a nested spec with a mistake",
            "NEVER",
            () -> ChildSpec.supervisor("low", SPEC.withChild(significant))));
  }

  private static Arguments mistake(String what, String said, Executable mistake) {
    return Arguments.of(what, said, mistake);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("mistakes")
  @Tag("SU-4")
  void contradictorySpecsAreRefusedWithReason(String what, String said, Executable mistake) {
    var failure = assertThrows(IllegalArgumentException.class, mistake, what);
    assertTrue(String.valueOf(failure.getMessage()).contains(said), failure.getMessage());
  }

  @Test
  @Tag("SU-4")
  void refusedSpecStartsNothing() {
    assertThrows(
        IllegalArgumentException.class,
        () -> Supervisor.start(system, "sup", SPEC.withChild(child("a")).withChild(child("a"))));
    assertEquals(0, system.counters().started());
    var sup = Supervisor.start(system, "sup", SPEC.withChild(child("b")));
    assertThrows(
        IllegalArgumentException.class,
        () ->
            Supervisor.startChild(
                sup, child("a").withRestart(RestartType.TEMPORARY).withSignificant(true)));
    assertStates(sup, "b running");
  }

  @Test
  @Tag("SU-5")
  void defaultsAreThoseOfOtp() {
    assertEquals(1, SPEC.intensity());
    assertEquals(Duration.ofSeconds(5), SPEC.window());
    assertEquals(AutoShutdown.NEVER, SPEC.autoShutdown());
    assertEquals(Optional.empty(), SPEC.backoff());
    var worker = counter("a");
    assertEquals(RestartType.PERMANENT, worker.restart());
    assertEquals(Shutdown.within(Duration.ofSeconds(5)), worker.shutdown());
    assertEquals(ChildType.WORKER, worker.type());
    var below = ChildSpec.supervisor("b", SPEC);
    assertEquals(Shutdown.infinity(), below.shutdown());
    assertEquals(ChildType.SUPERVISOR, below.type());
    assertEquals(
        Shutdown.infinity(), ChildSpec.supervisor("c", DynamicSupervisor.spec()).shutdown());
  }

  @Test
  @Tag("SU-6")
  void withMethodsReturnCopies() {
    var one = SPEC.withChild(counter("a"));
    var two = one.withChild(counter("b")).withBackoff(Backoff.standard()).withIntensity(9, LONG);
    assertEquals(List.of("a"), one.children().stream().map(ChildSpec::id).toList());
    assertEquals(List.of("a", "b"), two.children().stream().map(ChildSpec::id).toList());
    var spec = counter("a");
    assertEquals("b", spec.withRestart(RestartType.TEMPORARY).withId("b").id());
    assertEquals(RestartType.PERMANENT, spec.restart());
  }
}
