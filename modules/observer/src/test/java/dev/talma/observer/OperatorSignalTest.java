package dev.talma.observer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.durable.ActionLog;
import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.store.MemoryStore;
import dev.talma.support.LoggedErrors;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.AllowedSignal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/// An operator sends a signal as JSON, if the workflow's type allows its class.
class OperatorSignalTest {
  private static final Duration SOON = Duration.ofSeconds(40);
  private static final ActorId LOAN = new ActorId("loan", "7");
  private static final String SECRET = "100% \"s3cret\"/ü";

  sealed interface Decision {}

  record Approved(String by, int cents) implements Decision {
    Approved {
      if (cents < 0) {
        throw new IllegalStateException(by + " approves a negative amount");
      }
    }
  }

  record Declined(String why) implements Decision {}

  record Note(String text) {}

  private final WorkflowType<String, String> loans =
      WorkflowType.resilient(
              "loan",
              String.class,
              String.class,
              (_, flow) -> flow.receive(Decision.class) + " " + flow.receive(Decision.class))
          .withMessages(Decision.class, Note.class);

  private final LoggedErrors log = new LoggedErrors(Level.INFO);

  @AfterEach
  void close() {
    log.close();
  }

  private static ActorSystem bank(WorkflowType<String, String> type) {
    ActorSystem bank =
        ActorSystem.create(
            "bank",
            s -> s.withStore(new MemoryStore()).withAskTimeout(SOON).withTypes(type.actors()));
    var _ = type.on(bank, LOAN.name()).start("ada");
    return bank;
  }

  private static String send(ActorSystem bank, String id, String messageClass, String json) {
    return Intervention.signal(LOAN, id, messageClass, json, "grace")
        .withReason("ticket 815")
        .attempt(bank)
        .orElse("sent");
  }

  private static List<ActionLog.Entry> actions(ActorSystem bank) {
    return bank.settings()
        .store()
        .orElseThrow()
        .admin()
        .orElseThrow()
        .actions()
        .orElseThrow()
        .last(Optional.of(LOAN), 50);
  }

  private static void assertContains(String part, String text) {
    assertTrue(text.contains(part), text);
  }

  private void assertNoContentsAreKept(ActorSystem bank) {
    String kept = actions(bank) + " " + log.messages();
    assertContains("has asked to send the signal", kept);
    assertFalse(kept.contains("s3cret"), kept);
  }

  @Test
  void signalTakesEffectOnceAndIsRecordedWithoutItsContents() {
    try (ActorSystem bank = bank(loans.withOperatorMessages(Decision.class))) {
      String json = "{\"by\": \"100% \\\"s3cret\\\"/ü\", \"cents\": 5}";
      assertEquals("sent", send(bank, "first", "Approved", json));
      ActionLog.Entry entry = actions(bank).getFirst();
      assertEquals(
          List.of(
              "signal",
              "grace",
              "ticket 815",
              "send the signal Approved with the id \"first\" to the workflow loan:7",
              ActionLog.Outcome.DONE),
          List.of(entry.verb(), entry.operator(), entry.reason(), entry.what(), entry.outcome()));

      assertContains(
          "already has a message with the id \"first\"", send(bank, "first", "Approved", json));
      assertEquals("sent", send(bank, "second", "Declined", "{\"why\":\"late\"}"));
      assertEquals(
          new Approved(SECRET, 5) + " " + new Declined("late"), loans.on(bank, "7").result(SOON));
      assertContains("has ended as DONE", send(bank, "third", "Approved", json));
      assertContains("an earlier try has arrived", send(bank, "second", "Approved", json));
      assertNoContentsAreKept(bank);
    }
  }

  record Remark(@Nullable String by, Optional<String> text, Note note) {}

  @Test
  void nullIsOnlyForAFieldThatIsOptionalOrNullable() {
    try (ActorSystem bank =
        bank(loans.withMessages(Remark.class).withOperatorMessages(Remark.class))) {
      String json = "{\"by\":null,\"text\":null,\"note\":{\"text\":%s}}";
      assertContains(
          "needs a value in the field text, and not null",
          send(bank, "id", "Remark", json.formatted("null")));
      assertEquals("sent", send(bank, "id", "Remark", json.formatted("\"\"")));
    }
  }

  record Labels(
      List<String> tags,
      Map<String, List<Integer>> counts,
      List<@Nullable String> gaps,
      Optional<List<String>> more) {}

