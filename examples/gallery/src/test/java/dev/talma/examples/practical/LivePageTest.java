package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.sun.net.httpserver.HttpServer;
import dev.talma.examples.practical.LivePage.Device;
import dev.talma.examples.practical.LivePage.Reading;
import dev.talma.streams.ActorStream;
import dev.talma.testkit.Probe;
import dev.talma.testkit.TestActors;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.OnVirtualTime;
import dev.talma.testkit.junit.TalmaExtension;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class LivePageTest {
  private static ActorStream<Reading> readings(TestSystem system) {
    return ActorStream.of(system, LivePage.DEVICE, "kitchen", Device.Watch::new);
  }

  @Test
  void streamContinuesAfterTheDeviceIsKilled(TestSystem system) {
    var browser = system.probe(readings(system));
    browser.expect(new Reading(20));
    var kitchen = system.actor(LivePage.DEVICE, "kitchen");
    kitchen.send(new Device.Heat(1));
    browser.expect(new Reading(21));
    kitchen.kill();
    system.advance(Duration.ofSeconds(5));
    browser.expect(new Reading(20));
  }

  @Test
  void temperatureSurvivesAMove(TestSystem system, Probe<Reading> browser) {
    var kitchen = system.actor(TestActors.moving(LivePage.DEVICE), "kitchen");
    kitchen.send(new Device.Heat(1));
    kitchen.send(new Device.Watch(browser.ref()));
    browser.expect(new Reading(21));
  }

  @Test
  void closedTabFreesItsThread(TestSystem system) throws Exception {
    var ended = new CompletableFuture<Boolean>();
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext(
        "/",
        exchange -> {
          try {
            LivePage.stream(exchange, readings(system));
          } finally {
            ended.complete(true);
          }
        });
    server.start();
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(
              URI.create("http://localhost:" + server.getAddress().getPort() + "/readings"));
      try (var lines = http.send(request.build(), BodyHandlers.ofLines()).body()) {
        assertEquals("data: 20.0", lines.iterator().next());
      }
      system.await(
          "a write notices the closed connection",
          () -> {
            system.actor(LivePage.DEVICE, "kitchen").send(new Device.Heat(1));
            return ended.isDone();
          });
    } finally {
      server.stop(0);
    }
  }
}
