package dev.talma.spring;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.AskException;
import dev.talma.ReplyTo;
import dev.talma.Request;
import dev.talma.SystemClosedException;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Flow;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.health.actuate.endpoint.HealthEndpointGroups;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.mvc.method.annotation.SseEmitter;

/// Calls an application with a web server, a database and durable actors. The last test closes the
/// application.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class WebApplicationTest {
  private static final List<String> EVENTS = new CopyOnWriteArrayList<>();
  private static final CountDownLatch CUSTOMER_WAITS = new CountDownLatch(1);
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private static ConfigurableApplicationContext context;

  @BeforeAll
  static void start(@TempDir Path folder) {
    context =
        SpringApplication.run(
            Home.class,
            "--server.address=127.0.0.1",
            "--server.port=0",
            "--spring.main.register-shutdown-hook=false",
            "--spring.datasource.url=jdbc:sqlite:" + folder.resolve("home.db"),
            "--management.endpoint.health.show-components=always",
            "--management.endpoint.health.probes.enabled=true",
            "--talma.cluster.enabled=false");
  }

  @AfterAll
  static void close() {
    context.close();
    CLIENT.close();
  }

  sealed interface Till {
    record Pay() implements Till, Request<Till, String> {}

    record EndOfNews() implements Till {}
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration
  @RestController
  static class Home {
    private final ActorRefs<Device> devices;
    private final ActorRefs<Till> tills;
    private final ActorSystem system;

    Home(ActorRefs<Device> devices, ActorRefs<Till> tills, ActorSystem system) {
      this.devices = devices;
      this.tills = tills;
      this.system = system;
    }

    @Bean
    static ActorType<Device> device() {
      return Device.type().withState(Integer.class).durable();
    }

    /// A till serves its last customer only when the stream of news has ended.
    @Bean
    static ActorType<Till> till(HikariDataSource pool) {
      return ActorType.of(
          "till",
          Till.class,
          () ->
              (mailbox, ctx) -> {
                ReplyTo<String> customer = null;
                for (var message : mailbox) {
                  switch (message) {
                    case Till.Pay pay -> {
                      customer = ctx.deferReply(pay);
                      CUSTOMER_WAITS.countDown();
                    }
                    case Till.EndOfNews _ -> {
                      EVENTS.add("stream has ended");
                      customer.reply("paid");
                    }
                  }
                }
                EVENTS.add("actor has ended, pool is " + (pool.isClosed() ? "closed" : "open"));
              });
    }

    @GetMapping("/on/{name}")
    CompletableFuture<Integer> switchOn(@PathVariable String name) {
      return devices.get(name).askAsync(new Device.SwitchOn());
    }

    @GetMapping(path = "/devices/{name}/count", produces = MediaType.TEXT_EVENT_STREAM_VALUE)
    ResponseEntity<Flow.Publisher<Integer>> count(@PathVariable String name) {
      return ResponseEntity.ok()
          .header("X-Accel-Buffering", "no")
          .body(devices.stream(name, Device.Watch::new));
    }

    @GetMapping("/late")
    CompletableFuture<Integer> late() {
      return devices.get("door").askAsync(new Device.Ignore(), Duration.ofMillis(20));
    }

    @GetMapping("/gone")
    int gone() throws InterruptedException {
      ActorRef<Device> ended = system.spawn(Device.actor());
      ended.stop();
      assertThat(ended.awaitTermination(Duration.ofSeconds(30))).isTrue();
      return ended.ask(new Device.SwitchOn());
    }

    /// Fails as an ask does while its node leaves.
    @GetMapping("/leaving")
    int leaving() {
      throw AskException.of(new SystemClosedException("This node leaves its cluster"));
    }

    @GetMapping("/unknown")
    CompletableFuture<Integer> unknown() {
      var refusal = new ResponseStatusException(HttpStatus.NOT_FOUND);
      return devices.get("door").askAsync(new Device.Fail(refusal));
    }

    @GetMapping("/crash")
    int crash() {
      return devices.get("broken").ask(new Device.Crash());
    }

    @GetMapping("/pay")
    CompletableFuture<String> pay() {
      return tills
          .get("main")
          .askAsync(new Till.Pay(), Duration.ofSeconds(50))
          .whenComplete((_, _) -> EVENTS.add("request has ended"));
    }

    @GetMapping("/news")
    SseEmitter news() throws IOException {
      var news = new SseEmitter(0L);
      news.onCompletion(() -> tills.get("main").send(new Till.EndOfNews()));
      news.send("open");
      return news;
    }
  }

  private static HttpRequest request(String path) {
    String port = context.getEnvironment().getRequiredProperty("local.server.port");
    return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path)).build();
  }

  private static HttpResponse<String> get(String path) throws Exception {
    return CLIENT.send(request(path), BodyHandlers.ofString());
  }

  @Test
  void replyIsTheResponseAndStateIsInDatabase() throws Exception {
    assertThat(get("/on/lamp").body()).isEqualTo("1");
    assertThat(get("/on/lamp").body()).isEqualTo("2");
    try (Connection connection = context.getBean(HikariDataSource.class).getConnection();
        var query =
            connection.prepareStatement("select body from talma_state where name = 'lamp'");
        ResultSet row = query.executeQuery()) {
      assertThat(row.next()).isTrue();
      assertThat(row.getString(1)).isEqualTo("2");
    }
  }

  @Test
  void eventsOfActorReachBrowser() throws Exception {
    try (var events =
            CLIENT.send(request("/devices/bell/count"), BodyHandlers.ofInputStream()).body();
        var lines = new BufferedReader(new InputStreamReader(events, StandardCharsets.UTF_8))) {
      assertThat(lines.readLine()).matches("data: ?0");
      assertThat(get("/on/bell").body()).isEqualTo("1");
      assertThat(lines.readLine()).isEmpty();
      assertThat(lines.readLine()).matches("data: ?1");
    }
  }

  @Test
  void failedAskChoosesStatusOfResponse() throws Exception {
    assertThat(get("/late").statusCode()).isEqualTo(504);
    assertThat(get("/gone").statusCode()).isEqualTo(503);
    assertThat(get("/leaving").statusCode()).isEqualTo(503);
    assertThat(get("/unknown").statusCode()).isEqualTo(404);
    assertThat(get("/crash").statusCode()).isEqualTo(500);
  }

  @Test
  void readinessContainsHealthOfActors() throws Exception {
    assertThat(get("/actuator/health/readiness").body()).contains("\"status\":\"UP\"");
    assertThat(get("/actuator/health/talma").body()).contains("\"status\":\"UP\"");
    var groups = context.getBean(HealthEndpointGroups.class);
    assertThat(groups.get("readiness").isMember("talma")).isTrue();
    assertThat(groups.get("readiness").isMember("readinessState")).isTrue();
    assertThat(groups.get("liveness").isMember("talma")).isFalse();
  }

  @Test
  @Order(Integer.MAX_VALUE)
  void streamsThenRequestsThenActorsThenPoolEnd() throws Exception {
    var payment = CLIENT.sendAsync(request("/pay"), BodyHandlers.ofString());
    assertThat(CUSTOMER_WAITS.await(30, TimeUnit.SECONDS)).isTrue();
    InputStream news = CLIENT.send(request("/news"), BodyHandlers.ofInputStream()).body();

    var pool = context.getBean(HikariDataSource.class);
    context.close();

    assertThat(new String(news.readAllBytes(), StandardCharsets.UTF_8)).matches("data: ?open\n\n");
    assertThat(payment.get(30, TimeUnit.SECONDS).body()).isEqualTo("paid");
    assertThat(EVENTS)
        .containsExactly("stream has ended", "request has ended", "actor has ended, pool is open");
    assertThat(pool.isClosed()).isTrue();
  }
}
