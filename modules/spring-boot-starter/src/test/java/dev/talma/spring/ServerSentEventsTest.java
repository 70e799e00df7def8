package dev.talma.spring;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.ActorType;
import dev.talma.Context;
import dev.talma.cluster.Cluster;
import dev.talma.cluster.ClusterSettings;
import dev.talma.cluster.DevelopmentCluster;
import dev.talma.streams.ActorStream;
import dev.talma.streams.Subscribe;
import dev.talma.streams.Subscribers;
import dev.talma.testkit.Await;
import jakarta.servlet.DispatcherType;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Flow;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.SpringBootConfiguration;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.web.servlet.FilterRegistrationBean;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.core.Ordered;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.ResponseEntity;
import org.springframework.http.codec.ServerSentEvent;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.context.request.ServletWebRequest;
import org.springframework.web.server.ResponseStatusException;
import org.springframework.web.servlet.config.annotation.ContentNegotiationConfigurer;
import org.springframework.web.servlet.config.annotation.WebMvcConfigurer;

/// Reads the streams of controllers through real connections to Tomcat.
class ServerSentEventsTest {
  private static final String SSE = MediaType.TEXT_EVENT_STREAM_VALUE;
  private static final HttpClient CLIENT = HttpClient.newHttpClient();

  private static ConfigurableApplicationContext withHeartbeats;
  private static ConfigurableApplicationContext withoutHeartbeats;

  /// The node of the sources of the route `/far`, and the client through which that route reads them.
  private static DevelopmentCluster far;

  private static Cluster front;

  sealed interface Feed {}

  record Watch(ActorRef<Object> to) implements Feed, Subscribe<Feed, Object> {}

  record Show(Object event) implements Feed {}

  record Price(int euros) {}

  private static final ActorType<Feed> FEEDS =
      ActorType.of(
          "feed",
          Feed.class,
          name -> Actor.handler(() -> (message, ctx) -> handle(name, message, ctx)));

  private static void handle(String name, Feed message, Context<Feed> ctx) {
    var viewers = Subscribers.of(ctx, Watch.class);
    switch (message) {
      case Watch watch when name.equals("forbidden") ->
          ctx.fail(watch, new ResponseStatusException(HttpStatus.FORBIDDEN));
      case Watch watch when name.equals("short") -> {
        var full =
            ServerSentEvent.builder(new Price(2))
                .id("7")
                .event("bid")
                .comment("late")
                .retry(Duration.ofSeconds(1));
        viewers.add(watch, "zwölf €", "two\nlines", new Price(1), full.build());
        viewers.complete();
      }
      case Watch watch when name.equals("plain") -> {
        viewers.add(watch, new Price(1), new Price(2));
        viewers.complete();
      }
      case Watch watch when name.equals("silent") -> viewers.add(watch);
      case Watch watch when name.equals("empty") -> {
        viewers.add(watch);
        viewers.complete();
      }
      case Watch watch -> viewers.add(watch, "first");
      case Show(Object event) -> viewers.send(event);
    }
  }

  /// Events of the class `Object` cannot leave their node.
  record WatchText(ActorRef<String> to) implements Subscribe<WatchText, String> {}

  private static final ActorType<WatchText> FAR_FEEDS =
      ActorType.of(
          "feed",
          WatchText.class,
          name -> Actor.handler(() -> (watch, ctx) -> addFarViewer(name, watch, ctx)));

  private static void addFarViewer(String name, WatchText watch, Context<WatchText> ctx) {
    var viewers = Subscribers.of(ctx, WatchText.class);
    switch (name) {
      case "silent" -> viewers.add(watch);
      case "plain" -> {
        viewers.add(watch, "first");
        viewers.complete();
      }
      case "stalled" -> {
        viewers.add(watch, "first");
        IntStream.range(0, 200).forEach(_ -> viewers.send("x".repeat(100_000)));
      }
      default -> viewers.add(watch, "first");
    }
  }

  @SpringBootConfiguration
  @EnableAutoConfiguration(exclude = DataSourceAutoConfiguration.class)
  @RestController
  static class Site implements WebMvcConfigurer {
    private final ActorSystem system;

    Site(ActorSystem system) {
      this.system = system;
    }

