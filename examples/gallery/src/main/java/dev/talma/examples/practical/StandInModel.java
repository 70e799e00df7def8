package dev.talma.examples.practical;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// An HTTP service on loopback that answers as a language model would. Each line of an answer names
/// a tool to call, unless it begins with `answer`.
final class StandInModel implements AutoCloseable {
  private final HttpServer server =
      HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
  private final HttpClient client = HttpClient.newHttpClient();

  StandInModel() throws IOException {
    server.createContext(
        "/",
        exchange -> {
          try (exchange) {
            String talk =
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody().write(answerTo(talk).getBytes(StandardCharsets.UTF_8));
          }
        });
    server.start();
  }

  private static String answerTo(String talk) {
    if (talk.contains("book:")) {
      return "answer: " + talk.substring(talk.indexOf("book:") + 6);
    }
    return talk.contains("hotels:") ? "book" : "flights\nhotels\nweather";
  }

  String complete(List<String> talk) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.getAddress().getPort()))
            .POST(HttpRequest.BodyPublishers.ofString(String.join("\n", talk)))
            .build();
    var response = client.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) { // an error page must not be stored as the model's reply
      throw new IOException("the model has answered " + response.statusCode());
    }
    String answer = response.body();
    IO.println("  model: " + answer.replace("\n", ", "));
    return answer;
  }

  @Override
  public void close() {
    client.shutdownNow();
    server.stop(0);
  }
}
