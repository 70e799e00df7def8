package com.example;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.cluster.Cluster;
import dev.talma.postgres.FreePort;
import dev.talma.store.Stores;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/// Runs the programs of `docs/manual/tutorial.md` as processes, in the order of the page.
@Tag("long")
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class TutorialTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  @TempDir Path folder;
  @AutoClose final HttpClient http = HttpClient.newHttpClient();
  private final List<Process> processes = new ArrayList<>();

  @AfterEach
  void killProcesses() throws InterruptedException {
    for (Process process : processes) {
      process.destroyForcibly().waitFor();
    }
  }

  @Test
  void secondRunGoesOnWithTheStock() throws Exception {
    for (String expected : List.of("Tea: 5", "Tea: 10")) {
      Process run = program(Restock.class).start();
      processes.add(run);
      String output = new String(run.getInputStream().readAllBytes(), UTF_8);
      assertEquals(0, run.waitFor(), output);
      assertEquals(List.of(expected), output.lines().filter(it -> it.startsWith("Tea")).toList());
    }
  }

  @Test
  void stuckOrderIsMendedAfterAReplicaIsKilled() throws Exception {
    var database = TestPostgres.newSchema();
    String url = database.getUrl() + "&user=" + database.getUser();
    int first = startReplica(url);
    int second = startReplica(url);
    assertEquals("5", post(first, "stock/tea", "5"));
    awaitAnswer("4711", second, "order/4711", "tea");
    awaitAnswer("STUCK", first, "status/4711", "");

    processes.getFirst().destroyForcibly().waitFor();
    awaitAnswer("4", second, "stock/tea", "0");

    Path warehouse = Files.createDirectory(folder.resolve("warehouse"));
    var orders = new Orders(warehouse).type();
    try (var operator =
        Cluster.join(c ->
            c.withClient()
                .withPostgres(database)
                .withSystem(s -> s.withStore(Stores.postgres(database)))
                .withTypes(orders.actors()))) {
      Await.until("the client is ready", PATIENCE, operator::isReady);
      awaitAnswer("STUCK", second, "status/4711", "");
      orders.on(operator, "4711").retry();
      awaitAnswer("DONE", second, "status/4711", "");
    }
    assertEquals(1, warehouse.toFile().list().length);
    awaitAnswer("4", second, "stock/tea", "0");
  }

  /// {@return the port of a new replica, which reaches the stock}
  private int startReplica(String url) throws IOException {
    int port = FreePort.find();
    Path log = folder.resolve(port + ".log");
    var replica = program(Shop.class, Integer.toString(port)).redirectOutput(log.toFile());
    replica.environment().put("TALMA_DATABASE_URL", url);
    processes.add(replica.start());
    Await.until("the replica listens", PATIENCE, () -> Files.readString(log).contains("Listening"));
    awaitAnswer("0", port, "stock/tea", "0");
    return port;
  }

  private ProcessBuilder program(Class<?> main, String... args) {
    return new ProcessBuilder(
            JavaProcess.command(System.getProperty("java.class.path"), main, args))
        .directory(folder.toFile())
        .redirectErrorStream(true);
  }

  /// Repeats a request that is idempotent.
  private void awaitAnswer(String expected, int port, String path, String body) {
    Await.untilPasses(PATIENCE, () -> assertEquals(expected, post(port, path, body)));
  }

  private String post(int port, String path, String body) throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/" + path))
            .POST(HttpRequest.BodyPublishers.ofString(body));
    return http.send(request.build(), HttpResponse.BodyHandlers.ofString()).body().strip();
  }
}