    @Override
    public void configureContentNegotiation(ContentNegotiationConfigurer negotiation) {
      negotiation.favorParameter(true).mediaType("sse", MediaType.TEXT_EVENT_STREAM);
    }

    @GetMapping(path = "/produces/{name}", produces = SSE)
    Flow.Publisher<Object> produces(@PathVariable("name") String name, HttpServletRequest request) {
      ActorStream<Object> stream = ActorStream.of(system, FEEDS, name, Watch::new);
      return request.getParameter("wrapped") == null ? stream : it -> stream.subscribe(it);
    }

    @GetMapping(path = "/far/{name}", produces = SSE)
    Flow.Publisher<String> far(@PathVariable("name") String name) {
      return ActorStream.of(front, FAR_FEEDS, name, WatchText::new);
    }

    @GetMapping("/negotiated/{name}")
    Flow.Publisher<Object> negotiated(
        @PathVariable("name") String name, HttpServletRequest request) {
      return produces(name, request);
    }

    @GetMapping("/entity/{name}")
    ResponseEntity<Flow.Publisher<Object>> entity(
        @PathVariable("name") String name, HttpServletRequest request) {
      return ResponseEntity.accepted()
          .header("X-Feed", name)
          .contentType(MediaType.TEXT_EVENT_STREAM)
          .body(produces(name, request));
    }

    @GetMapping(path = "/future/{name}", produces = SSE)
    CompletableFuture<Flow.Publisher<Object>> future(
        @PathVariable("name") String name, HttpServletRequest request) {
      return CompletableFuture.completedFuture(produces(name, request));
    }

    @Bean
    FilterRegistrationBean<Filter> lateHeader() {
      var registration = new FilterRegistrationBean<Filter>(ServerSentEventsTest::addLateHeader);
      registration.setOrder(Ordered.HIGHEST_PRECEDENCE);
      registration.setDispatcherTypes(DispatcherType.REQUEST, DispatcherType.ASYNC);
      return registration;
    }
  }

  /// Adds a header on the way out of the dispatch that the parameter `late` names, but only when the
  /// stream has written, or waits to write.
  private static void addLateHeader(ServletRequest request, ServletResponse out, FilterChain chain)
      throws IOException, ServletException {
    boolean isLate =
        request.getDispatcherType().name().equals(request.getParameter("late"))
            && !out.isCommitted();
    chain.doFilter(request, out);
    if (isLate) {
      var exit = FilterExit.of(new ServletWebRequest((HttpServletRequest) request));
      Await.until("the first write", () -> out.isCommitted() || exit.getNumberOfDependents() > 0);
      ((HttpServletResponse) out).setHeader("X-Frame-Options", "DENY");
    }
  }

  @BeforeAll
  static void start() {
    withHeartbeats = application("50ms", "5m");
    withoutHeartbeats = application("0", "2s");
    far = DevelopmentCluster.start(1, FAR_FEEDS);
    front = far.add(ClusterSettings::withClient);
  }

  private static ConfigurableApplicationContext application(String heartbeat, String timeout) {
    return SpringApplication.run(
        Site.class,
        "--server.address=127.0.0.1",
        "--server.port=0",
        "--server.tomcat.connection-timeout=" + timeout,
        "--spring.main.register-shutdown-hook=false",
        "--spring.task.execution.pool.core-size=1",
        "--talma.cluster.enabled=false",
        "--talma.store.enabled=false",
        "--talma.streams.heartbeat=" + heartbeat);
  }

  @AfterAll
  static void close() {
    CLIENT.close();
    withHeartbeats.close();
    withoutHeartbeats.close();
    far.leave(front);
    far.close();
  }

  @ParameterizedTest
  @Tag("ST-14")
  @ValueSource(strings = {"/produces/quiet", "/entity/quiet", "/negotiated/quiet?format=sse"})
  void closedTabOfQuietActorIsFreed(String path) throws IOException {
    try (Socket tab = open(withHeartbeats, path)) {
      assertThat(readUntil(tab, ":\n:\n")).isEqualTo(":\n:\n");
      assertTrue(isWatched(withHeartbeats, "quiet"));
    }
    Await.until("the subscription has ended", () -> !isWatched(withHeartbeats, "quiet"));
  }

