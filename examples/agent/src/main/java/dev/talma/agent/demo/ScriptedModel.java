package dev.talma.agent.demo;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/// Stands in for a provider, on the loopback interface. It speaks the streaming protocol of OpenAI's
/// chat completions. It looks up the orders that the question names, and refunds them if asked to.
public final class ScriptedModel implements AutoCloseable {
  private static final JsonMapper JSON = JsonMapper.builder().build();
  private static final Pattern ORDER = Pattern.compile("(?i)order (\\d+)");

  private final HttpServer server;
  private final Speaker speaker;

  /// One request to the model.
  ///
  /// @param key the API key of the caller
  /// @param question the last message of the user
  /// @param round how many tool results have followed the question
  /// @param messages the length of the prompt
  public record Call(String key, String question, int round, int messages) {}

  /// Decides how fast, and in which tokens, the text of an answer leaves.
  public interface Speaker {
    void speak(Call call, String text, Tokens out) throws IOException, InterruptedException;

    /// {@return the HTTP status of the response} Only 200 is followed by an answer.
    default int status(Call call) {
      return 200;
    }

    /// Writes the arguments of one tool call.
    default void writeArguments(Call call, String json, Tokens out)
        throws IOException, InterruptedException {
      out.write(json);
    }

    /// {@return whether the stream gets its `finish_reason`} Otherwise it ends without an error.
    default boolean finishes(Call call) {
      return true;
    }
  }

  /// The connection to the caller.
  public interface Tokens {
    void write(String token) throws IOException;
  }

  /// The answer calls the tool once for each order.
  private record Answer(String text, String tool, List<String> orders) {}

  public ScriptedModel(Speaker speaker) throws IOException {
    this.speaker = speaker;
    server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 100);
    server.setExecutor(Thread::startVirtualThread);
    server.createContext("/v1/chat/completions", this::complete);
    server.start();
  }

  public String url() {
    return "http://127.0.0.1:" + server.getAddress().getPort() + "/v1";
  }

  private void complete(HttpExchange exchange) throws IOException {
    List<JsonNode> messages =
        JSON.readTree(exchange.getRequestBody()).get("messages").valueStream().toList();
    List<JsonNode> results = messages.reversed().stream().takeWhile(it -> !is(it, "user")).toList();
    var call =
        new Call(
            String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))
                .replace("Bearer ", ""),
            messages.get(messages.size() - results.size() - 1).get("content").asString(),
            (int) results.stream().filter(it -> is(it, "tool")).count(),
            messages.size());
    boolean isValid =
        hasResultForEachToolCall(messages) && messages.stream().noneMatch(ScriptedModel::isEmpty);
    int status = isValid ? speaker.status(call) : 400; // as providers do
    if (status != 200) {
      exchange.sendResponseHeaders(status, -1);
      exchange.close();
      return;
    }
    Answer answer = answer(call, messages.getLast().get("content").asString());
    exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
    exchange.sendResponseHeaders(200, 0);
    try {
      speaker.speak(call, answer.text, token -> send(exchange, delta("content", token)));
      for (int i = 0; i < answer.orders.size(); i++) {
        int index = i;
        var function = Map.of("name", answer.tool, "arguments", "");
        var tool = Map.of("index", i, "id", "call_" + i, "type", "function", "function", function);
        send(exchange, delta("tool_calls", List.of(tool)));
        String json = JSON.writeValueAsString(Map.of("order", answer.orders.get(i)));
        speaker.writeArguments(call, json, token -> send(exchange, arguments(index, token)));
      }
    } catch (InterruptedException e) {
      throw new IOException(e); // the server breaks the connection
    }
    if (speaker.finishes(call)) {
      String reason = answer.orders.isEmpty() ? "stop" : "tool_calls";
      send(exchange, Map.of("delta", Map.of(), "finish_reason", reason));
      exchange.getResponseBody().write("data: [DONE]\n\n".getBytes(UTF_8));
    }
    exchange.close();
  }

  private static Answer answer(Call call, String lastMessage) {
    List<String> orders = ORDER.matcher(call.question).results().map(it -> it.group(1)).toList();
    if (orders.isEmpty()) {
      String help =
          "I am a scripted model, so I know only two things: I can look up an order, and I can refund"
              + " one if you approve. Ask me \"Where is order 4711?\" or \"Please refund order 4711\"."
              + " You can also reload this page or kill the service while I write.";
      return new Answer(help, "", List.of());
    }
    if (call.round == 0) {
      return new Answer("Let me look up that order.", "find_order", orders);
    }
    if (call.round == orders.size() && call.question.matches("(?is).*refund.*")) {
      return new Answer("A refund needs your approval.", "refund", orders);
    }
    return new Answer(lastMessage + " Can I help with anything else?", "", List.of());
  }

  private static boolean hasResultForEachToolCall(List<JsonNode> messages) {
    Set<String> open = new HashSet<>();
    for (JsonNode message : messages) {
      if (is(message, "tool")
          ? !open.remove(message.get("tool_call_id").asString())
          : !open.isEmpty()) {
        return false;
      }
      message.path("tool_calls").forEach(call -> open.add(call.get("id").asString()));
    }
    return open.isEmpty();
  }

  private static boolean isEmpty(JsonNode message) {
    return !message.hasNonNull("content") && message.path("tool_calls").isEmpty();
  }

  private static Map<String, ?> arguments(int index, String token) {
    var part = Map.of("index", index, "function", Map.of("arguments", token));
    return delta("tool_calls", List.of(part));
  }

  private static boolean is(JsonNode message, String role) {
    return message.get("role").asString().equals(role);
  }

  private static Map<String, ?> delta(String field, Object value) {
    return Map.of("delta", Map.of(field, value));
  }

  private static void send(HttpExchange exchange, Map<String, ?> choice) throws IOException {
    String chunk = JSON.writeValueAsString(Map.of("choices", List.of(choice)));
    exchange.getResponseBody().write(("data: " + chunk + "\n\n").getBytes(UTF_8));
    exchange.getResponseBody().flush();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
