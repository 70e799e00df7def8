package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Attempt;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class ParallelTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);

  @AfterEach
  void openGate() {
    gate.open();
  }

  private String held(String name) throws InterruptedException {
    gate.pass();
    return effect(name);
  }

  private String stored() {
    var store = system().settings().store().orElseThrow();
    return store.read(new ActorId("job", "1")).orElseThrow().state().orElseThrow();
  }

  private StepOptions<String> undone(String name) {
    return StepOptions.undo((_, result) -> effect("undo " + name + " " + result.orElse("?")));
  }

  @Test
  @Tag("WF-28")
  void stepsRunAtOnceAndCrashRepeatsOnlyTheUnfinishedOnes() {
    start((_, flow) -> {
      var a = flow.async("a", String.class, _ -> effect("a"));
      var b = flow.async("b", String.class, _ -> held("b"));
      flow.any(a, b);
      var c = flow.async("b", String.class, _ -> held(a.get() + "c"));
      return String.join(" ", flow.all(List.of(c, b, a)));
    });
    gate.awaitArrivals(2);
    await(Phase.RUNNING, "\"b\"");
    crashAndRestart();
    gate.open();
    assertEquals("ac b a", job().result(LONG));
    assertEquals(List.of("a", "ac", "b"), effects.stream().sorted().toList());
  }

  @Test
  @Tag("WF-28")
  void eachStepIsRetriedByItselfAndCanWaitForHelp() {
    start((_, flow) -> {
      var flaky =
          flow.async(
              "flaky",
              String.class,
              _ -> {
                effect("attempt " + flow.attempt().number());
                if (effects.size() < 3) {
                  throw new IOException("down");
                }
                return "up";
              },
              Retry.upTo(2).thenWaitForHelp());
      flow.sleep("rest", Duration.ofHours(1));
      return flaky.get();
    });
    WorkflowStatus pause = await(Phase.WAITING, "the next attempt of the step \"flaky\"");
    crashAndRestart();
    pass(pause);
    await(Phase.STUCK, "waits for help");
    crashAndRestart();
    assertEquals("flaky", job().cause().orElseThrow().step());
    job().retry();
    pass(await(Phase.WAITING, "rest"));
    assertEquals("up", job().result(LONG));
    assertEquals(List.of("attempt 1", "attempt 2", "attempt 3"), effects);
  }

  @Test
  @Tag("WF-28")
  void winnerIsStoredAndLosingMessageStays() {
    start((_, flow) -> {
      var note = flow.message(Note.class);
      var late = flow.timer("deadline", Duration.ofDays(1));
      String first = flow.any(note, late).equals(late) ? "late " : "early ";
      var approval = flow.message(Approved.class);
      flow.any(approval, flow.timer("second", Duration.ofDays(1)));
      return first + approval.get().by() + flow.receive(Note.class).text();
    });
    pass(await(Phase.WAITING, "Note or deadline"));
    await(Phase.WAITING, "Approved or second");
    job().deliver("1", new Note("!"));
    crashAndRestart();
    job().deliver("2", new Approved("Ada"));
    assertEquals("late Ada!", job().result(LONG));
  }

  @Test
  @Tag("WF-28")
  void failureEndsAllAtOnceAndUndosWaitForRunningSteps() {
    var failed = new CompletableFuture<Boolean>();
    start((_, flow) -> {
      var slow = flow.async("slow", String.class, _ -> held("slow"), undone("slow"));
      var bad =
          flow.<String>async(
              "bad",
              String.class,
              _ -> {
                gate.awaitArrival();
                throw new WorkflowFailedException("declined");
              });
      try {
        flow.all(slow, bad);
        return "done";
      } catch (StepFailedException declined) {
        flow.async("never", String.class, _ -> effect("never"), undone("never"));
        failed.complete(true);
        throw declined;
      }
    });
    assertTrue(failed.join());
    await(Phase.RUNNING, "slow");
    assertEquals(List.of(), effects);
    gate.open();
    await(Phase.FAILED, "declined");
    assertEquals(List.of("slow", "undo slow slow"), effects);
  }

  @Test
  @Tag("WF-28")
  void forgottenStepStillCounts() {
    start((_, flow) -> {
      flow.async(
          "mail",
          String.class,
          _ -> {
            throw new WorkflowFailedException("no address");
          });
      return "done";
    });
    await(Phase.FAILED, "no address");
  }

  @Test
  @Tag("WF-28")
  void cancellationReachesInterruptibleStepsAndChildren() {
    start((input, flow) -> {
      if (input.equals("in")) {
        child(flow, type, "child", "part");
        flow.async("a", String.class, _ -> held("a"), undone("a").interruptible());
        return flow.step("b", String.class, _ -> held("b"), undone("b").interruptible());
      }
      return flow.receive(Note.class).text();
    });
    gate.awaitArrivals(2);
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("undo b ?", "undo a ?"), effects);
    await(job("child"), Phase.CANCELLED, "");
  }

  @Test
  @Tag("WF-28")
  void loserCanBeCancelled() {
    start((_, flow) -> {
      var slow = flow.async("slow", String.class, _ -> held("slow"));
      flow.any(slow, flow.message(Note.class));
      slow.cancel();
      try {
        return slow.get();
      } catch (StepFailedException cancelled) {
        return cancelled.reason();
      }
    });
    gate.awaitArrival();
    job().deliver("1", new Note("stop"));
    assertEquals("it was cancelled", job().result(LONG));
  }

  @Test
  @Tag("WF-28")
  void deadlineCancelsTheWorkflow() {
    type = type.withDeadline(Duration.ofDays(2));
    start((_, flow) ->
        flow.step("a", String.class, _ -> "a", undone("a")) + flow.receive(Note.class));
    await(Phase.WAITING, "Note");
    crashAndRestart();
    time.advance(Duration.ofDays(2));
    await(Phase.CANCELLED, "Its deadline has passed");
    assertEquals(List.of("undo a a"), effects);
  }

  @Test
  @Tag("WF-31")
  void deadlineOnlyEndsTheWaitForLosersAfterTheReturn() {
    type = type.withDeadline(Duration.ofDays(2));
    StepOptions<String> patient = Retry.upTo(1).thenWaitForHelp();
    Workflow.Step<String> down =
        _ -> {
          if (!effects.contains("repaired")) {
            throw new IOException("down");
          }
          return "sent";
        };
    start((_, flow) -> {
      flow.step("a", String.class, _ -> "a", undone("a"));
      flow.any(flow.async("quote", String.class, down, patient), flow.timer("now", Duration.ZERO));
      flow.async("mail", String.class, down, patient);
      return "shipped";
    });
    await(Phase.STUCK, "waits for help");
    Await.until(
        "both have failed", PATIENCE, () -> stored().split("waits for help", -1).length > 3);
    time.advance(Duration.ofDays(2));
    crashAndRestart();
    await(Phase.STUCK, "waits for help");
    effect("repaired");
    job().retry();
    assertEquals("shipped", job().result(LONG));
    assertEquals(List.of("repaired"), effects);
  }

  @Test
  @Tag("WF-31")
  void misuseInsideStepIsStuckEvenIfItsCodeCatchesIt() {
    List<Function<Workflow, Object>> mistakes =
        List.of(
            flow -> flow.step("inner", String.class, _ -> "x"),
            flow -> {
              flow.progress(new Note("without withProgress"));
              return "";
            },
            flow -> {
              flow.attempt().checkpoint(Thread.class, Thread.currentThread());
              return "";
            });
    code =
        (input, flow) -> {
          flow.step("a", String.class, _ -> "a", undone("a"));
          Workflow.Step<String> fallback =
              _ -> {
                try {
                  return mistakes.get(Integer.parseInt(input)).apply(flow).toString();
                } catch (Exception hidden) {
                  throw new WorkflowFailedException("fallback: " + hidden);
                }
              };
          return flow.async("outer", String.class, fallback).get();
        };
    await(job("0").start("0"), Phase.STUCK, "use flow.child");
    await(job("1").start("1"), Phase.STUCK, "withProgress");
    await(job("2").start("2"), Phase.STUCK, "Thread");
    assertEquals(List.of(), effects);
    assertEquals(Cancellation.CANCELLED, job("0").cancel(LONG));
    assertEquals(List.of("undo a a"), effects);
  }

  @Test
  @Tag("WF-28")
  void shutdownWaitsForParallelSteps() {
    start((_, flow) -> flow.async("a", String.class, _ -> held("a")).get());
    gate.awaitArrival();
    ActorSystem closing = system();
    Thread _ = Thread.ofVirtual().start(closing::close);
    awaitStoppingStep(closing);
    gate.open();
    Await.until("the system has closed", PATIENCE, closing::isTerminated);
    crashAndRestart();
    assertEquals("a", job().result(LONG));
    assertEquals(List.of("a"), effects);
  }

  @Test
  @Tag("WF-28")
  void wrongUseIsStuckAndSaysWhy() {
    start((_, flow) -> flow.async("outer", String.class, _ -> null).get());
    await(Phase.STUCK, "has returned null");
    code = (_, flow) -> flow.any(List.<Promise<String>>of()).get();
    await(job("2").start("in"), Phase.STUCK, "no promise");
  }

  @Test
  @Tag("WF-30")
  void checkpointAndProgressSurviveCrashAndLeaveNoEntries() {
    type = type.withProgress(Note.class);
    Workflow.Body<String, String> body =
        (_, flow) -> {
          flow.progress(new Note("begun"));
          flow.receive(Approved.class);
          flow.run(
              "copy",
              _ -> {
                Attempt attempt = flow.attempt();
                for (int page = attempt.checkpoint(Integer.class).orElse(0); page < 3; page++) {
                  flow.progress(new Note(page == 2 ? held("page 2") : effect("page " + page)));
                  attempt.checkpoint(Integer.class, page + 1);
                }
              });
          flow.progress(new Note("copied"));
          return flow.step(
              "copy", String.class, _ -> "next " + flow.attempt().checkpoint(Integer.class));
        };
    Instant begin = time.now();
    start(body);
    await(Phase.WAITING, "Approved");
    assertEquals(Optional.of(new Note("begun")), job().progress(Note.class));
    time.advance(Duration.ofSeconds(7));
    job().deliver("1", new Approved("Ada"));
    gate.awaitArrival();
    crashAndRestart();
    assertEquals(Optional.of(new Note("page 1")), job().progress(Note.class));
    gate.open();
    assertEquals("next Optional.empty", job().result(LONG));
    assertEquals(List.of("page 0", "page 1", "page 2"), effects);
    assertEquals(Optional.of(new Note("copied")), job().progress(Note.class));
    assertThrows(IllegalArgumentException.class, () -> job().progress(String.class));
    var entries = system().settings().store().orElseThrow().entries(new ActorId("job", "1"), 0, 99);
    assertEquals(6, entries.size());
    assertContains(begin.toEpochMilli() + " 7000 0", entries.get(3).tag());
    assertContains(time.now().toEpochMilli() + " 0 1", entries.get(5).tag());
  }

  @Test
  @Tag("WF-28")
  void messageAfterTheDeadlineLosesAlsoIfTheFunctionLooksLate() {
    start((_, flow) -> {
      var deadline = flow.timer("deadline", Duration.ofHours(1));
      flow.receive(Approved.class);
      return "late " + flow.any(flow.message(Note.class), deadline).equals(deadline);
    });
    await(Phase.WAITING, "Approved");
    time.advance(Duration.ofHours(2));
    job().deliver("1", new Note("too late"));
    job().deliver("2", new Approved("Ada"));
    assertEquals("late true", job().result(LONG));
  }

  @Test
  @Tag("WF-28")
  void cancellationPassesBusyFunctionAndUndoWaitsForDeafStep() {
    var begun = new CompletableFuture<Boolean>();
    var release = new CompletableFuture<String>();
    start((_, flow) -> {
      var deaf =
          flow.async(
              "deaf",
              String.class,
              _ -> {
                begun.complete(true);
                assertThrows(InterruptedException.class, new CountDownLatch(1)::await);
                effect("interrupted");
                return effect(release.join());
              },
              undone("deaf").interruptible());
      flow.run("busy", _ -> gate.pass());
      return deaf.get();
    });
    gate.awaitArrival();
    assertTrue(begun.join());
    job().cancel();
    awaitEffects("interrupted");
    gate.open();
    await(Phase.RUNNING, "deaf");
    time.advance(Duration.ofMinutes(1));
    await(Phase.RUNNING, "deaf");
    release.complete("late effect");
    awaitEffects("interrupted", "late effect", "undo deaf ?");
  }

  @Test
  @Tag("WF-15")
  void parallelStepThatKeepsEndingItsRunGetsPauses() {
    start((_, flow) ->
        flow.async(
                "fatal",
                String.class,
                _ -> {
                  if (effects.size() < 4) {
                    effect("kill");
                    flow.system().actor(type.actors(), "1").kill();
                    gate.pass();
                  }
                  return "survived";
                })
            .get());
    pass(await(Phase.WAITING, "4 runs without progress"));
    assertEquals("survived", job().result(LONG));
  }
}
