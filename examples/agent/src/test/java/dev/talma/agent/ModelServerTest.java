package dev.talma.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.langchain4j.data.message.AiMessage;
import dev.langchain4j.data.message.UserMessage;
import dev.talma.Actor;
import dev.talma.ActorSystem;
import dev.talma.agent.Session.Entry;
import dev.talma.workflow.WorkflowFailedException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.ToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.web.server.ResponseStatusException;

/// One model call, through the application's client, against a server with the habits of real ones.
class ModelServerTest {
  private final List<Entry> history = new CopyOnWriteArrayList<>();
  private final List<String> prompts = new CopyOnWriteArrayList<>();
  private ToIntFunction<String> status = _ -> 200;
  private String body = events("{\"content\":\"Hello\"}", "stop");

  private static String events(String delta, String reason) {
    return """
    data: {"choices":[{"delta":%s,"finish_reason":null}]}

    data: {"choices":[{"delta":{},"finish_reason":"%s"}]}

    data: [DONE]

    """
        .formatted(delta, reason);
  }

  /// Like uvicorn, this server cannot read a request that offers HTTP/2.
  private void serve(HttpExchange exchange) throws IOException {
    prompts.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
    boolean isUpgrade = exchange.getRequestHeaders().containsKey("Upgrade");
    exchange.getResponseHeaders().set("Retry-After", "40");
    exchange.sendResponseHeaders(isUpgrade ? 400 : status.applyAsInt(prompts.getLast()), 0);
    exchange.getResponseBody().write(body.getBytes(UTF_8));
    exchange.close();
  }

  private void addTurn(String question, String end, Entry... between) {
    history.add(new Entry("user", "", question, UserMessage.from(question)));
    history.addAll(List.of(between));
    history.add(new Entry("end", "", end, null));
  }

  private AiMessage answer() throws Exception {
    history.add(new Entry("user", "", "current", UserMessage.from("current")));
    Actor<Session> session =
        (mailbox, ctx) -> {
          for (Session message : mailbox) {
            if (message instanceof Session.Read read) {
              ctx.reply(read, history);
            }
          }
        };
    var server = HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 1);
    server.createContext("/", this::serve);
    server.start();
    try (var system = ActorSystem.create("agent", s -> s.withAskTimeout(Duration.ofMinutes(1)))) {
      String url = "http://127.0.0.1:" + server.getAddress().getPort();
      var provider = new AgentApplication().provider(url, "model", "key");
      var model = new Model(new ModelTest.OneSession(system.spawn(session)), provider);
      return model.answer(new Turn.Input("chat", 0));
    } finally {
      server.stop(0);
    }
  }

  @ParameterizedTest
  @CsvSource({"content, stop", "content, eos", "refusal, stop"})
  void completeAnswersAndRefusalsAreShown(String field, String reason) throws Exception {
    body = events("{\"%s\":\"No.\"}".formatted(field), reason);
    assertEquals("No.", answer().text());
  }

  @ParameterizedTest
  @CsvSource({"length, true", "content_filter, true", "tool_calls, false", "model_length, false"})
  void toolCallThatIsCutOffIsNoAnswer(String reason, boolean isFinal) {
    String call =
        "{\"index\":0,\"id\":\"1\",\"function\":{\"name\":\"refund\",\"arguments\":\"{\"}}";
    body = events("{\"tool_calls\":[" + call + "]}", reason);
    var failure = assertThrows(Exception.class, this::answer);
    assertEquals(isFinal, failure instanceof WorkflowFailedException);
    assertTrue(failure.getMessage().contains("incomplete"), failure::toString);
  }

  @ParameterizedTest
  @ValueSource(strings = {"abort", "aborted", "insufficient_system_resource", "model_length"})
  void answerThatHasBrokenOffGetsAnotherAttempt(String reason) {
    body = events("{\"content\":\"Your refund is\"}", reason);
    var failure = assertThrows(Exception.class, this::answer);
    assertFalse(failure instanceof WorkflowFailedException);
    assertTrue(failure.getMessage().contains("broken off"), failure::toString);
  }

  @ParameterizedTest
  @ValueSource(ints = {200, 400, 401, 429, 500})
  void failureHasNoTextOfTheProvider(int code) {
    status = _ -> code;
    body = "event: error\ndata: the key sk-secret is wrong\n\n";
    var failure = assertThrows(Exception.class, this::answer);
    assertFalse(failure.toString().contains("secret"), failure::toString);
    assertNull(failure.getCause());
    assertEquals(code == 400 || code == 401, failure instanceof WorkflowFailedException);
  }

  @Test
  void retryAfterIsReadAsSecondsOrAsADate() {
    status = _ -> 429;
    var failure = assertThrows(Exception.class, this::answer);
    assertEquals(Optional.of(Duration.ofSeconds(40)), ProviderClient.retryAfter(failure));
    var dated = new ProviderClient.StatusException(503, "Fri, 01 Jan 2100 00:00:00 GMT");
    assertTrue(ProviderClient.retryAfter(dated).orElseThrow().toDays() > 365);
    assertEquals(Optional.empty(), ProviderClient.retryAfter(new IOException()));
  }

  @ParameterizedTest
  @CsvSource({"61000, 1", "20000, 3"})
  void oldestTurnsAreLeftOutUntilThePromptFits(int context, int calls) throws Exception {
    for (int i = 1; i <= 20; i++) {
      addTurn("question " + i + "?".repeat(8_000), "DONE");
    }
    status = prompt -> prompt.length() > context ? 400 : 200;
    assertEquals("Hello", answer().text());
    assertEquals(calls, prompts.size());
    assertTrue(prompts.getLast().matches("(?s).*question 20.*current.*"));
  }

  @Test
  void failedTurnLeavesOnlyTheResultsOfItsTools() throws Exception {
    addTurn("rejected", "FAILED: 400");
    addTurn("rejected later", "FAILED: 400", new Entry("tool", "", "24.90 EUR refunded", null));
    assertEquals("Hello", answer().text());
    assertFalse(prompts.getFirst().contains("rejected"));
    assertTrue(prompts.getFirst().contains("24.90 EUR refunded"));
  }

  @Test
  void largeQuestionIsRejectedBeforeItIsReadWhole() throws IOException {
    InputStream question = new ByteArrayInputStream("?".repeat(1_000_000).getBytes(UTF_8));
    var controller = new ChatController(null, null);
    assertThrows(
        ResponseStatusException.class, () -> controller.say("a", new UUID(0, 0), question));
    assertEquals(920_000, question.available());
  }
}
