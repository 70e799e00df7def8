package dev.talma.examples.practical;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.AskException;
import dev.talma.AskTimeoutException;
import dev.talma.MailboxFullException;
import dev.talma.NoProcessException;
import dev.talma.Request;
import dev.talma.RequestFailedException;
import dev.talma.Supervision;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.concurrent.Executors;

/// An HTTP server that turns each HTTP request into an ask to an actor. Each HTTP request has a
/// virtual thread, which waits for the reply. Each kind of failed ask has its own HTTP status code.
///
/// In a cluster: the prices can be a named actor.
final class HttpGateway {
  static final Duration TIMEOUT = Duration.ofSeconds(1);

  /// Asks for the price of an item.
  record GetPrice(String item) implements Request<GetPrice, Integer> {}

  static Actor<GetPrice> prices() {
    Map<String, Integer> prices = Map.of("tea", 4, "honey", 7);
    return Actor.handler(
            GetPrice.class,
            () ->
                (get, ctx) -> {
                  Integer price = prices.get(get.item());
                  if (price != null) {
                    ctx.reply(get, price);
                  } else if (get.item().equals("gold")) {
                    // the actor never replies, so the ask times out
                    ctx.deferReply(get);
                  } else if (get.item().equals("bug")) {
                    throw new IllegalStateException("a bug");
                  } else {
                    ctx.fail(get, new NoSuchElementException("no " + get.item()));
                  }
                })
        .supervised(Supervision.resume()); // the back-off of a restart would delay good requests
  }

  static void answer(HttpExchange exchange, ActorRef<GetPrice> prices) throws IOException {
    String item = exchange.getRequestURI().getPath().substring("/prices/".length());
    int status = 200;
    String text;
    try {
      text = prices.ask(new GetPrice(item), TIMEOUT) + " euros";
    } catch (AskException e) {
      status = status(e);
      if (status >= 500) {
        System.err.println("gateway: " + e.getMessage());
      }
      text = "no price"; // the reason is only for the log, and not for the client
    }
    try (exchange) {
      if (exchange.getRequestMethod().equals("HEAD")) {
        exchange.sendResponseHeaders(status, -1);
        return;
      }
      byte[] body = text.getBytes(UTF_8);
      exchange.sendResponseHeaders(status, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  static int status(AskException failure) {
    return switch (failure) {
      case RequestFailedException e when e.getCause() instanceof NoSuchElementException -> 404;
      case AskTimeoutException _ -> 504; // gateway timeout
      case MailboxFullException _, NoProcessException _ ->
          503; // unavailable: the request was not handled, so the client may try again
      default -> 500; // the actor has crashed, or has refused the request for another reason
    };
  }

  static void main() throws Exception {
    var server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    try (var threads = Executors.newVirtualThreadPerTaskExecutor();
        var http = HttpClient.newHttpClient();
        var system = ActorSystem.create("shop")) {
      ActorRef<GetPrice> prices = system.spawn("prices", prices());
      server.createContext("/prices/", exchange -> answer(exchange, prices));
      server.setExecutor(threads);
      server.start();
      for (String item : List.of("tea", "coal", "gold", "bug", "honey")) {
        URI uri =
            URI.create("http://localhost:" + server.getAddress().getPort() + "/prices/" + item);
        var response = http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString());
        IO.println("GET /prices/" + item + ": " + response.statusCode() + " " + response.body());
      }
    } finally {
      server.stop(0);
    }
  }

  private HttpGateway() {}
}
