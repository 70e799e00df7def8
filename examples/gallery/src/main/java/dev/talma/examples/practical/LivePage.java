package dev.talma.examples.practical;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;

/// A web page that always shows the current temperature of a device. The server sends the readings
/// of the device to the browser as Server-Sent Events. Without options, the example reads the
/// events itself, and then ends. With `--serve`, the example serves the page at
/// http://localhost:8080 until Ctrl-C.
///
/// In a cluster: a device can be a named actor. It moves with its temperature, and streams follow
/// it.
final class LivePage {

  /// An event of a device.
  record Reading(double celsius) {}

  sealed interface Device {
    record Watch(ActorRef<Reading> to) implements Device, Subscribe<Device, Reading> {}

    record Heat(double degrees) implements Device {}
  }

  static final ActorType<Device> DEVICE =
      ActorType.stateful(
          "device",
          Device.class,
          Double.class,
          () -> 20.0,
          (celsius, message, ctx) -> {
            var readings = Subscribers.of(ctx, Device.Watch.class);
            return switch (message) {
              case Device.Watch watch -> {
                readings.add(watch, new Reading(celsius));
                yield celsius;
              }
              case Device.Heat(double degrees) -> {
                readings.send(new Reading(celsius + degrees));
                yield celsius + degrees;
              }
            };
          });

  private static final String PAGE =
      """
      <!doctype html>
      <title>The kitchen</title>
      <h1 id="celsius"></h1>
      <button onclick="fetch('/heat')">Heat</button>
      <button onclick="fetch('/kill')">Kill the actor</button>
      <script>
        new EventSource("/readings").onmessage = event => celsius.textContent = event.data;
      </script>
      """;

  /// Sends the readings to one browser, until the browser closes the connection.
  static void stream(HttpExchange exchange, ActorStream<Reading> readings) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.getResponseHeaders().set("X-Accel-Buffering", "no"); // or nginx holds the events back
    try (exchange) {
      if (!sendHeaders(exchange)) {
        return;
      }
      var body = exchange.getResponseBody();
      readings.forEach(
          Duration.ofSeconds(15),
          reading -> {
            // without a new reading, a comment shows whether the browser is still there
            String event = reading.map(it -> "data: " + it.celsius()).orElse(":");
            body.write((event + "\n\n").getBytes(UTF_8));
            body.flush();
          });
    }
  }

  private static void answer(HttpExchange exchange, String html) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", "text/html; charset=utf-8");
    try (exchange) {
      if (sendHeaders(exchange)) {
        exchange.getResponseBody().write(html.getBytes(UTF_8));
      }
    }
  }

  /// {@return whether the response has a body}
  private static boolean sendHeaders(HttpExchange exchange) throws IOException {
    boolean hasBody = !exchange.getRequestMethod().equals("HEAD");
    exchange.sendResponseHeaders(200, hasBody ? 0 : -1);
    return hasBody;
  }

  static void main(String[] args) throws Exception {
    boolean serve = List.of(args).contains("--serve");
    var address = new InetSocketAddress(InetAddress.getLoopbackAddress(), serve ? 8080 : 0);
    var server = HttpServer.create(address, 0);
    try (var system = ActorSystem.create("home")) {
      ActorStream<Reading> readings = ActorStream.of(system, DEVICE, "kitchen", Device.Watch::new);
      server.createContext("/", exchange -> answer(exchange, PAGE));
      server.createContext("/readings", exchange -> stream(exchange, readings));
      server.createContext(
          "/heat",
          exchange -> {
            system.actor(DEVICE, "kitchen").send(new Device.Heat(1));
            answer(exchange, "");
          });
      server.createContext(
          "/kill",
          exchange -> {
            system.actor(DEVICE, "kitchen").kill();
            answer(exchange, "");
          });
      // Closing an ExecutorService would wait for a browser that has stopped reading.
      server.setExecutor(Thread::startVirtualThread);
      server.start();
      if (serve) {
        IO.println("The page is at http://localhost:8080. Ctrl-C ends it.");
        Thread.currentThread().join();
      }
      browse(URI.create("http://localhost:" + server.getAddress().getPort()));
    } finally {
      server.stop(0);
    }
  }

  /// Does what a browser does that shows the page.
  private static void browse(URI server) throws Exception {
    try (var http = HttpClient.newHttpClient();
        var lines = http.send(get(server, "/readings"), BodyHandlers.ofLines()).body()) {
      Iterator<String> events = lines.filter(line -> !line.isEmpty()).iterator();
      IO.println(events.next());
      http.send(get(server, "/heat"), BodyHandlers.discarding());
      IO.println(events.next());
      http.send(get(server, "/kill"), BodyHandlers.discarding());
      IO.println(events.next() + ", from the next actor of the name");
    }
  }

  private static HttpRequest get(URI server, String path) {
    return HttpRequest.newBuilder(server.resolve(path)).build();
  }

  private LivePage() {}
}
