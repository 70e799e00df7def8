package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.Actor;
import dev.talma.ActorRef;
import dev.talma.ActorSystem;
import dev.talma.postgres.FreePort;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// Tests which requests a page answers.
@Tag("gate")
class RequestGuardTest {
  private static final String PULSE = "{\"type\":\"Pulse\"}";
  private static final String PASSWORD = "correct horse";

  private ActorSystem system;

  @BeforeEach
  void createSystem() {
    system = ActorSystem.create("shop");
  }

  @AfterEach
  void closeSystem() {
    system.close();
  }

  private static void assertStatus(int expected, String response) {
    assertTrue(response.startsWith("HTTP/1.1 " + expected + " "), response);
  }

  @Test
  void pageAnswersOnlyUnderNamesOfThisMachine() {
    URI page = Observer.open(system).address();
    String port = ":" + page.getPort();
    assertStatus(200, Http.get(page, "/"));
    assertStatus(200, Http.get(page, "/", "Host: localhost" + port));
    assertStatus(200, Http.get(page, "/", "Host: [::1]" + port));
    assertStatus(421, Http.get(page, "/", "Host: evil.example" + port));
    assertStatus(421, Http.ask(page, PULSE, "Host: localhost.evil.example" + port));
  }

  @Test
  void pageWithoutPasswordNeedsTheRandomPartOfItsAddress() {
    URI page = Observer.open(system).address();
    String other = Observer.open(system).address().getRawPath();
    assertStatus(200, Http.ask(page, PULSE));
    for (String path : new String[] {"/", other, page.getRawPath().substring(0, 36) + "/"}) {
      assertStatus(403, Http.ask(page.resolve(path), PULSE));
      String response = Http.get(page.resolve(path), "/");
      assertStatus(403, response);
      assertFalse(response.contains(page.getRawPath()), response);
    }
    assertEquals("/", Observer.open(system, o -> o.withPassword(PASSWORD)).address().getPath());
  }

  @Test
  void requestsOfOtherSitesAreRefused() {
    URI page = Observer.open(system).address();
    String own = "http://" + page.getAuthority();
    assertStatus(200, Http.ask(page, PULSE));
    assertStatus(200, Http.ask(page, PULSE, "Origin: " + own, "Sec-Fetch-Site: same-origin"));
    assertStatus(403, Http.ask(page, PULSE, "Origin: http://evil.example"));
    assertStatus(403, Http.ask(page, PULSE, "Origin: null"));
    assertStatus(403, Http.ask(page, PULSE, "Origin: http://127.0.0.1:1"));
    assertStatus(403, Http.ask(page, PULSE, "Sec-Fetch-Site: same-site"));
  }

  @Test
  void pageWorksBehindAProxyWithAPrefix() {
    URI page = Observer.open(system).address();
    for (String file : new String[] {"/", "/page.js", "/admin/", "/admin/parts.js"}) {
      String response = Http.get(page, file);
      assertStatus(200, response);
      assertFalse(
          response.matches("(?s).*[\"`]/(ask|[a-z]+\\.).*"), file + " has an absolute path");
    }
    String proxy = "Origin: http://shop.example";
    assertStatus(200, Http.ask(page, PULSE, proxy, "Sec-Fetch-Site: same-origin"));
    assertStatus(200, Http.ask(page, PULSE, proxy, "X-Requested-With: XMLHttpRequest"));
  }

