package dev.talma.examples.practical;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpServer;
import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.examples.practical.HttpGateway.GetPrice;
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
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
@OnVirtualTime
class HttpGatewayTest {
  private static int statusOfFailure(ActorRef<GetPrice> prices, String item) {
    return HttpGateway.status(
        assertThrows(AskException.class, () -> prices.ask(new GetPrice(item))));
  }

  @Test
  void eachFailureHasItsStatus(TestSystem system) {
    var prices = system.spawn(HttpGateway.prices());
    assertEquals(404, statusOfFailure(prices, ""));
    var gold = prices.askAsync(new GetPrice("gold"), HttpGateway.TIMEOUT);
    system.advance(HttpGateway.TIMEOUT);
    system.await("the ask has timed out", gold::isDone);
    assertEquals(504, HttpGateway.status((AskException) gold.exceptionNow()));
    prices.stop();
    system.awaitStopped(prices);
    assertEquals(503, statusOfFailure(prices, "tea"));
  }

  @Test
  void crashesInARowDelayNoGoodRequest(TestSystem system) {
    var prices = system.spawn(HttpGateway.prices());
    for (int i = 0; i < 20; i++) {
      assertEquals(500, statusOfFailure(prices, "bug"));
      system.crashes().expect(prices, IllegalStateException.class);
    }
    assertEquals(4, prices.ask(new GetPrice("tea"))); // although the clock stands still
  }

  @Test
  void serverAnswersHeadAndGetWhileThePricesMove(TestSystem system) throws Exception {
    var type = ActorType.of("prices", GetPrice.class, HttpGateway::prices);
    var prices = system.actor(TestActors.moving(type), "all");
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", exchange -> HttpGateway.answer(exchange, prices));
    server.start();
    try (var http = HttpClient.newHttpClient()) {
      var request =
          HttpRequest.newBuilder(
              URI.create("http://localhost:" + server.getAddress().getPort() + "/prices/tea"));
      assertEquals(200, http.send(request.HEAD().build(), BodyHandlers.ofString()).statusCode());
      assertEquals("4 euros", http.send(request.GET().build(), BodyHandlers.ofString()).body());
    } finally {
      server.stop(0);
    }
  }
}
