package dev.talma.examples.patterns;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.Context;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.TaskResult;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// A circuit breaker between callers and an HTTP server that sometimes hangs. After three failures
/// in a row, the breaker rejects all calls immediately, so that callers do not wait for the server.
/// After a pause, the breaker passes one call on to test the server.
///
/// In a cluster: no, spawn one breaker on each node, because each node has its own connections.
final class CircuitBreaker {
  static final int FAILURES = 3;
  static final Duration PAUSE = Duration.ofMillis(300);
  private static final Duration HEADERS_TIMEOUT = Duration.ofMillis(500);

  /// Limits the whole call. The timeout of an `HttpRequest` does not cover a body that stalls.
  static final Duration CALL_TIMEOUT = Duration.ofSeconds(2);

  enum State {
    /// The breaker passes all calls on to the server.
    CLOSED,
    /// The breaker rejects all calls.
    OPEN,
    /// The breaker passes the next call on to the server. The result of this call decides whether
    /// the breaker closes or opens.
    HALF_OPEN
  }

  sealed interface Breaker {
    record Get() implements Breaker, Request<Breaker, String> {}

    /// The end of a call. `round` says how often the circuit had opened when the call began.
    record Finished(int round, boolean succeeded) implements Breaker {}

    record PauseOver() implements Breaker {}
  }

  static Actor<Breaker> breaker(HttpClient http, URI server, Consumer<State> onChange) {
    HttpRequest request = HttpRequest.newBuilder(server).timeout(HEADERS_TIMEOUT).build();
    return breaker(() -> fetch(http, request), onChange);
  }

  static Actor<Breaker> breaker(Callable<String> call, Consumer<State> onChange) {
    return (mailbox, ctx) -> {
      State state = State.CLOSED;
      boolean testing = false; // whether a test call is running while the circuit is half open
      int failures = 0; // in a row
      int round = 0;
      for (var msg : mailbox) {
        State before = state;
        switch (msg) {
          case Breaker.Get get -> {
            if (state == State.OPEN || testing) {
              ctx.fail(get, new IOException("the circuit is open"));
            } else {
              testing = state == State.HALF_OPEN;
              start(call, ctx.deferReply(get), round, ctx);
            }
          }
          case Breaker.Finished finished -> {
            if (finished.round() != round) {
              continue; // a call from before the circuit opened must not count as the test call
            }
            testing = false;
            if (finished.succeeded()) {
              failures = 0;
              state = State.CLOSED;
            } else if (++failures >= FAILURES) {
              round++;
              state = State.OPEN;
              ctx.timers().start("pause", new Breaker.PauseOver(), PAUSE);
            }
          }
          case Breaker.PauseOver() -> state = State.HALF_OPEN;
        }
        if (state != before) {
          try {
            onChange.accept(state);
          } catch (RuntimeException e) {
            ctx.resume(e); // a broken listener must not end the breaker
          }
        }
      }
    };
  }

  /// Does not wait, so calls run side by side.
  private static void start(
      Callable<String> call, ReplyTo<String> caller, int round, Context<Breaker> ctx) {
    ctx.async(
        call,
        CALL_TIMEOUT,
        result -> {
          caller.complete(result);
          return new Breaker.Finished(round, result instanceof TaskResult.Success);
        });
  }

  /// Throws if the server is broken or overloaded. A status such as 404 comes from a healthy server.
  static String fetch(HttpClient http, HttpRequest request)
      throws IOException, InterruptedException {
    var response = http.send(request, BodyHandlers.ofString());
    if (response.statusCode() >= 500 || response.statusCode() == 429) {
      throw new IOException("status " + response.statusCode());
    }
    return response.body();
  }

  static void main() throws Exception {
    var repaired = new CompletableFuture<Void>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            repaired.join(); // until then, the server accepts calls, but does not answer
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write("hello".getBytes(UTF_8));
          }
        });
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var http = HttpClient.newHttpClient();
        var system = ActorSystem.create("shop")) {
      server.setExecutor(threads);
      server.start();
      URI uri = URI.create("http://localhost:" + server.getAddress().getPort());
      BlockingQueue<State> changes = new LinkedBlockingQueue<>();
      ActorRef<Breaker> breaker = system.spawn("breaker", breaker(http, uri, changes::add));

      for (int i = 0; i < FAILURES; i++) {
        IO.println("a call while the server hangs: " + call(breaker));
      }
      IO.println("the circuit is " + changes.take());
      IO.println("a call now fails at once: " + call(breaker));

      repaired.complete(null);
      IO.println("the server is repaired");
      State state = changes.take();
      while (state != State.CLOSED) {
        IO.println("the circuit is " + state);
        if (state == State.HALF_OPEN) {
          IO.println("a call as a test: " + call(breaker));
        }
        state = changes.take();
      }
      IO.println("the circuit is " + state);
    } finally {
      server.stop(0);
    }
  }

  private static String call(ActorRef<Breaker> breaker) {
    try {
      return breaker.ask(new Breaker.Get());
    } catch (RequestFailedException e) {
      return "failed, " + e.getCause();
    }
  }

  private CircuitBreaker() {}
}
