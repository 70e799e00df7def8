package dev.talma.examples.patterns;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpServer;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;

/// A circuit breaker between callers and an HTTP server that sometimes hangs. After three failures
/// in a row, the breaker refuses all calls immediately, so that callers do not wait for the server.
/// After a pause, the breaker passes one call on to test the server.
final class CircuitBreaker {
  private static final int FAILURES = 3;
  private static final Duration TIMEOUT = Duration.ofMillis(500);
  private static final Duration PAUSE = Duration.ofMillis(300);

  enum State {
    /// The breaker passes all calls on to the server.
    CLOSED,
    /// The breaker refuses all calls.
    OPEN,
    /// The breaker passes the next call on to the server. The result of this call decides whether
    /// the breaker closes or opens.
    HALF_OPEN
  }

  sealed interface Breaker {
    record Get() implements Breaker, Request<Breaker, String> {}

    record Finished(ReplyTo<String> caller, TaskResult<String> result) implements Breaker {}

    record PauseOver() implements Breaker {}
  }

  static Actor<Breaker> breaker(HttpClient http, URI server, Consumer<State> onChange) {
    return (mailbox, ctx) -> {
      HttpRequest call = HttpRequest.newBuilder(server).timeout(TIMEOUT).build();
      State state = State.CLOSED;
      boolean testing = false; // whether a test call is running while the circuit is half open
      int failures = 0; // in a row
      for (var msg : mailbox) {
        State before = state;
        switch (msg) {
          case Breaker.Get get -> {
            ReplyTo<String> caller = ctx.deferReply(get);
            if (state == State.OPEN || testing) {
              caller.fail(new IOException("the circuit is open"));
            } else {
              testing = state == State.HALF_OPEN;
              ctx.async( // the breaker does not wait, so calls run side by side
                  () -> http.send(call, BodyHandlers.ofString()).body(),
                  result -> new Breaker.Finished(caller, result));
            }
          }
          case Breaker.Finished(var caller, TaskResult.Success<String>(String body)) -> {
            caller.reply(body);
            failures = 0;
            testing = false;
            state = State.CLOSED;
          }
          case Breaker.Finished(var caller, TaskResult.Failure<String> failure) -> {
            caller.fail(failure.cause());
            testing = false;
            if (++failures >= FAILURES) {
              state = State.OPEN;
              ctx.timers().start("pause", new Breaker.PauseOver(), PAUSE);
            }
          }
          case Breaker.PauseOver() -> state = State.HALF_OPEN;
        }
        if (state != before) {
          onChange.accept(state);
        }
      }
    };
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
