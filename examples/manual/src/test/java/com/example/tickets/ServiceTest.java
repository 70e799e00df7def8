package com.example.tickets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.postgres.FreePort;
import dev.talma.support.JavaProcess;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/// Runs the service in processes, and judges it from outside.
@Tag("long")
@Timeout(180)
class ServiceTest {
  private static final Duration PATIENCE = Duration.ofSeconds(60);

  private final HttpClient http = HttpClient.newHttpClient();
  private final List<Process> nodes = new ArrayList<>();

  @AfterEach
  void killNodes() {
    nodes.forEach(it -> it.destroyForcibly().onExit().join());
    http.close();
  }

  private URI start(String database) throws IOException {
    int port = FreePort.find();
    nodes.add(
        JavaProcess.onDatabase(database, Main.class, "node-" + nodes.size(), "" + port)
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start());
    URI node = URI.create("http://127.0.0.1:" + port);
    assertEquals(200, finalStatus("GET", node.resolve("/ready")));
    return node;
  }

  private int finalStatus(String method, URI uri) {
    var request =
        HttpRequest.newBuilder(uri).method(method, HttpRequest.BodyPublishers.noBody()).build();
    return Await.value(
        uri + " answers",
        PATIENCE,
        () -> {
          try {
            return http.send(request, HttpResponse.BodyHandlers.discarding()).statusCode();
          } catch (IOException _) {
            return 503;
          }
        },
        status -> status != 503);
  }

  private String firstEvent(URI uri) throws IOException, InterruptedException {
    try (var lines =
        http.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.ofLines())
            .body()) {
      return lines.filter(it -> it.startsWith("data")).findFirst().orElseThrow();
    }
  }

  @Test
  void orderSurvivesADeployAndAKill() throws Exception {
    var database = TestPostgres.newDatabase("create table sales (show text, id text)");
    String url =
        "jdbc:postgresql://127.0.0.1:%d/%s?user=postgres"
            .formatted(database.getPortNumbers()[0], database.getDatabaseName());
    assertEquals(200, finalStatus("POST", start(url).resolve("/hold/hamlet/1/ada")));
    URI second = start(url);
    nodes.getFirst().destroy();
    assertEquals(200, finalStatus("POST", second.resolve("/buy/hamlet/1")));
    URI third = start(url);
    nodes.get(1).destroyForcibly();
    assertEquals(200, finalStatus("POST", third.resolve("/hold/hamlet/1/ada")));
    assertEquals(200, finalStatus("POST", third.resolve("/buy/hamlet/1")));
    assertEquals(409, finalStatus("POST", third.resolve("/hold/hamlet/1/bob")));
    assertEquals(409, finalStatus("POST", third.resolve("/buy/hamlet/2")));
    assertEquals(404, finalStatus("POST", third.resolve("/hold/hamlet//bob")));
    assertEquals("data: 99", firstEvent(third.resolve("/seats/hamlet")));
    assertEquals("data: Online[users=[ada]]", firstEvent(third.resolve("/lobby/hamlet/ada")));
    try (var connection = database.getConnection();
        var query = connection.prepareStatement("select string_agg(show || id, ',') from sales")) {
      Await.untilPasses(
          PATIENCE,
          () -> {
            try (var row = query.executeQuery()) {
              row.next();
              assertEquals("hamlet1", row.getString(1));
            }
          });
    }
  }
}
