package dev.talma.agent.demo;

import dev.talma.agent.AgentApplication;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.util.FileSystemUtils;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// The program of `./talma run agent`: the service, with a [ScriptedModel] as its default provider.
final class Demo {
  private static final String USAGE =
      """
      usage: ./talma run agent [--once] [--PROPERTY=VALUE...]

      Serves a chat agent at http://127.0.0.1:8080 until Ctrl-C, on SQLite and with a scripted model.

        --once               plays one conversation in a temporary database, and ends
        --agent.url=URL      uses an OpenAI-compatible server, such as http://localhost:11434/v1
        --agent.model=NAME   the model at that server. If it needs a key, set AGENT_KEY
        --server.port=PORT   serves at another port

      examples/agent/README.md explains the code, and how to run two replicas on PostgreSQL.\
      """;

  private Demo() {}

  static void main(String[] args) throws Exception {
    if (List.of(args).contains("--help") || List.of(args).contains("-h")) {
      IO.println(USAGE);
      return;
    }
    var model = new ScriptedModel(Demo::speakSlowly);
    var application = new SpringApplication(AgentApplication.class);
    application.setDefaultProperties(
        Map.of(
            "agent.url", model.url(),
            "agent.model", "scripted",
            "spring.main.banner-mode", "off",
            "logging.level.root", "warn",
            "logging.level.shop", "info"));
    if (!List.of(args).contains("--once")) {
      IO.println("Open " + address(start(application, args, model)) + ". Ctrl-C ends the service.");
      return;
    }
    Path folder = Files.createTempDirectory("talma-agent");
    System.setProperty("spring.datasource.url", "jdbc:sqlite:" + folder.resolve("agent.db"));
    System.setProperty("server.port", "0");
    try (model;
        var service = application.run(args)) {
      converse(address(service) + "/sessions/demo");
    } finally {
      FileSystemUtils.deleteRecursively(folder);
    }
  }

  private static ConfigurableApplicationContext start(
      SpringApplication application, String[] args, ScriptedModel model) {
    try {
      return application.run(args);
    } catch (RuntimeException e) {
      model.close(); // its thread would keep the process alive
      throw e;
    }
  }

  private static String address(ConfigurableApplicationContext service) {
    return "http://127.0.0.1:" + service.getEnvironment().getProperty("local.server.port");
  }

  private static void speakSlowly(ScriptedModel.Call call, String text, ScriptedModel.Tokens out)
      throws IOException, InterruptedException {
    for (String word : text.split("(?<= )")) {
      Thread.sleep(120);
      out.write(word);
    }
  }

  /// Asks for a refund, approves it, and prints the transcript.
  private static void converse(String session) throws IOException, InterruptedException {
    String turn = session + "/turns/" + UUID.randomUUID();
    var json = JsonMapper.builder().build();
    var http = HttpClient.newHttpClient();
    put(http, turn, "text/plain", "Please refund order 4711");
    var events = HttpRequest.newBuilder(URI.create(session + "/events")).build();
    try (Stream<String> lines = http.send(events, BodyHandlers.ofLines()).body()) {
      var data = lines.filter(line -> line.startsWith("data:")).iterator();
      for (String kind = ""; !kind.equals("end"); ) {
        JsonNode event = json.readTree(data.next().substring("data:".length()));
        kind = event.get("kind").asString();
        if (!kind.equals("tokens")) {
          IO.println("%-10s %s".formatted(kind, event.get("text").asString()));
        }
        if (kind.equals("approval")) {
          var approval = Map.of("call", event.get("id"), "isGranted", true);
          put(http, turn + "/approval", "application/json", json.writeValueAsString(approval));
        }
      }
    }
  }

  private static void put(HttpClient http, String url, String type, String body)
      throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(URI.create(url)).header("Content-Type", type);
    var response =
        http.send(request.PUT(BodyPublishers.ofString(body)).build(), BodyHandlers.ofString());
    if (response.statusCode() != 200) {
      throw new IOException(url + " has answered " + response.body());
    }
  }
}
