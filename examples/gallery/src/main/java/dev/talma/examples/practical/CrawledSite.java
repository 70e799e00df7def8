package dev.talma.examples.practical;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The site that the [Crawler] fetches, on loopback. Each page links to all pages. Eight pages are
/// slow, `/flaky` fails twice, and `/broken` always fails. The site records each request, and so
/// shows whether the crawler keeps its limits.
final class CrawledSite implements AutoCloseable {
  private static final String LINKS =
      Stream.of(
              IntStream.range(0, 8).mapToObj(n -> "slow-" + n),
              Stream.of("home", "flaky", "broken"),
              IntStream.range(0, 30).mapToObj(n -> "fast-" + n))
          .flatMap(names -> names)
          .map(name -> "<a href=\"/" + name + "\">" + name + "</a>")
          .collect(joining("\n"));

  private record Arrival(String path, long nanos) {}

  private final HttpServer server;
  private final List<Arrival> arrivals = new ArrayList<>();
  private int open;
  private int maxOpen;

  CrawledSite() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/", this::answer);
    server.setExecutor(Thread::startVirtualThread);
    server.start();
  }

  URI home() {
    return URI.create("http://localhost:" + server.getAddress().getPort() + "/home");
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      long attempt = begin(path);
      try {
        Thread.sleep(Duration.ofMillis(path.startsWith("/slow") ? 400 : 0));
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
      }
      end(); // before the answer, which lets the crawler send its next request
      boolean fails = path.equals("/broken") || (path.equals("/flaky") && attempt <= 2);
      exchange.sendResponseHeaders(fails ? 503 : 200, 0);
      exchange.getResponseBody().write(LINKS.getBytes(UTF_8));
    }
  }

  private synchronized long begin(String path) {
    arrivals.add(new Arrival(path, System.nanoTime()));
    maxOpen = Math.max(maxOpen, ++open);
    return requestsFor(path);
  }

  private synchronized void end() {
    open--;
  }

  synchronized int requests() {
    return arrivals.size();
  }

  private long requestsFor(String path) {
    return arrivals.stream().filter(it -> it.path().equals(path)).count();
  }

  /// The busiest second can have a few requests more than the rate limit: a request may be delayed
  /// on its way, and then arrives in the next second.
  synchronized void printWhatItHasSeen() {
    IO.println("requests in all: " + requests());
    IO.println("requests for /flaky: " + requestsFor("/flaky"));
    IO.println("requests for /broken: " + requestsFor("/broken"));
    IO.println("most requests at the same time: " + maxOpen);
    long busiest = arrivals.stream().mapToLong(this::requestsInSecondFrom).max().orElse(0);
    IO.println("most requests in one second: " + busiest);
  }

  private long requestsInSecondFrom(Arrival first) {
    return arrivals.stream()
        .map(it -> Duration.ofNanos(it.nanos() - first.nanos()))
        .filter(later -> later.toSeconds() == 0)
        .count();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