  @Test
  @Tag("ST-14")
  void closedAndStalledTabsOfAnActorOnAnotherNodeAreFreed() throws IOException {
    try (Socket _ = open(withHeartbeats, "/far/quiet")) {
      assertTrue(isWatched(far.node(0), "quiet"));
    }
    Await.until("the closed tab is freed", () -> !isWatched(far.node(0), "quiet"));
    try (Socket _ = open(withoutHeartbeats, "/far/stalled")) {
      Await.until(
          "the stalled tab is freed",
          Duration.ofSeconds(40),
          () -> !isWatched(far.node(0), "stalled"));
    }
  }

  @ParameterizedTest
  @Tag("ST-14")
  @CsvSource({
    "/far/unseen, */*, 200, text/event-stream",
    "/produces/unseen, */*, 200, text/event-stream",
    "/entity/unseen, */*, 202, text/event-stream",
    "/future/unseen, */*, 200, text/event-stream",
    "/negotiated/unseen, application/x-ndjson, 200, application/x-ndjson",
    "/negotiated/unseen, application/json, 200, application/json"
  })
  void headRequestEndsWithoutASubscription(String path, String accept, int status, String type)
      throws IOException {
    try (Socket monitor = send(withHeartbeats, "HEAD " + path, "Accept: " + accept + "\r\n")) {
      assertThat(new String(monitor.getInputStream().readAllBytes(), UTF_8))
          .startsWith("HTTP/1.1 " + status)
          .contains("Content-Type: " + type)
          .endsWith("\r\n\r\n");
    }
    for (ActorSystem sources : List.of(withHeartbeats.getBean(ActorSystem.class), far.node(0))) {
      assertThat(sources.snapshot().children()).noneMatch(it -> it.path().equals("/feed:unseen"));
    }
  }

  @ParameterizedTest
  @Tag("ST-19")
  @CsvSource({
    "GET /produces/plain?late=REQUEST, false, 200",
    "GET /future/plain?late=ASYNC, false, 200",
    "GET /produces/silent?late=REQUEST, true, 200",
    "GET /produces/empty?late=REQUEST, false, 200",
    "GET /produces/forbidden?late=REQUEST, false, 403",
    "GET /far/plain?late=REQUEST, false, 200",
    "GET /far/silent?late=REQUEST, true, 200",
    "HEAD /produces/plain?late=REQUEST, false, 200"
  })
  void nothingIsWrittenWhileAFilterRuns(String request, boolean hasHeartbeats, int status)
      throws IOException {
    try (Socket tab = send(hasHeartbeats ? withHeartbeats : withoutHeartbeats, request, "")) {
      assertThat(readUntil(tab, "\r\n\r\n"))
          .startsWith("HTTP/1.1 " + status)
          .contains("X-Frame-Options: DENY");
    }
  }

  @Test
  @Tag("ST-19")
  void noLineOfJsonIsWrittenWhileAFilterRuns() throws IOException {
    String accept = "Accept: application/x-ndjson\r\n";
    try (Socket tab = send(withoutHeartbeats, "GET /negotiated/plain?late=REQUEST", accept)) {
      assertThat(readUntil(tab, "\r\n\r\n")).contains("x-ndjson", "X-Frame-Options: DENY");
    }
  }

  @Test
  @Tag("ST-8")
  void stalledViewerDelaysNoOtherViewer() throws IOException {
    try (Socket _ = open(withHeartbeats, "/produces/busy");
        Socket healthy = open(withHeartbeats, "/produces/busy")) {
      flood(withHeartbeats, "busy");
      var lines =
          new BufferedReader(new InputStreamReader(healthy.getInputStream(), UTF_8)).lines();
      assertEquals(200, lines.filter(it -> it.endsWith("xxx")).limit(200).count());
    }
  }

  @Test
  @Tag("ST-14")
  void timeoutOfServerEndsStalledStreamAndNoQuietStream() throws IOException {
    try (Socket quiet = open(withoutHeartbeats, "/produces/calm");
        Socket _ = open(withoutHeartbeats, "/produces/stalled")) {
      flood(withoutHeartbeats, "stalled");
      Await.until(
          "the subscription has ended",
          Duration.ofSeconds(40),
          () -> !isWatched(withoutHeartbeats, "stalled"));
      feed(withoutHeartbeats, "calm").send(new Show("news"));
      assertThat(readUntil(quiet, "news")).matches("data: ?news");
    }
  }

