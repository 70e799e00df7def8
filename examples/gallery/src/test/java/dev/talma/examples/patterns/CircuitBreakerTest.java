package dev.talma.examples.patterns;

import static dev.talma.examples.patterns.CircuitBreaker.CALL_TIMEOUT;
import static dev.talma.examples.patterns.CircuitBreaker.FAILURES;
import static dev.talma.examples.patterns.CircuitBreaker.PAUSE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.talma.ActorRef;
import dev.talma.RequestFailedException;
import dev.talma.examples.patterns.CircuitBreaker.Breaker;
import dev.talma.examples.patterns.CircuitBreaker.State;
import dev.talma.testkit.Gate;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class CircuitBreakerTest {
  /// What the server does at the next call.
  private volatile Callable<String> server = () -> "hello";

  private final TestSystem system;
  private final Probe<State> changes;
  private final ActorRef<Breaker> breaker;

  CircuitBreakerTest(TestSystem system, Probe<State> changes) {
    this.system = system;
    this.changes = changes;
    this.breaker = system.spawn(CircuitBreaker.breaker(() -> server.call(), changes.ref()::send));
  }

  @Test
  void stalledTestCallOpensTheCircuitUntilTheServerIsHealthy(Gate stall) {
    open();
    system.advance(PAUSE);
    changes.expect(State.HALF_OPEN);
    var stalled = callThatWaitsAt(stall);
    assertEquals("the circuit is open", failureOfACall(breaker));

    system.advance(CALL_TIMEOUT);
    var failed = assertThrows(CompletionException.class, stalled::join).getCause();
    assertInstanceOf(TimeoutException.class, failed.getCause());
    changes.expect(State.OPEN);
    system.await("the call is interrupted", () -> stall.waiting() == 0);

    server = () -> "hello";
    system.advance(PAUSE);
    assertEquals("hello", breaker.ask(new Breaker.Get()));
    assertEquals(List.of(State.HALF_OPEN, State.CLOSED), changes.receiveAll(2));
  }

  @Test
  void lateResultOfAnEarlierCallDoesNotCloseTheCircuit(Gate stall) {
    var early = callThatWaitsAt(stall);
    open();
    stall.open();
    assertEquals("late", early.join());
    assertEquals("the circuit is open", failureOfACall(breaker));
  }

  @Test
  void circuitClosesAlthoughTheCallerOfTheTestCallHasLeft(Gate stall) {
    open();
    system.advance(PAUSE);
    callThatWaitsAt(stall).cancel(true);
    stall.open();
    assertEquals(List.of(State.HALF_OPEN, State.CLOSED), changes.receiveAll(2));
  }

  @Test
  void stopFailsAndInterruptsTheOpenCalls(Gate stall) {
    var call = callThatWaitsAt(stall);
    breaker.stop();
    assertThrows(CompletionException.class, call::join);
    system.await("the call is interrupted", () -> stall.waiting() == 0);
  }

  @Test
  void breakerSurvivesAListenerThatThrows() {
    var other =
        system.spawn(
            CircuitBreaker.breaker(
                CircuitBreakerTest::down,
                _ -> {
                  throw new IllegalStateException("no metrics");
                }));
    IntStream.range(0, FAILURES).forEach(_ -> assertEquals("down", failureOfACall(other)));
    system.crashes().expect(other, IllegalStateException.class);
    assertEquals("the circuit is open", failureOfACall(other));
  }

  @Test
  void onlyTheStatusOfABrokenServerIsAFailure() throws Exception {
    var status = new AtomicInteger(404);
    var web = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    web.createContext(
        "/",
        exchange -> {
          try (exchange) {
            exchange.sendResponseHeaders(status.get(), -1);
          }
        });
    web.start();
    try (var http = HttpClient.newHttpClient()) {
      URI uri = URI.create("http://localhost:" + web.getAddress().getPort());
      var request = HttpRequest.newBuilder(uri).build();
      assertEquals("", CircuitBreaker.fetch(http, request));
      for (int bad : List.of(429, 503)) {
        status.set(bad);
        var failure = assertThrows(IOException.class, () -> CircuitBreaker.fetch(http, request));
        assertEquals("status " + bad, failure.getMessage());
      }
    } finally {
      web.stop(0);
    }
  }

  private void open() {
    server = CircuitBreakerTest::down;
    IntStream.range(0, FAILURES).forEach(_ -> assertEquals("down", failureOfACall(breaker)));
    changes.expect(State.OPEN);
  }

  private CompletableFuture<String> callThatWaitsAt(Gate gate) {
    server =
        () -> {
          gate.pass();
          return "late";
        };
    var call = breaker.askAsync(new Breaker.Get());
    gate.awaitArrival();
    return call;
  }

  private static String down() throws IOException {
    throw new IOException("down");
  }

  private static String failureOfACall(ActorRef<Breaker> breaker) {
    return assertThrows(RequestFailedException.class, () -> breaker.ask(new Breaker.Get()))
        .getCause()
        .getMessage();
  }
}
