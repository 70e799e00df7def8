package dev.talma.examples.practical;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.talma.ExitReason;
import dev.talma.testkit.TestSystem;
import dev.talma.testkit.junit.TalmaExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

@ExtendWith(TalmaExtension.class)
class CrawlerTest {
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<String> requested = new CopyOnWriteArrayList<>();
  private final List<String> written = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Void> testHasEnded = new CompletableFuture<>();
  private final HttpServer server;

  CrawlerTest() throws IOException {
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(Thread::startVirtualThread);
  }

  @AfterEach
  void close() {
    testHasEnded.complete(null);
    server.stop(0);
    http.shutdownNow();
  }

  @Test
  void crawlerWritesEachPageOnceAndRetriesOnlyServerErrors(TestSystem system) {
    URI home = serve("home", "a", "missing", "broken", "a");
    var crawler =
        system.spawn(
            Crawler.crawler(http, home, it -> write(it, CompletableFuture.completedFuture(null))));

    assertEquals(ExitReason.normal(), crawler.onExit().join());
    assertEquals(List.of("/home", "/a"), written);
    assertEquals(
        List.of("/a", "/broken", "/broken", "/broken", "/home", "/missing"),
        requested.stream().sorted().toList());
  }

  @Test
  void failedWriteEndsTheRunningAndTheWaitingFetches(TestSystem system) throws Exception {
    URI home = serve("hangs-1", "hangs-2", "hangs-3", "hangs-4", "hangs-5", "hangs-6");
    var firstWrite = new CompletableFuture<Void>();
    var crawler = system.spawn(Crawler.crawler(http, home, it -> write(it, firstWrite)));
    system.await("four fetches hang", () -> requested.size() == 5);

    firstWrite.completeExceptionally(new IOException("the disk is full"));
    crawler.onExit().join();
    system.crashes().expect(crawler, IllegalStateException.class);
    http.shutdown(); // ends only when no request is open, and the server answers none of them
    assertTrue(http.awaitTermination(Duration.ofSeconds(5)));
    assertEquals(5, requested.size());
    assertEquals(List.of("/home"), written);
  }

  private CompletableFuture<Void> write(Crawler.Page page, CompletableFuture<Void> result) {
    written.add(page.uri().getPath());
    return result;
  }

  /// Starts a site on which each page has these links. {@return the address of its home page}
  private URI serve(String... links) {
    String html = Stream.of(links).map(it -> "href=\"/" + it + "\"").collect(Collectors.joining());
    server.createContext("/", exchange -> answer(exchange, html));
    server.start();
    return URI.create("http://localhost:" + server.getAddress().getPort() + "/home");
  }

  private void answer(HttpExchange exchange, String html) throws IOException {
    try (exchange) {
      String path = exchange.getRequestURI().getPath();
      requested.add(path);
      if (path.startsWith("/hangs")) {
        testHasEnded.join();
      }
      int status =
          switch (path) {
            case "/missing" -> 404;
            case "/broken" -> 503;
            default -> 200;
          };
      exchange.sendResponseHeaders(status, 0);
      exchange.getResponseBody().write(html.getBytes(UTF_8));
    }
  }
}
