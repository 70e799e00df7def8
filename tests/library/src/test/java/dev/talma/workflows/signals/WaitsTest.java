package dev.talma.workflows.signals;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.observation.SystemEvent;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class WaitsTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);

  @Test
  @Tag("WF-5")
  @Tag("WF-7")
  void longSleepHoldsNoActorAndKeepsItsDeadline() {
    long live = system().counters().live();
    Instant deadline = time.now().plus(Duration.ofDays(3));
    start((_, flow) -> {
      try {
        flow.sleep("cooling off", Duration.ofDays(3));
      } catch (Exception e) {
        effect("caught " + e);
      }
      return step(flow, "woke");
    });
    await(Phase.WAITING, "the sleep \"cooling off\"");
    clock()
        .advanceUntil(
            Duration.ofSeconds(1),
            () -> {
              assertTrue(system().counters().live() <= live, () -> system().snapshot().toString());
            });
    crashAndRestart();
    time.advance(Duration.between(time.now(), deadline));
    awaitEffects("woke"); // without any caller
  }

  @Test
  @Tag("WF-7")
  void freedThreadCanRunNoStepAndReturnNoResult() {
    start((_, flow) -> {
      try {
        flow.sleep("long", Duration.ofDays(1));
      } catch (Throwable _) {
        try {
          step(flow, "too early");
        } catch (Throwable _) {
          effect("refused");
        }
        return "too early";
      }
      return "woke";
    });
    awaitEffects("refused");
    pass(await(Phase.WAITING, "long"));
    assertEquals("woke", job().result(LONG));
  }

  @Test
  @Tag("WF-7")
  void shortWaitsDoNotReplayLongJournal() {
    AtomicInteger runs = new AtomicInteger();
    start((_, flow) -> {
      runs.incrementAndGet();
      IntStream.range(0, 30).forEach(_ -> flow.undo("fill", _ -> {}));
      return IntStream.range(0, 4)
          .mapToObj(_ -> step(flow, flow.receive(Note.class).text()))
          .collect(Collectors.joining());
    });
    for (String text : List.of("a", "b", "c")) {
      await(Phase.WAITING, "Note");
      job().deliver(text, new Note(text));
    }
    awaitEffects("a", "b", "c");
    await(Phase.WAITING, "Note");
    assertEquals(1, runs.get());
    time.advance(Duration.ofSeconds(2));
    job().deliver("d", new Note("d"));
    assertEquals("abcd", job().result(LONG));
    assertEquals(2, runs.get());
  }

  @Test
  @Tag("WF-8")
  void earlyMessagesAreKeptInOrderAndUnreadExpendableOnesBecomeDeadLetters() {
    type = type.withExpendableMessages(Note.class);
    start((_, flow) -> {
      flow.sleep("busy", Duration.ofHours(1));
      String first = flow.receive(Note.class).text();
      flow.sleep("replay", Duration.ofHours(1));
      return first + flow.receive(Approved.class).by() + flow.receive(Note.class).text();
    });
    job().deliver("1", new Approved("Ada"));
    for (String text : List.of("a", "b", "c")) {
      job().deliver("note " + text, new Note(text));
    }
    pass(await(Phase.WAITING, "busy"));
    WorkflowStatus wait = await(Phase.WAITING, "replay");
    crashAndRestart();
    List<Object> dead = new CopyOnWriteArrayList<>();
    var _ = system().onEvent(SystemEvent.DeadLettered.class, it -> dead.add(it.letter().message()));
    pass(wait);
    assertEquals("aAdab", job().result(LONG));
    Await.untilPasses(
        PATIENCE,
        () ->
            assertEquals(
                List.of(new Note("c")), dead.stream().filter(Note.class::isInstance).toList()));
    assertContains(
        "\"late\" was not delivered. The workflow job:1 has ended as DONE",
        assertThrows(IllegalStateException.class, () -> job().deliver("late", new Note("d"))));
  }

  @Test
  @Tag("WF-8")
  void timeoutOfReceiveIsStored() {
    start((_, flow) -> {
      Optional<Approved> first = flow.receive(Approved.class, Duration.ofDays(3));
      flow.sleep("replay", Duration.ofHours(1));
      return first + " " + flow.receive(Approved.class, Duration.ZERO);
    });
    pass(await(Phase.WAITING, "Approved"));
    WorkflowStatus wait = await(Phase.WAITING, "replay");
    job().deliver("late", new Approved("Ada"));
    pass(wait);
    assertEquals("Optional.empty Optional[Approved[by=Ada]]", job().result(LONG));
  }

  @Test
  @Tag("WF-9")
  @Tag("WF-10")
  void cancellationLetsRunningStepFinishAndRunsUndos() {
    start((_, flow) -> {
      flow.undo("a", _ -> effect("undo a"));
      flow.run(
          "a",
          _ -> {
            gate.pass();
            effect("a");
          });
      return step(flow, "b");
    });
    gate.awaitArrival();
    job().cancel();
    gate.open();
    await(Phase.CANCELLED, "Cancelled at the step \"b\"");
    assertEquals(List.of("a", "undo a"), effects);
  }

  @Test
  @Tag("WF-9")
  void cancellationDuringStepComesBeforeEarlyMessage() {
    start((_, flow) -> {
      flow.sleep("first", Duration.ofHours(1));
      flow.run("slow", _ -> gate.pass());
      return flow.receive(Note.class).text();
    });
    WorkflowStatus wait = await(Phase.WAITING, "first");
    job().deliver("early", new Note("early"));
    pass(wait);
    gate.awaitArrival();
    job().cancel();
    gate.open();
    await(Phase.CANCELLED, "Note");
  }

  @Test
  @Tag("WF-16")
  void startedWorkflowIsAwaitedAfterItsDeletion() {
    type = type.withRetention(Duration.ofHours(1));
    start((input, flow) -> {
      if (!input.equals("in")) {
        return flow.receive(Note.class).text();
      }
      flow.start(type, "child", "other");
      flow.sleep("long", Duration.ofDays(30));
      return flow.await(type, "child");
    });
    WorkflowStatus wait = await(Phase.WAITING, "long");
    await(job("child"), Phase.WAITING, "Note");
    job("child").deliver("1", new Note("result"));
    assertEquals("result", job("child").result(LONG));
    clock()
        .jumpUntil(
            Duration.ofMinutes(20),
            () -> {
              assertEquals(List.of(), type.list(system(), Phase.DONE, "", 9));
            });
    pass(wait);
    assertEquals("result", job().result(LONG));
  }

  private Workflow.Body<String, String> failsAndUndoes(int failuresOfUndo) {
    AtomicInteger attempts = new AtomicInteger();
    return (_, flow) -> {
      flow.undo("a", _ -> effect("undo a"));
      flow.undo(
          "b",
          _ -> {
            if (attempts.incrementAndGet() <= failuresOfUndo) {
              throw new IOException("attempt " + attempts.get() + ".");
            }
            effect("undo b");
          });
      flow.undo("c", _ -> effect("undo c"));
      throw new WorkflowFailedException("sold out");
    };
  }

  @Test
  @Tag("WF-10")
  void undosRunInReverseUntilTheySucceedEvenIfCancelled() {
    start(failsAndUndoes(7));
    for (int attempt = 1; attempt <= 7; attempt++) {
      WorkflowStatus wait =
          await(attempt < 5 ? Phase.WAITING : Phase.STUCK, "IOException: attempt " + attempt + ".");
      assertContains("undo \"b\"", wait);
      if (attempt == 2) {
        job().cancel();
        crashAndRestart();
      }
      pass(wait);
    }
    await(Phase.FAILED, "sold out");
    assertEquals(List.of("undo c", "undo b", "undo a"), effects);
  }

  @Test
  @Tag("WF-10")
  void abandonStopsUndos() {
    start(failsAndUndoes(1));
    WorkflowStatus wait = await(Phase.WAITING, "undo \"b\"");
    job().abandon();
    pass(wait);
    crashAndRestart();
    assertContains(
        "ABANDONED: it was WAITING",
        assertThrows(WorkflowFailedException.class, () -> job().result(LONG)));
    assertEquals(List.of("undo c"), effects);
  }

  @Test
  @Tag("WF-14")
  void workflowsAreListedByPhaseAndDeletedAfterThirtyDays() {
    code =
        (input, flow) -> input.equals("wait") ? flow.receive(Note.class).text() : step(flow, input);
    for (String name : List.of("c", "a", "b")) {
      job(name).start("first").result(LONG);
    }
    await(job("w").start("wait"), Phase.WAITING, "Note");
    assertEquals(List.of("a", "b"), type.list(system(), Phase.DONE, "", 2));
    assertEquals(List.of("c"), type.list(system(), Phase.DONE, "b", 2));
    assertEquals(List.of("w"), type.list(system(), Phase.WAITING, "", 9));
    time.advance(Duration.ofDays(29));
    assertEquals("first", job("a").result(LONG));
    time.advance(Duration.ofDays(1));
    Store store = system().settings().store().orElseThrow();
    ActorId ended = new ActorId("job", "b");
    clock()
        .jumpUntil(
            Duration.ofMinutes(3),
            () -> {
              assertEquals(List.of(), type.list(system(), Phase.DONE, "", 9));
              assertEquals(Optional.empty(), store.read(ended));
            });
    assertEquals(List.of(), store.entries(ended, 0, 9));
    assertEquals("second", job("a").start("second").result(LONG));
    assertEquals(Phase.WAITING, job("w").status().phase());
  }

  @Test
  @Tag("WF-16")
  void workflowStartsAndAwaitsOthers() {
    start((input, flow) -> {
      if (!input.equals("in")) {
        flow.sleep("work", Duration.ofHours(1));
        if (input.equals("bad")) {
          throw new WorkflowFailedException("no luck");
        }
        return input;
      }
      flow.start(type, "good", "good");
      flow.start(type, "bad", "bad");
      String good = flow.await(type, "good");
      List<Runnable> failing =
          List.of(
              () -> flow.await(type, "bad"),
              () -> flow.await(type, "unknown"),
              () -> flow.start(type, "good", "other"));
      return good
          + failing.stream()
              .map(call -> assertThrows(StepFailedException.class, call::run).reason())
              .toList();
    });
    await(Phase.WAITING, "the workflow \"job:good\"");
    await(job("good"), Phase.WAITING, "work");
    WorkflowStatus wait = await(job("bad"), Phase.WAITING, "work");
    crashAndRestart();
    pass(wait);
    String result = job().result(LONG);
    assertContains("good[The workflow job:bad has ended as FAILED: no luck", result);
    assertContains("job:unknown was not started", result);
    assertContains("job:good was started with another input", result);
  }
}
