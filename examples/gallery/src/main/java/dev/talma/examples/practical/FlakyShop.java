package dev.talma.examples.practical;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/// The other service of [Checkout], on loopback, and its client. As a real payment service does, it
/// remembers the idempotency keys that it has served. The first charge of each key fails.
final class FlakyShop implements Checkout.Shop, AutoCloseable {
  private final HttpClient client = HttpClient.newHttpClient();
  private final HttpServer server;
  private final Path file;
  private final Runnable afterShipping;

  /// The calls that have taken effect, each as its path and key. The file has the same lines.
  private final List<String> served = new ArrayList<>();

  /// The ids that this process has answered, by the path and the body of their requests.
  private final Map<String, String> answers = new HashMap<>();

  private final Set<String> refused = new HashSet<>();

  /// @param afterShipping runs when a parcel was shipped, before the answer
  FlakyShop(Path file, Runnable afterShipping) throws IOException {
    this.file = file;
    this.afterShipping = afterShipping;
    if (Files.exists(file)) {
      served.addAll(Files.readAllLines(file));
    }
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.createContext("/", this::serve);
    server.start();
  }

  @Override
  public Optional<String> charge(String key, Checkout.Order order)
      throws IOException, InterruptedException {
    var response = post("/charge", key, order);
    return response.statusCode() == 402 ? Optional.empty() : Optional.of(bodyOf(response));
  }

  @Override
  public synchronized Optional<Checkout.Payment> findPayment(String reference) {
    return served.stream()
        .filter(call -> call.equals("/charge " + reference) || idOf(call).equals(reference))
        .findFirst()
        .map(this::idOf)
        .map(id -> new Checkout.Payment(id, answers.containsKey("/refund " + id)));
  }

  @Override
  public void refund(String key, String payment) throws IOException, InterruptedException {
    String _ = bodyOf(post("/refund", key, payment));
  }

  @Override
  public Optional<String> ship(String key, String payment)
      throws IOException, InterruptedException {
    var response = post("/ship", key, payment);
    return response.statusCode() == 422 ? Optional.empty() : Optional.of(bodyOf(response));
  }

  @Override
  public synchronized Optional<String> findParcel(String payment) {
    return Optional.ofNullable(answers.get("/ship " + payment));
  }

  @Override
  public void mail(String key, String parcel) throws IOException, InterruptedException {
    String _ = bodyOf(post("/mail", key, parcel));
  }

  private HttpResponse<String> post(String path, String key, Object body)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + server.getAddress().getPort() + path))
            .header("Idempotency-Key", key)
            .POST(HttpRequest.BodyPublishers.ofString(body.toString()));
    return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
  }

  private static String bodyOf(HttpResponse<String> response) throws IOException {
    if (response.statusCode() != 200) {
      throw new IOException(response.uri().getPath() + " has answered " + response.statusCode());
    }
    return response.body();
  }

  synchronized long finishedOrders() {
    return served.stream().filter(call -> call.startsWith("/mail ")).count();
  }

  private String idOf(String call) {
    return call.substring(1, call.indexOf(' ')) + "-" + served.indexOf(call);
  }

  private synchronized void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      String key = exchange.getRequestHeaders().getFirst("Idempotency-Key");
      String call = path + " " + key;
      if (served.contains(call)) {
        IO.println("  POST " + path + ": 200, a repeat of a known key");
      } else if (path.equals("/charge") && refused.add(key)) {
        IO.println("  POST " + path + ": 503");
        exchange.sendResponseHeaders(503, -1);
        return;
      } else {
        served.add(call);
        Files.write(file, List.of(call), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        IO.println("  POST " + path + ": 200");
        if (path.equals("/ship")) {
          afterShipping.run();
        }
      }
      answers.put(
          path + " " + new String(exchange.getRequestBody().readAllBytes(), UTF_8), idOf(call));
      byte[] answer = idOf(call).getBytes(UTF_8);
      exchange.sendResponseHeaders(200, answer.length);
      exchange.getResponseBody().write(answer);
    }
  }

  @Override
  public void close() {
    client.close();
    server.stop(0);
  }
}
