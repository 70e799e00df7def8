package dev.talma.agent;

import static dev.talma.agent.Replica.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.agent.Provider.Hold;
import dev.talma.agent.demo.ScriptedModel;
import dev.talma.agent.demo.ScriptedModel.Call;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;

/// Tests one replica with unusual answers of the model: empty, cut off, or with two tool calls.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class TurnTest {
  private final Provider provider = new Provider();
  private final List<Chat> chats = new ArrayList<>();
  private ScriptedModel model;
  private Replica replica;

  @BeforeAll
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void startReplica() throws Exception {
    Path logs = Files.createDirectories(Path.of("target/agent"));
    String database = TestPostgres.newDatabase("select 1").getUrl() + "?user=postgres";
    model = new ScriptedModel(provider);
    replica = new Replica("single", database, model.url(), logs);
    replica.awaitReady();
  }

  @AfterEach
  void endChats() {
    provider.releaseAll();
    chats.forEach(Chat::close);
  }

  @AfterAll
  void endReplica() {
    if (replica != null) {
      replica.kill();
    }
    if (model != null) {
      model.close();
    }
  }

  @Test
  void stopClosesTheCallWhileTheModelWritesToolArguments() {
    Hold hold = provider.holdArguments("Arguments");
    Chat chat = chat("arguments");
    chat.say("Arguments for order 3101");
    Await.until("the model writes arguments", PATIENCE, () -> !hold.open.isEmpty());
    chat.stop();
    assertEquals(0, toolRuns("of order 3101"));
    Await.until("the provider sees the end", hold.open.get(chat.question)::isClosed);
  }

  @Test
  void stopBetweenTwoToolCallsOfOneAnswerPreventsTheSecond() {
    Chat chat = chat("between");
    chat.say("Refund order 3201 and order 3202");
    chat.decide(chat.await("approval", 1).id(), true);
    String second = chat.await("approval", 2).id();
    chat.stop();
    assertEquals(409, chat.put("/approval", "{\"call\":\"" + second + "\",\"isGranted\":true}"));
    assertTrue(chat.await("end", 1).text().startsWith("CANCELLED"));

    chat.say("Where is order 3203?"); // only one of the two refunds has a result in the history
    assertTrue(chat.await("end", 2).text().startsWith("DONE"));
    assertEquals(1, toolRuns("refund of order 3201"));
    assertEquals(0, toolRuns("refund of order 3202"));
  }

  @Test
  void secondApprovalOfOneRefundDoesNotReleaseTheNext() {
    Chat chat = chat("colleagues");
    chat.say("Refund order 4101 and order 4102");
    String first = chat.await("approval", 1).id();
    chat.decide(first, true);
    String second = chat.await("approval", 2).id();
    chat.decide(first, true);
    chat.decide(second, false);
    assertTrue(chat.await("end", 1).text().startsWith("DONE"));
    assertEquals(1, toolRuns("refund of order 4101"));
    assertEquals(0, toolRuns("refund of order 4102"));
  }

  @Test
  void emptyAnswerStaysOutOfLaterPrompts() {
    String prompt =
        """
        {"messages": [{"role": "assistant"}, {"role": "user", "content": "Hello"}]}
        """;
    var request = HttpRequest.newBuilder(URI.create(model.url() + "/chat/completions"));
    assertEquals(400, Replica.send(request.POST(BodyPublishers.ofString(prompt))));

    Chat chat = chat("empty");
    chat.say("Say nothing");
    assertTrue(chat.await("end", 1).text().startsWith("DONE"));
    assertEquals("", chat.await("assistant", 1).text());
    chat.say("Are you there?");
    assertTrue(chat.await("end", 2).text().startsWith("DONE"));
    int messages = provider.calls(chat.question).getFirst().messages();
    assertEquals(3, messages, "the instructions and two questions");

    chat.say("Silently find order 4201"); // an answer without text stays if it calls a tool
    assertTrue(chat.await("end", 3).text().startsWith("DONE"));
    assertEquals(List.of(0, 1), rounds(chat));
  }

  @Test
  void streamWithoutFinishReasonIsRepeated() {
    Chat chat = chat("cut");
    chat.say("Cut");
    assertTrue(chat.await("end", 1).text().startsWith("DONE"));
    assertEquals(List.of(0, 0), rounds(chat));
    assertEquals(List.of("user", "assistant", "end"), chat.kinds());
  }

  private Chat chat(String name) {
    chats.add(new Chat(name, List.of(replica), 3));
    return chats.getLast();
  }

  private List<Integer> rounds(Chat chat) {
    return provider.calls(chat.question).stream().map(Call::round).toList();
  }

  private long toolRuns(String line) {
    return replica.log().stream().filter(it -> it.contains(line)).count();
  }
}