  @ParameterizedTest
  @CsvSource({
    "/produces/short, text/event-stream, 200",
    "/entity/short, */*, 202",
    "/negotiated/short, text/event-stream, 200",
    "/negotiated/plain, application/x-ndjson, 200",
    "/negotiated/plain, application/json, 200"
  })
  void responseIsTheSameAsSpringWritesForAnotherPublisher(String path, String accept, int status)
      throws Exception {
    HttpResponse<String> own = get(path, accept);
    HttpResponse<String> spring = get(path + "?wrapped", accept);
    assertThat(own.statusCode()).isEqualTo(spring.statusCode()).isEqualTo(status);
    assertThat(own.body()).isEqualTo(spring.body()).contains("{\"euros\":1}");
    assertEquals(withoutDate(spring), withoutDate(own));
  }

  @Test
  void shutdownEndsOpenStreamsAfterAFutureHasGivenAStream() throws Exception {
    assertEquals(200, get("/future/plain", SSE).statusCode());
    var streams = withoutHeartbeats.getBean(EventStreams.class);
    try (Socket tab = open(withoutHeartbeats, "/future/lasting")) {
      streams.stop();
      assertEquals(-1, tab.getInputStream().read());
    } finally {
      streams.start();
    }
  }

  @Test
  void errorBeforeFirstEventKeepsItsStatus() throws Exception {
    assertEquals(403, get("/produces/forbidden", "*/*").statusCode());
  }

  private static HttpHeaders withoutDate(HttpResponse<?> response) {
    return HttpHeaders.of(response.headers().map(), (name, _) -> !name.equalsIgnoreCase("date"));
  }

  private static HttpResponse<String> get(String path, String accept) throws Exception {
    URI uri = URI.create("http://127.0.0.1:" + port(withoutHeartbeats) + path);
    return CLIENT.send(
        HttpRequest.newBuilder(uri).header("Accept", accept).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /// Sends 20 MB, which is more than the buffers of a connection hold.
  private static void flood(ConfigurableApplicationContext application, String name) {
    var large = new Show("x".repeat(100_000));
    IntStream.range(0, 200).forEach(_ -> feed(application, name).send(large));
  }

  private static ActorRef<Feed> feed(ConfigurableApplicationContext application, String name) {
    return application.getBean(ActorSystem.class).actor(FEEDS, name);
  }

  /// An actor with subscribers has a child.
  private static boolean isWatched(ConfigurableApplicationContext application, String name) {
    return isWatched(application.getBean(ActorSystem.class), name);
  }

  private static boolean isWatched(ActorSystem sources, String name) {
    return sources.snapshot().children().stream()
        .anyMatch(it -> it.path().equals("/feed:" + name) && !it.children().isEmpty());
  }

  private static int port(ConfigurableApplicationContext application) {
    return application.getEnvironment().getRequiredProperty("local.server.port", Integer.class);
  }

  /// {@return a connection that has read the first event}
  private static Socket open(ConfigurableApplicationContext application, String path)
      throws IOException {
    Socket socket = send(application, "GET " + path, "");
    assertThat(readUntil(socket, "first\n\n")).contains(SSE);
    return socket;
  }

  /// With HTTP/1.0, the response has no chunks, and the connection ends with the response.
  private static Socket send(
      ConfigurableApplicationContext application, String request, String headers)
      throws IOException {
    var socket = new Socket(InetAddress.ofLiteral("127.0.0.1"), port(application));
    socket.setSoTimeout(30_000);
    socket.getOutputStream().write((request + " HTTP/1.0\r\n" + headers + "\r\n").getBytes(UTF_8));
    return socket;
  }

  private static String readUntil(Socket socket, String end) throws IOException {
    var seen = new StringBuilder();
    while (seen.indexOf(end) < 0) {
      int next = socket.getInputStream().read();
      assertTrue(next >= 0, () -> "the response has ended after " + seen);
      seen.append((char) next);
    }
    return seen.toString();
  }
}
