package dev.talma.agent;

import static dev.talma.agent.Replica.PATIENCE;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.agent.Provider.Hold;
import dev.talma.agent.demo.ScriptedModel;
import dev.talma.agent.demo.ScriptedModel.Call;
import dev.talma.support.Browsers;
import dev.talma.support.TestPostgres;
import dev.talma.testkit.Await;
import java.io.IOException;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.openqa.selenium.By;
import org.openqa.selenium.Dimension;
import org.openqa.selenium.Keys;
import org.openqa.selenium.OutputType;
import org.openqa.selenium.chrome.ChromeDriver;
import org.postgresql.ds.PGSimpleDataSource;

/// Tests the service as two processes on PostgreSQL. Each test leaves two replicas for the next one.
/// Their logs, and the screenshot of the guide, are in `target/agent`.
@Tag("long")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class AgentServiceTest {
  private static final Path OUTPUT = Path.of("target/agent");
  private static final int TURNS = 24;
  private static final List<String> REFUND =
      List.of("user", "assistant", "tool", "assistant", "approval", "tool", "assistant", "end");

  private final Provider provider = new Provider();
  private final List<Replica> started = new ArrayList<>();
  private final List<Replica> serving = new CopyOnWriteArrayList<>();
  private final List<Chat> chats = new ArrayList<>();
  private PGSimpleDataSource database;
  private ScriptedModel model;

  @BeforeAll
  @Timeout(value = 5, unit = TimeUnit.MINUTES)
  void startTwoReplicas() throws Exception {
    Files.createDirectories(OUTPUT);
    database = TestPostgres.newDatabase("select 1");
    model = new ScriptedModel(provider);
    List.of(start(), start()).forEach(it -> serving.add(it.awaitReady()));
  }

  @AfterEach
  void endChats() {
    provider.releaseAll();
    chats.forEach(Chat::close);
  }

  @AfterAll
  void endReplicas() {
    started.forEach(Replica::kill);
    if (model != null) {
      model.close();
    }
  }

  @Test
  void killRepeatsOnlyTheUnfinishedCallsOfItsProcess() throws IOException {
    Hold hold = provider.hold("Kill", 1);
    List<Chat> open = askForRefunds("Kill", 1000);
    awaitDrafts(open, hold);
    Replica victim = busiest(hold);
    List<Chat> cutOff =
        open.stream()
            .filter(it -> hold.open.get(it.question).replica().equals(victim.name))
            .toList();
    serving.remove(victim);
    victim.kill();
    Await.until(
        "the survivor has repeated the calls",
        PATIENCE,
        () -> hold.open.values().stream().noneMatch(it -> it.replica().equals(victim.name)));
    awaitDrafts(open, hold);
    hold.release();

    approveAndCheck(open);
    for (Chat chat : open) {
      boolean isCutOff = cutOff.contains(chat);
      assertEquals(isCutOff ? List.of(0, 1, 1, 2) : List.of(0, 1, 2), rounds(chat), chat.name);
      assertEquals(isCutOff ? 1 : 0, chat.voids.get(), chat.name);
    }
    serving.add(start().awaitReady());
  }

  @Test
  void rollingDeployRepeatsNoCall() throws Exception {
    List<Hold> holds = List.of(provider.hold("Deploy", 0), provider.hold("Deploy", 1));
    List<Chat> open = askForRefunds("Deploy", 2000);
    var old = new ArrayList<>(serving);
    for (Hold hold : holds) {
      awaitDrafts(open, hold);
      Replica leaving = old.removeFirst();
      assertTrue(callsOf(leaving, hold) > 0, "the old replica has no running call");
      serving.add(start().awaitReady());
      serving.remove(leaving);
      leaving.process.destroy(); // SIGTERM
      Await.until("the old replica has closed its port", PATIENCE, () -> !leaving.answers());
      for (Chat chat : open) { // tokens still flow from the closing replica
        hold.open.get(chat.question).out().write("more ");
      }
      open.forEach(it -> it.awaitDraft(hold.open.get(it.question).token() + "more "));
      assertTrue(leaving.process.isAlive(), "the old replica has not waited for its calls");
      hold.release();
      assertTrue(leaving.process.waitFor(PATIENCE), "the old replica has not ended");
    }

    approveAndCheck(open);
    for (Chat chat : open) {
      assertEquals(List.of(0, 1, 2), rounds(chat), chat.name);
      assertEquals(0, chat.voids.get(), chat.name);
    }
  }

  @Test
  void readerResumesBetweenTokensAndTokensNeedNoCommit() throws Exception {
    Hold hold = provider.hold("Resume", 0);
    Chat chat = chat("resume", 1);
    chat.say("Resume");
    awaitDrafts(List.of(chat), hold);
    String commits = "select sum(revision) from talma_state where name like 'resume%'";
    long before = number(commits);
    String text = chat.draft;
    for (int i = 0; i < 20; i++) {
      String token = "\né🫖 " + i;
      hold.open.get("Resume").out().write(token);
      text += token;
      chat.awaitDraft(text);
    }
    assertEquals(before, number(commits));
    hold.release();
    chat.await("end", 1);
    assertEquals(List.of("user", "assistant", "end"), chat.kinds());
    assertTrue(chat.entries.get(1).text().startsWith(text));
  }

  @Test
  void noToolRunsAfterStop() {
    Hold hold = provider.hold("Stop", 0);
    Chat chat = chat("stop", 3);
    chat.say("Stop the refund of order 3001");
    awaitDrafts(List.of(chat), hold);
    chat.stop();
    assertTrue(chat.await("end", 1).text().startsWith("CANCELLED"));
    Await.until("the provider sees the end", hold.open.get(chat.question)::isClosed);
    hold.release();

    chat.say("Refund order 3002");
    String call = chat.await("approval", 1).id();
    chat.stop();
    assertEquals(409, chat.put("/approval", "{\"call\":\"" + call + "\",\"isGranted\":true}"));
    chat.await("end", 2);

    chat.say("Where is order 3003?"); // the provider accepts the history of the stopped turns
    assertTrue(chat.await("end", 3).text().startsWith("DONE"));
    assertEquals(0, toolRuns("of order 3001"));
    assertEquals(0, toolRuns("refund of order 3002"));
    assertEquals(1, toolRuns("find_order of order 3003"));
  }

  @Test
  void failedCallIsRepeatedUnlessTheProviderHasRejectedIt() {
    Chat chat = chat("failures", 3);
    chat.say("Status 401");
    assertTrue(chat.await("end", 1).text().startsWith("FAILED"));
    assertEquals(List.of(0), rounds(chat));
    for (String question : List.of("Status 429", "Break")) {
      int turn = chat.all("end").size() + 1;
      chat.say(question);
      assertTrue(chat.await("end", turn).text().startsWith("DONE"));
      assertEquals(List.of(0, 0), rounds(chat));
      assertTrue(chat.all("assistant").getLast().text().startsWith("I am a scripted model"));
    }
  }

  @Test
  void approvalCountsOnlyForItsOwnCall() {
    Chat chat = chat("approval", 3);
    chat.say("Refund order 4001");
    String call = chat.await("approval", 1).id();
    chat.decide("another-call", true);
    chat.decide(call, false);
    chat.await("end", 1);
    assertEquals("The call was not approved.", chat.await("tool", 2).text());
    assertEquals(0, toolRuns("refund of order 4001"));
  }

  @Test
  void badRequestsAreRejectedAndRepeatsChangeNothing() {
    Hold hold = provider.hold("Wait", 0);
    Chat chat = chat("requests", 3);
    chat.say("Wait");
    assertEquals(200, chat.put("", "Wait"));
    Replica replica = serving.getFirst();
    assertEquals(409, replica.put("/sessions/requests/turns/" + UUID.randomUUID(), "Too early"));
    assertEquals(400, replica.put("/sessions/requests/turns/" + UUID.randomUUID(), " "));
    assertEquals(400, chat.put("/approval", "{\"isGranted\":true}"));
    for (String id : List.of("seven", "99::0")) {
      var events = HttpRequest.newBuilder(replica.uri("/sessions/requests/events"));
      assertEquals(400, Replica.send(events.header("Last-Event-ID", id)), id);
    }
    hold.release();
    chat.await("end", 1);
    assertEquals(List.of("user", "assistant", "end"), chat.kinds());
  }

  /// Each third turn calls a tool, and the others get an answer of about 1,000 characters.
  @Test
  void threeHundredTurnsTakeLessThanFiveMegabytes() throws SQLException {
    String size = "select pg_database_size(current_database())";
    long before = number(size);
    Chat chat = chat("long", Integer.MAX_VALUE);
    for (int turn = 1; turn <= 300; turn++) {
      chat.say(turn % 3 == 0 ? "Where is order " + (5000 + turn) + "?" : "Long question " + turn);
      assertTrue(chat.await("end", turn).text().startsWith("DONE"));
    }
    long growth = number(size) - before;
    IO.println("300 turns have grown the database by %.1f MB".formatted(growth / 1e6));
    assertTrue(growth < 5_000_000, growth + " bytes");
    assertTrue(provider.calls(chat.question).getFirst().messages() > 100, "the history is missing");

    Chat late = chat("long", Integer.MAX_VALUE);
    late.await("end", 300);
    assertEquals(chat.entries, late.entries);
  }

  @Test
  void pageStreamsStopsAndApproves() throws IOException {
    ChromeDriver browser = Browsers.browser();
    try {
      browser.manage().window().setSize(new Dimension(800, 760));
      browser.get(serving.getFirst().uri("/#page").toString());
      type(browser, "Where is order 4710?");
      awaitText(browser, "#log", "Can I help");
      type(browser, "Please refund order 4711");
      awaitText(browser, ".approval", "Approve");
      Files.write(OUTPUT.resolve("agents.png"), browser.getScreenshotAs(OutputType.BYTES));
      browser.findElement(By.cssSelector(".approval button")).click();
      awaitText(browser, "#log", "refunded. Can I help");
      assertEquals(1, toolRuns("refund of order 4711"));

      Hold hold = provider.hold("Tell", 0);
      type(browser, "Tell me <b>more</b>");
      awaitText(browser, "#draft", "[replica");
      String transcript = Browsers.text(browser, "#log");
      assertTrue(transcript.contains("<b>more</b>"), transcript);
      browser.get(serving.getLast().uri("/#page").toString());
      awaitText(browser, "#draft", hold.open.get("Tell me <b>more</b>").token().strip());
      assertEquals(transcript, Browsers.text(browser, "#log"));
      browser.findElement(By.id("stop")).click();
      awaitText(browser, ".end", "CANCELLED");
      assertEquals("", Browsers.text(browser, "#draft"));
      assertFalse(browser.findElement(By.id("stop")).isEnabled());
      assertEquals(List.of(), Browsers.errors(browser));
    } finally {
      browser.quit();
    }
  }

  private static void type(ChromeDriver browser, String text) {
    var input = browser.findElement(By.id("text"));
    Await.until(
        "the page takes a question",
        PATIENCE,
        () ->
            browser.findElement(By.id("send")).isEnabled()
                && "".equals(input.getDomProperty("value")));
    input.sendKeys(text, Keys.ENTER);
  }

  private static void awaitText(ChromeDriver browser, String selector, String part) {
    Await.value(
        selector + " shows " + part,
        PATIENCE,
        () -> Browsers.text(browser, selector),
        text -> text.contains(part));
  }

  private Replica start() throws IOException {
    String url = database.getUrl() + "?user=postgres";
    started.add(new Replica("replica-" + (started.size() + 1), url, model.url(), OUTPUT));
    return started.getLast();
  }

  private Chat chat(String name, int eventsPerConnection) {
    chats.add(new Chat(name, serving, eventsPerConnection));
    return chats.getLast();
  }

  private List<Chat> askForRefunds(String prefix, int firstOrder) {
    List<Chat> open = IntStream.range(0, TURNS).mapToObj(i -> chat(prefix + i, 3)).toList();
    for (int i = 0; i < TURNS; i++) {
      open.get(i).say(prefix + ": refund order " + (firstOrder + i));
    }
    return open;
  }

  /// Waits until each reader shows exactly what the latest call of its turn has written.
  private static void awaitDrafts(List<Chat> open, Hold hold) {
    Await.until("the model has all calls", PATIENCE, () -> hold.open.size() == open.size());
    open.forEach(it -> it.awaitDraft(hold.open.get(it.question).token()));
  }

  private Replica busiest(Hold hold) {
    Replica first = serving.getFirst();
    return 2 * callsOf(first, hold) >= TURNS ? first : serving.getLast();
  }

  private static long callsOf(Replica replica, Hold hold) {
    return hold.open.values().stream().filter(it -> it.replica().equals(replica.name)).count();
  }

  private void approveAndCheck(List<Chat> open) {
    open.forEach(it -> it.decide(it.await("approval", 1).id(), true));
    for (Chat chat : open) {
      chat.await("end", 1);
      assertEquals(REFUND, chat.kinds(), chat.name);
      String order = chat.question.replaceAll("\\D", "");
      assertEquals(
          "Order " + order + ": 24.90 EUR refunded. Can I help with anything else?",
          chat.all("assistant").getLast().text());
      assertEquals(1, toolRuns("refund of order " + order), chat.name);
    }
  }

  private List<Integer> rounds(Chat chat) {
    return provider.calls(chat.question).stream().map(Call::round).toList();
  }

  private long toolRuns(String line) {
    return started.stream()
        .flatMap(it -> it.log().stream())
        .filter(it -> it.contains(line))
        .count();
  }

  private long number(String query) throws SQLException {
    try (var connection = database.getConnection();
        var statement = connection.createStatement();
        var row = statement.executeQuery(query)) {
      assertTrue(row.next() && row.getObject(1) != null, query);
      return row.getLong(1);
    }
  }
}
