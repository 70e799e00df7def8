package dev.talma.observer;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import dev.talma.ActorRef;
import dev.talma.AskTimeoutException;
import dev.talma.NoProcessException;
import dev.talma.NodeLostException;
import dev.talma.NotAnsweredException;
import dev.talma.Request;
import dev.talma.TalmaException;
import dev.talma.TargetStoppedException;
import dev.talma.codec.JsonTranslator;
import dev.talma.durable.ActorId;
import dev.talma.durable.References;
import dev.talma.durable.UnreadableStateException;
import dev.talma.observer.Reply.Replies;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URLDecoder;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;

/// Serves the files of the page, and passes the questions of the browser to the agents of the
/// nodes.
///
/// `POST /ask?node=NAME` with a [Question] as JSON returns [Replies] as JSON. Without `node`, the
/// question goes to all nodes.
final class WebServer implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(4);
  private static final Duration FOR_CHANGES = Duration.ofSeconds(30);
  private static final int LONGEST_QUESTION = 64 * 1024;
  private static final byte[] NOT_FOUND = "There is no such page".getBytes(UTF_8);

  /// The files of the page.
  private static final Pattern FILE = Pattern.compile("/[a-z]+\\.(css|js|svg)");

  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

  /// Converts questions and replies. A translator is made for stored states and messages; here, the
  /// replies take the place of the state.
  private static final JsonTranslator JSON =
      JsonTranslator.of(Agent.TYPE.withState(Replies.class), new NoReferences());

  private final Nodes nodes;
  private final ObserverSettings settings;
  private final Guard guard;
  private final HttpServer server;
  private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();

  /// The questions and replies contain no references to actors.
  private static final class NoReferences implements References {
    @Override
    public ActorId identify(ActorRef<?> reference) {
      throw new IllegalArgumentException("no references");
    }

    @Override
    public ActorRef<?> refer(ActorId actor) {
      throw new IllegalArgumentException("no references");
    }
  }

  private WebServer(Nodes nodes, ObserverSettings settings, HttpServer server) {
    this.nodes = nodes;
    this.settings = settings;
    this.guard = new Guard(settings.password());
    this.server = server;
    server.setExecutor(threads);
    var _ = server.createContext("/", this::serve);
  }

  static WebServer start(Nodes nodes, ObserverSettings settings) throws IOException {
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
    WebServer made = new WebServer(nodes, settings, server);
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
            + "/");
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }

  // --- requests

  private void serve(HttpExchange exchange) throws IOException {
    try (exchange) {
      if (!guard.admits(exchange)) {
        return;
      }
      String path = exchange.getRequestURI().getPath();
      if (exchange.getRequestMethod().equals("GET")) {
        sendFile(exchange, path.equals("/") ? "/page.html" : path);
      } else if (path.equals("/ask")) {
        answer(exchange);
      } else {
        send(exchange, 404, "text/plain", NOT_FOUND);
      }
    }
  }

  private static void sendFile(HttpExchange exchange, String path) throws IOException {
    boolean isFile = path.equals("/page.html") || FILE.matcher(path).matches();
    try (InputStream in = isFile ? WebServer.class.getResourceAsStream("page" + path) : null) {
      if (in == null) {
        send(exchange, 404, "text/plain", NOT_FOUND);
      } else {
        String type = TYPES.get(path.substring(path.indexOf('.') + 1));
        send(exchange, 200, String.valueOf(type), in.readAllBytes());
      }
    }
  }

  static void send(HttpExchange exchange, int status, String type, byte[] body) throws IOException {
    exchange.getResponseHeaders().set("Content-Type", type + "; charset=utf-8");
    exchange.sendResponseHeaders(status, body.length == 0 ? -1 : body.length);
    exchange.getResponseBody().write(body);
  }

  private void answer(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readNBytes(LONGEST_QUESTION);
    Object question;
    try {
      question = JSON.readMessage(new String(body, UTF_8));
    } catch (UnreadableStateException e) {
      send(exchange, 400, "text/plain", String.valueOf(e.getMessage()).getBytes(UTF_8));
      return;
    }
    Optional<String> node = node(exchange.getRequestURI());
    if (changesStore(question) && node.isEmpty()) {
      send(exchange, 400, "text/plain", "Name the node that makes the change".getBytes(UTF_8));
      return;
    }
    Nodes.Reach reach = nodes.reach();
    Map<String, ActorRef<Question>> asked = new TreeMap<>(reach.agents());
    Map<String, Reply> answers = new TreeMap<>();
    reach.others().forEach((name, why) -> answers.put(name, new Reply.Failed(why)));
    Predicate<String> isOther = name -> !node.orElse(name).equals(name);
    answers.keySet().removeIf(isOther);
    asked.keySet().removeIf(isOther);
    answers.putAll(ask(asked, signed(question, exchange)));
    Replies replies = new Replies(answers, nodes.neighbours(), settings.control());
    send(exchange, 200, "application/json", JSON.writeState(replies).getBytes(UTF_8));
  }

  /// {@return the question; for a change, with the address of the browser for the log}
  private static Object signed(Object question, HttpExchange exchange) {
    String browser = exchange.getRemoteAddress().getAddress().getHostAddress();
    Optional<String> by = Optional.of("the observer, from " + browser);
    return switch (question) {
      case Question.Stop stop -> new Question.Stop(stop.path(), stop.kill(), by);
      case Question.Intervene it ->
          new Question.Intervene(it.action(), it.actorType(), it.name(), by);
      case Question.Mend it -> new Question.Mend(it.change(), by);
      default -> question;
    };
  }

  private static Optional<String> node(URI uri) {
    String query = uri.getRawQuery();
    return query == null || !query.startsWith("node=")
        ? Optional.empty()
        : Optional.of(URLDecoder.decode(query.substring("node=".length()), UTF_8));
  }

  private Map<String, Reply> ask(Map<String, ActorRef<Question>> agents, Object question) {
    Map<String, CompletableFuture<Reply>> asked = new TreeMap<>();
    agents.forEach(
        (node, agent) ->
            asked.put(node, CompletableFuture.supplyAsync(() -> ask(agent, question), threads)));
    Map<String, Reply> replies = new TreeMap<>();
    asked.forEach((node, reply) -> replies.put(node, reply.join()));
    return replies;
  }

  @SuppressWarnings("unchecked") // each request of the protocol has this type
  private Reply ask(ActorRef<Question> agent, Object question) {
    if (question instanceof Question.Stop && !settings.control()) {
      return new Reply.Failed("This page may not stop actors. Open it with withControl()");
    }
    if (changesStore(question) && !settings.control()) {
      return new Reply.Failed("This page may not change stored work. Open it with withControl()");
    }
    if (!(question instanceof Request<?, ?> request)) {
      return new Reply.Failed("This is no question");
    }
    Duration timeout = changesStore(question) ? FOR_CHANGES : TIMEOUT;
    try {
      return agent.ask((Request<Question, Reply>) request, timeout);
    } catch (TalmaException e) {
      return new Reply.Failed(why(e, timeout));
    }
  }

  private static String why(TalmaException failure, Duration timeout) {
    String text = String.valueOf(failure.getMessage());
    return switch (failure) {
      case AskTimeoutException _ ->
          "No answer within " + timeout.toSeconds() + " s. It may be overloaded, paused or cut off";
      case NodeLostException _ -> "The connection to this node was lost";
      case TargetStoppedException _, NoProcessException _, NotAnsweredException _ -> text;
      default ->
          text.contains(Question.class.getName()) // the other node does not know the question
              ? Nodes.NO_OBSERVER
              : text;
    };
  }

  private static boolean changesStore(Object question) {
    return question instanceof Question.Intervene || question instanceof Question.Mend;
  }
}