  @Test
  void nullIsOnlyForAnElementThatIsNullable() {
    try (ActorSystem bank =
        bank(loans.withMessages(Labels.class).withOperatorMessages(Labels.class))) {
      String json = "{\"tags\":[\"a\"],\"counts\":{\"k\":[1]},\"gaps\":[null],\"more\":[\"b\"]}";
      Map.of("\"a\"", "tags", "[1]", "counts", "1", "counts", "\"b\"", "more")
          .forEach((part, field) ->
              assertContains(
                  "each element of the field " + field + ", and not null",
                  send(bank, "id", "Labels", json.replace(part, "null"))));
      assertEquals("sent", send(bank, "id", "Labels", json));
    }
  }

  @Test
  void wrongJsonIsRejectedWithAnExample() {
    try (ActorSystem bank = bank(loans.withOperatorMessages(Approved.class))) {
      for (String json :
          List.of(
              "",
              "null",
              "s3cret",
              "[".repeat(5_000),
              "{\"by\":\"s3cret\",\"cents\":-1}",
              "{\"by\":\"s3cret\"}",
              "{\"by\":null,\"cents\":1}",
              "{\"by\":\"a\",\"cents\":\"s3cret\"}",
              "{\"by\":\"a\",\"cents\":1,\"s3cret\":1}",
              "{\"by\":\"a\",\"cents\":1} {}")) {
        List<String> lines = send(bank, "id", "Approved", json).lines().toList();
        assertEquals("The JSON is no valid Approved, so nothing was sent.", lines.getFirst());
        assertContains("An example: {\"by\":", lines.getLast());
        assertFalse(lines.get(1).contains("A value of"), lines.get(1));
      }
      assertContains(
          "cents", send(bank, "id", "Approved", "{\"by\":\"a\"}").lines().toList().get(1));
      assertContains("at most 65536 characters", send(bank, "id", "Approved", " ".repeat(70_000)));
      assertNoContentsAreKept(bank);

      AllowedSignal allowed = AllowedSignal.of(bank, "loan").getFirst();
      assertEquals("Decision", allowed.receivedAs());
      assertEquals("sent", send(bank, "id", allowed.name(), allowed.example()));
    }
  }

  enum Verdict {
    APPROVE,
    REJECT
  }

  record Judged(Verdict verdict, Decision decision) {}

  @Test
  void rejectionListsWhatExistsAndAdvisesNoChangeOfTheProgram() {
    String declined = "'decision':{'type':'Declined','why':''}";
    try (ActorSystem bank =
        bank(loans.withMessages(Judged.class).withOperatorMessages(Judged.class))) {
      Map.of(
              "{'verdict':'reject'," + declined + "}",
              "Its constants are: APPROVE, REJECT",
              "{'verdikt':'REJECT'," + declined + "}",
              "Its fields are: verdict, decision",
              "{" + declined + "}",
              "Its fields are: verdict, decision",
              "{'verdict':'REJECT','decision':{'type':'No'}}",
              "Its parts are: Approved, Declined",
              "{'verdict':'REJECT','decision':{'type':'Declined','why':7}}",
              "the value has to be a value of type String")
          .forEach((json, end) -> {
            String answer = send(bank, "id", "Judged", json.replace('\'', '"'));
            assertTrue(answer.lines().toList().get(1).endsWith(end), answer);
          });
    }
  }

  @Test
  void typeAllowsOnlyTheClassesThatItNames() {
    try (ActorSystem bank = bank(loans)) {
      assertContains("It allows none", send(bank, "id", "Note", "{\"text\":\"\"}"));
      assertEquals(List.of(), AllowedSignal.of(bank, "loan"));
    }
    try (ActorSystem bank = bank(loans.withOperatorMessages(Declined.class))) {
      for (String other : List.of("Approved", "Decision", "Note")) {
        assertContains("It allows Declined", send(bank, "id", other, "{}"));
      }
    }
    var undeclared =
        assertThrows(
            IllegalArgumentException.class, () -> loans.withOperatorMessages(String.class));
    assertContains("First name the class in withMessages", String.valueOf(undeclared.getMessage()));
  }

  @Test
  void visitorWithoutControlCannotSend() {
    try (ActorSystem bank = bank(loans.withOperatorMessages(Note.class))) {
      String question =
          "{'type':'Mend','change':{'type':'Signal','workflow':{'type':'loan','name':'7'},'id':'a','messageClass':'Note','json':'{}'}}";
      var call =
          new ObserverPage.Call(
              "POST", "ask?node=bank", _ -> Optional.empty(), question.replace('\'', '"'));
      assertEquals(
          403,
          ObserverPage.of(bank)
              .serve(call, new ObserverPage.Visitor("", "", false, Map.of()))
              .status());
      assertEquals(List.of(), actions(bank));
    }
  }
}
