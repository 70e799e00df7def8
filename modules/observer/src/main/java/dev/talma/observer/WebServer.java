package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// The own server of an [Observer]. It passes the requests that the [RequestGuard] admits to the
/// page.
final class WebServer implements AutoCloseable {
  private final ObserverPage page;
  private final ObserverSettings settings;
  private final RequestGuard guard;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  private WebServer(ObserverPage page, ObserverSettings settings, HttpServer server) {
    this.page = page;
    this.settings = settings;
    this.guard = new RequestGuard(settings.password());
    this.server = server;
    server.setExecutor(threads);
    var _ = server.createContext("/", this::serve);
  }

  static WebServer start(ObserverPage page, ObserverSettings settings) throws IOException {
    var address = new InetSocketAddress(settings.host(), settings.port());
    HttpServer server;
    if (settings.tls().isPresent()) {
      // first the certificate: if it is wrong, the port must stay free
      HttpsConfigurator certificate = new HttpsConfigurator(context(settings.tls().get()));
      HttpsServer https = HttpsServer.create(address, 0);
      https.setHttpsConfigurator(certificate);
      server = https;
    } else {
      server = HttpServer.create(address, 0);
    }
    WebServer made = new WebServer(page, settings, server);
    // the thread of the server inherits that it is a daemon, so it does not keep the JVM alive
    Thread starter = Thread.ofPlatform().daemon().start(server::start);
    while (starter.isAlive()) {
      try {
        starter.join();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        break;
      }
    }
    return made;
  }

  private static SSLContext context(ObserverSettings.KeyStoreFile tls) throws IOException {
    char[] password = tls.password().toCharArray();
    try (InputStream in = Files.newInputStream(tls.file())) {
      KeyStore keys = KeyStore.getInstance("PKCS12");
      keys.load(in, password);
      KeyManagerFactory managers =
          KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
      managers.init(keys, password);
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(managers.getKeyManagers(), null, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IOException("The certificate in " + tls.file() + " cannot be used", e);
    }
  }

  URI address() {
    InetSocketAddress bound = server.getAddress();
    String host = bound.getAddress().isAnyLocalAddress() ? "localhost" : bound.getHostString();
    String shown = host.contains(":") ? "[" + host + "]" : host;
    return URI.create(
        (settings.tls().isPresent() ? "https" : "http")
            + "://"
            + shown
            + ":"
            + bound.getPort()
            + guard.folder());
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      Optional<ObserverPage.Response> refusal = guard.refusal(exchange);
      ObserverPage.Response response = refusal.isPresent() ? refusal.get() : answer(exchange);
      response.headers().forEach(exchange.getResponseHeaders()::set);
      byte[] body = response.body().getBytes(UTF_8);
      boolean isEmpty = body.length == 0 || exchange.getRequestMethod().equals("HEAD");
      exchange.sendResponseHeaders(response.status(), isEmpty ? -1 : body.length);
      if (!isEmpty) {
        exchange.getResponseBody().write(body);
      }
    }
  }

  private ObserverPage.Response answer(HttpExchange exchange) throws IOException {
    Headers headers = exchange.getRequestHeaders();
    InputStream in = exchange.getRequestBody();
    String body = new String(in.readNBytes(ObserverPage.LONGEST_BODY + 1), UTF_8);
    // unread bytes would reset the connection before the browser has the response
    long _ = in.transferTo(OutputStream.nullOutputStream());
    return page.serve(
        new ObserverPage.Call(
            exchange.getRequestMethod(),
            exchange.getRequestURI().toString(),
            name -> Optional.ofNullable(headers.getFirst(name)),
            body),
        new ObserverPage.Visitor(
            guard.user(headers),
            exchange.getRemoteAddress().getAddress().getHostAddress(),
            settings.control(),
            Map.of()));
  }
}
