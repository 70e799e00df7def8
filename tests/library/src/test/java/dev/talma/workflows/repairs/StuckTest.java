package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import ch.qos.logback.classic.Level;
import dev.talma.codec.KnownAs;
import dev.talma.observation.SystemEvent;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowStuckException;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class StuckTest extends WorkflowTestBase {
  record Price(int cents) {}

  record Renamed(int amount) {}

  @KnownAs("Price")
  record Declared(@KnownAs("cents") int amount) {}

  record Unstorable(Thread thread) {}

  private String first(String input, Workflow flow) {
    flow.undo("a", _ -> effect("undo"));
    step(flow, "a");
    flow.sleep("deploy", Duration.ofDays(1));
    return step(flow, "b");
  }

  /// Mends the code, and lets a minute pass.
  private String mend(WorkflowStatus stuck, Workflow.Body<String, String> mended) {
    code = mended;
    assertEquals(Optional.of(time.now().plusSeconds(60)), stuck.until());
    pass(stuck);
    return job().result(LONG);
  }

  @Test
  @Tag("WF-11")
  void changedCodeIsStuckAndSaysWhyUntilItIsMended() {
    List<Throwable> crashes = new CopyOnWriteArrayList<>();
    try (var log = new LoggedErrors()) {
      var _ = system().onEvent(SystemEvent.Crashed.class, crash -> crashes.add(crash.cause()));
      start(this::first);
      WorkflowStatus wait = await(Phase.WAITING, "deploy");
      code = (input, flow) -> swallowing(() -> step(flow, "new")) + first(input, flow);
      pass(wait);
      String why =
          "the journal has the registration of the undo \"a\" where the code has the step \"new\"";
      pass(await(Phase.STUCK, why));
      WorkflowStatus stuck = await(Phase.STUCK, why);
      assertEquals(List.of("1"), type.list(system(), Phase.STUCK, "", 9));
      Await.untilPasses(PATIENCE, () -> assertContains("job:1 is stuck: " + why, crashes));
      Await.untilPasses(
          PATIENCE, () -> assertContains("The workflow job:1 is stuck: " + why, log.messages()));
      assertInstanceOf(WorkflowStuckException.class, crashes.getFirst());
      crashAndRestart();
      assertEquals("b", mend(stuck, this::first));
      assertEquals(List.of("a", "b"), effects);
    }
  }

  private static String swallowing(Supplier<String> call) {
    try {
      return call.get();
    } catch (Throwable _) {
      return "";
    }
  }

  @Test
  @Tag("WF-11")
  void codeThatEndsBeforeItsJournalIsStuck() {
    start(this::first);
    WorkflowStatus wait = await(Phase.WAITING, "deploy");
    code = (input, _) -> input;
    pass(wait);
    await(Phase.STUCK, "where the code has its end");
    job().abandon();
    await(Phase.ABANDONED, "it was STUCK");
  }

  @Test
  @Tag("WF-11")
  void exceptionOutsideOfStepsUndoesNothingAndRepeatsNoStep() {
    start((_, flow) -> {
      flow.undo("a", _ -> effect("undo"));
      return String.valueOf(Integer.parseInt(step(flow, "a")));
    });
    WorkflowStatus stuck = await(Phase.STUCK, "java.lang.NumberFormatException");
    assertEquals(
        "a",
        mend(
            stuck,
            (_, flow) -> {
              flow.undo("a", _ -> effect("undo"));
              return step(flow, "a");
            }));
    assertEquals(List.of("a"), effects);
  }

  @Test
  @Tag("WF-11")
  void renamedFieldOfResultIsStuckAndNeverReadAsZero() {
    start((_, flow) -> {
      flow.step("price", Price.class, _ -> new Price(250));
      return flow.receive(Note.class).text();
    });
    await(Phase.WAITING, "Note");
    code = (_, flow) -> flow.step("price", Renamed.class, _ -> new Renamed(1)).toString();
    job().deliver("go", new Note(" cents"));
    WorkflowStatus stuck = await(Phase.STUCK, "cannot read");
    assertEquals(
        "250 cents",
        mend(
            stuck,
            (_, flow) ->
                flow.step("price", Declared.class, _ -> new Declared(1)).amount()
                    + flow.receive(Note.class).text()));
  }

  @Test
  @Tag("WF-12")
  void changedIsFalseOnlyPastItsPlaceAndOldCodeLeavesNewWorkflowsStuck() {
    Workflow.Body<String, String> old =
        (_, flow) -> flow.receive(Approved.class).by() + flow.receive(Note.class).text();
    Workflow.Body<String, String> changed =
        (_, flow) ->
            flow.receive(Approved.class).by()
                + (flow.changed("check") ? step(flow, " checked") : "")
                + flow.receive(Note.class).text();
    code = old;
    job("past").start("in").deliver("1", new Approved("Ada"));
    await(job("past"), Phase.WAITING, "Note");
    await(job().start("in"), Phase.WAITING, "Approved");
    code = changed;
    job("past").deliver("2", new Note("."));
    assertEquals("Ada.", job("past").result(LONG));
    job().deliver("1", new Approved("Bob"));
    await(Phase.WAITING, "Note");
    code = old;
    job().deliver("2", new Note("."));
    assertEquals("Bob checked.", mend(await(Phase.STUCK, "has the change \"check\""), changed));
  }

  @Test
  @Tag("WF-17")
  void misuseIsStuckWithClearReason() {
    Map<String, Workflow.Body<String, String>> cases =
        Map.of(
            "The step \"inner\" is called inside the step \"outer\"",
            (_, flow) -> flow.step("outer", String.class, _ -> step(flow, "inner")),
            "is called by another thread",
            (_, flow) -> swallowing(CompletableFuture.supplyAsync(() -> step(flow, "a"))::join),
            "is of type java.lang.Thread",
            (_, flow) ->
                flow.step("a", Unstorable.class, _ -> new Unstorable(new Thread(effect("a"))))
                    .toString(),
            "The step \"a\" has returned null",
            (_, flow) -> flow.step("a", String.class, _ -> null),
            "The function has returned null",
            (_, _) -> null,
            "a workflow stores up to",
            (_, flow) -> flow.step("a", String.class, _ -> "x".repeat(9 << 20)),
            "which withMessages does not name",
            (_, flow) -> flow.receive(String.class),
            "awaits itself",
            (_, flow) -> flow.await(type, flow.name()),
            "has 1 to 255 characters",
            (_, flow) -> step(flow, ""));
    code = (input, flow) -> cases.get(input).run(input, flow);
    for (String why : cases.keySet()) {
      await(job(why).start(why), Phase.STUCK, why);
    }
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-17")
  void progressInCallbackIsStuckWithAdviceAboutThreads() {
    Workflow.Body<String, String> streaming =
        (_, flow) -> {
          flow.run("model", _ -> CompletableFuture.runAsync(() -> flow.progress("token")).join());
          return "answer";
        };
    var chats =
        WorkflowType.resilient("chat", String.class, String.class, streaming)
            .withProgress(String.class);
    otherTypes.add(chats.actors());
    var chat = chats.on(system(), "1").start("in");
    await(chat, Phase.STUCK, "flow.progress of the workflow chat:1 is called by another thread");
    await(chat, Phase.STUCK, "Pass the value to the thread of the step");
  }

  @Test
  @Tag("WF-17")
  void badInputIsRefusedAndStoresNothing() {
    var bad =
        WorkflowType.resilient(
            "bad", String.class, Unstorable.class, (_, _) -> new Unstorable(null));
    otherTypes.add(bad.actors());
    assertContains(
        "bad:1 was not started",
        assertThrows(IllegalArgumentException.class, () -> bad.on(system(), "1").start("in")));
    assertEquals(Phase.NOT_STARTED, bad.on(system(), "1").status().phase());
    String odd = "a \0 \\ \ud83d";
    code = (input, flow) -> step(flow, odd) + flow.receive(Note.class).text() + input;
    await(job(odd).start(odd), Phase.WAITING, "Note");
    assertContains(
        "Name the class in withMessages",
        assertThrows(IllegalArgumentException.class, () -> job(odd).deliver("1", "text")));
    assertThrows(IllegalArgumentException.class, () -> job(odd).deliver("", new Note("")));
    assertThrows(IllegalArgumentException.class, () -> job("x".repeat(256)));
    crashAndRestart();
    job(odd).deliver(odd, new Note(odd));
    assertEquals(odd.repeat(3), job(odd).result(LONG));
    assertEquals(List.of(odd), type.list(system(), Phase.DONE, "", 9));
  }

  @Test
  @Tag("WF-17")
  void fullJournalIsStuckUntilItsLimitIsRaised() {
    type = type.withMaxEntries(4);
    start((_, flow) -> Stream.of("a", "b", "c", "d").map(name -> step(flow, name)).toList() + "");
    WorkflowStatus stuck = await(Phase.STUCK, "has reached its limit of 4 entries");
    assertContains(
        "limit of 4 entries",
        assertThrows(IllegalStateException.class, () -> job().deliver("1", new Note(""))));
    type = type.withMaxEntries(6);
    crashAndRestart();
    assertEquals("[a, b, c, d]", mend(stuck, code));
    assertEquals(List.of("a", "b", "c", "d"), effects);
  }

  @Test
  @Tag("WF-17")
  void longJournalWarnsAndIsReadInPages() {
    try (var log = new LoggedErrors(Level.WARN)) {
      start((_, flow) -> {
        IntStream.range(0, 10_000).forEach(i -> flow.changed("change " + i));
        return flow.receive(Note.class).text();
      });
      await(Phase.WAITING, "Note");
      assertContains("job:1 has 10000 entries", log.messages());
    }
    crashAndRestart();
    job().deliver("1", new Note("end"));
    assertEquals("end", job().result(LONG));
  }
}
