package dev.talma.otp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.testkit.Gate;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/// Tests the limit for the time that the `init` of a server may take.
class ServerInitTimeoutTest extends SupervisorFixture {
  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final Executor THREADS = task -> Thread.ofPlatform().start(task);

  /// A server whose `init` waits for a gate.
  private static final class Prices extends GenServer<String, Integer> {
    private final Gate gate;

    Prices() {
      this(Gate.closed("init"));
      gate.open();
    }

    Prices(Gate gate) {
      this.gate = gate;
    }

    @Override
    protected InitResult<Integer> init() throws InterruptedException {
      gate.pass();
      return ok(0);
    }
  }

  private Throwable failureAfter(Duration time, String path, Gate gate, Supplier<?> start) {
    CompletableFuture<?> started = CompletableFuture.supplyAsync(start, THREADS);
    gate.awaitArrival();
    system.advance(time, system.find(path).orElseThrow());
    return assertThrows(CompletionException.class, started::join).getCause();
  }

  @Test
  @Tag("GS-28")
  void startFailsAndServerEndsWhenInitTakesTooLong() {
    Gate gate = system.gate("init");
    var failure =
        failureAfter(
            SECOND,
            "/prices",
            gate,
            () -> GenServer.start(system, "prices", () -> new Prices(gate), SECOND));
    assertInstanceOf(StartFailedException.class, failure);
    assertInstanceOf(TimeoutException.class, failure.getCause());
    assertFalse(system.find("/prices").isPresent());
  }

  @Test
  @Tag("GS-28")
  void serverRunsOnWhenInitReturnsInTime() {
    var prices = GenServer.start(system, "prices", Prices::new, Duration.ofSeconds(10));
    system.advance(Duration.ofMinutes(1));
    assertEquals(0, Sys.getState(prices));
  }

  @ParameterizedTest
  @EnumSource(names = {"SERVER", "HANDLER"})
  @Tag("GS-28")
  void childFailsToStartWhenInitTakesTooLong(Kind kind) {
    var supervisor = Supervisor.start(system, "sup", Supervisor.spec(Strategy.ONE_FOR_ONE));
    Gate gate = system.gate("init");
    onInit("a", gate::pass);
    var spec = child("a", kind).withInitTimeout(SECOND);
    CompletableFuture<StartResult<Command>> started =
        CompletableFuture.supplyAsync(() -> Supervisor.tryStartChild(supervisor, spec), THREADS);
    gate.awaitArrival();
    system.advance(SECOND, supervisor, system.find("/sup/a").orElseThrow());
    var failed = assertInstanceOf(StartResult.Failed.class, started.join());
    assertInstanceOf(TimeoutException.class, failed.reason().failure().orElseThrow());
    assertStates(supervisor);
  }

  @Test
  @Tag("GS-28")
  void illegalInitTimeoutsAreRefused() {
    assertThrows(
        IllegalArgumentException.class,
        () -> GenServer.start(system, "a", Counter::new, Duration.ZERO));
    assertThrows(
        IllegalArgumentException.class, () -> child("a").withInitTimeout(Duration.ofSeconds(-1)));
    assertThrows(
        IllegalArgumentException.class, () -> child("a", Kind.LOOP).withInitTimeout(SECOND));
  }
}
