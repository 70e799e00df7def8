package dev.talma.auction;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.UUID;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;

/// Tests the checks of a bid, with the settings of the application.
class LotControllerTest {
  private static ConfigurableApplicationContext application;

  @BeforeAll
  static void start(@TempDir Path folder) {
    application =
        SpringApplication.run(
            AuctionApplication.class,
            "--server.port=0",
            "--spring.main.register-shutdown-hook=false",
            "--spring.datasource.url=jdbc:sqlite:" + folder.resolve("auction.db"),
            "--talma.ask-timeout=30s");
  }

  @AfterAll
  static void close() {
    application.close();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"Guest 1234", "O'Brien", "O’Brien", "J. Müller-Lee", "प्रिया शर्मा", "王芳"})
  void ordinaryNameIsAccepted(String name) throws Exception {
    assertEquals(200, bid(name, "9500"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "<b>Ada</b>", "two\\nlines", "a name of thirty-one characters"})
  void otherNameIsRejected(String name) throws Exception {
    assertEquals(400, bid(name, "9500"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"9500.7", "\"9500.7\"", "1000001"})
  void fractionalOrExcessiveAmountIsRejected(String euros) throws Exception {
    assertEquals(400, bid("Ada", euros));
  }

  /// {@return the HTTP status}
  private static int bid(String name, String euros) throws Exception {
    String port = application.getEnvironment().getProperty("local.server.port");
    String json = "{\"round\": 1, \"bidder\": \"%s\", \"euros\": %s}".formatted(name, euros);
    var request =
        HttpRequest.newBuilder(
                URI.create("http://127.0.0.1:" + port + "/lots/vase/bids/" + UUID.randomUUID()))
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(json));
    try (var client = HttpClient.newHttpClient()) {
      return client.send(request.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
    }
  }
}