  @Test
  void browserMayOnlyUseFilesOfPage() {
    URI page = Observer.open(system).address();
    String response = Http.get(page, "/");
    assertTrue(
        response.contains("default-src 'none'; script-src 'self'; style-src 'self'"), response);
    assertFalse(response.contains("unsafe"), response);
    assertStatus(200, Http.get(page, "/preact.js"));
    assertStatus(200, Http.get(page, "/uplot.css"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/page.html", "/../Guard.class", "/%2e%2e/Guard.class", "/none.js", "/ask"})
  void otherPathsAreNoFiles(String path) {
    URI page = Observer.open(system).address();
    String response = Http.get(page, path);
    assertEquals(path.equals("/page.html"), response.startsWith("HTTP/1.1 200"), response);
  }

  @Test
  void malformedQuestionIsRefusedWithReason() {
    URI page = Observer.open(system).address();
    assertStatus(400, Http.ask(page, "{\"type\":\"Explode\"}"));
    assertStatus(400, Http.ask(page, "["));
    assertTrue(Http.ask(page, "{\"type\":\"Quiet\"}").contains("This is no question"));
  }

  @Test
  void requestPastTheLimitIsRejectedWithThatLimit() {
    URI page = Observer.open(system).address();
    String longest = PULSE + " ".repeat(ObserverPage.LONGEST_BODY - PULSE.length());
    assertStatus(200, Http.ask(page, longest));
    for (String body : new String[] {longest + " ", "é".repeat(40_000), longest.repeat(20)}) {
      String response = Http.ask(page, body);
      assertStatus(413, response);
      assertTrue(response.endsWith("at most 65,536 bytes"), response);
    }
  }

  @Test
  void pageWithPasswordNeedsIt() {
    URI page = Observer.open(system, o -> o.withPassword(PASSWORD)).address();
    assertStatus(401, Http.get(page, "/"));
    assertStatus(401, Http.ask(page, PULSE, basic("me:wrong password")));
    assertStatus(401, Http.ask(page, PULSE, "Authorization: Basic ?"));
    assertStatus(200, Http.ask(page, PULSE, basic("me:" + PASSWORD)));
    assertStatus(200, Http.ask(page, PULSE, basic("me:" + PASSWORD), "Host: shop.example"));
  }

  private static String basic(String text) {
    return "Authorization: Basic " + Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
  }

  @Test
  void otherMachinesNeedPasswordAndTls() {
    for (String host : new String[] {"0.0.0.0", "::"}) {
      var refusal =
          assertThrows(
              IllegalArgumentException.class,
              () -> Observer.open(system, o -> o.withBind(host, 0).withPassword(PASSWORD)));
      assertTrue(refusal.getMessage().contains("withTls"), refusal.getMessage());
    }
    assertThrows(
        IllegalArgumentException.class, () -> Observer.open(system, o -> o.withPassword("short")));
  }

  @Test
  @Tag("long")
  void pageWithCertificateUsesTls(@TempDir Path directory) throws Exception {
    Path file = directory.resolve("page.p12");
    makeCertificate(file);
    URI page = Observer.open(system, o -> o.withTls(file, "changeit")).address();
    assertEquals("https", page.getScheme());
    try (var socket = trusting(file).getSocketFactory().createSocket("localhost", page.getPort())) {
      String request = "GET " + page.getRawPath() + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
      socket.getOutputStream().write(request.getBytes(UTF_8));
      assertStatus(200, new String(socket.getInputStream().readNBytes(20), UTF_8));
    }
    assertThrows(
        java.io.UncheckedIOException.class,
        () -> Observer.open(system, o -> o.withTls(file, "wrong password")));
  }

  @Test
  void missingCertificateLeavesPortFree(@TempDir Path directory) throws IOException {
    int port = FreePort.find();
    Observer.open(system, o -> o.withPort(port)).close();
    Path missing = directory.resolve("page.p12");
    assertThrows(
        java.io.UncheckedIOException.class,
        () -> Observer.open(system, o -> o.withPort(port).withTls(missing, "changeit")));
    assertEquals(port, Observer.open(system, o -> o.withPort(port)).address().getPort());
  }

  @Test
  void pageDoesNotBlameMissingModuleForSilentNode() throws IOException {
    ActorRef<Question> silent = system.spawn("silent", Actor.<Question>handler(() -> (_, _) -> {}));
    ObservedNodes nodes =
        new ObservedNodes() {
          @Override
          public Reach reach() {
            return new Reach(Map.of("node-1", silent), Map.of());
          }

          @Override
          public Optional<Reply.Neighbours> neighbours() {
            return Optional.empty();
          }
        };
    try (var server = WebServer.start(new ObserverPage(nodes, ""), ObserverSettings.defaults())) {
      String reply = Http.ask(server.address(), PULSE);
      assertTrue(reply.contains("did not reply"), reply);
      assertFalse(reply.contains("module"), reply);
    }
  }

  private static void makeCertificate(Path file) throws IOException, InterruptedException {
    Path keytool = Path.of(System.getProperty("java.home"), "bin", "keytool");
    Process process =
        new ProcessBuilder(
                keytool.toString(),
                "-genkeypair",
                "-keystore",
                file.toString(),
                "-storepass",
                "changeit",
                "-keyalg",
                "EC",
                "-dname",
                "CN=localhost",
                "-ext",
                "SAN=dns:localhost")
            .inheritIO()
            .start();
    assertEquals(0, process.waitFor());
  }

  private static SSLContext trusting(Path file) throws Exception {
    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    KeyStore own = KeyStore.getInstance(file.toFile(), "changeit".toCharArray());
    KeyStore trusted = KeyStore.getInstance("PKCS12");
    trusted.load(null, null);
    trusted.setCertificateEntry("page", own.getCertificate(own.aliases().nextElement()));
    trust.init(trusted);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), new SecureRandom());
    return context;
  }

  @Test
  void pageStopsActorsOnlyIfItMay() throws InterruptedException {
    ActorRef<String> actor = system.spawn("actor", Actor.<String>handler(() -> (_, _) -> {}));
    String stop = "{\"type\":\"Stop\",\"path\":\"/actor\",\"kill\":false}";
    assertTrue(Http.ask(Observer.open(system).address(), stop).contains("withControl()"));
    String interrupt = "{\"type\":\"Interrupt\",\"path\":\"/actor\",\"delivery\":\"\"}";
    assertStatus(403, Http.ask(Observer.open(system).address(), interrupt));
    assertTrue(actor.isAlive());
    URI page = Observer.open(system, ObserverSettings::withControl).address();
    assertTrue(Http.ask(page, stop).contains("Done"));
    assertTrue(actor.awaitTermination(java.time.Duration.ofSeconds(20)));
  }

  @Test
  void pageClosesWithSystem() {
    URI page = Observer.open(system).address();
    system.close();
    dev.talma.testkit.Await.untilPasses(
        () -> assertThrows(java.io.UncheckedIOException.class, () -> Http.get(page, "/")));
  }
}
