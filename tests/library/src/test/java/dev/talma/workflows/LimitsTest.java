package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.ActorSystem;
import dev.talma.durable.ActorId;
import dev.talma.observation.Problem;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class LimitsTest extends WorkflowTestBase {
  private static final Limit NONE = Limit.of("calls");

  private final Gate gate = Gate.closed("step", PATIENCE);
  private Limit limit;

  @AfterEach
  void openGate() {
    gate.open();
  }

  /// The first letter of a workflow's name is its key. A name with `!` has priority.
  private void use(Limit value) {
    limit = value;
    otherTypes.clear();
    otherTypes.add(value.actors());
    code =
        (_, flow) ->
            flow.step(
                "call",
                String.class,
                _ -> {
                  effect(flow.name());
                  gate.pass();
                  return "ok";
                },
                StepOptions.limit(limitOf(flow.name())).withUndo((_, _) -> effect("undo")));
  }

  private Limit limitOf(String name) {
    return limit.key(name.substring(0, 1)).priority(name.contains("!") ? 1 : 0);
  }

  private void queue(String... names) {
    Stream.of(names)
        .forEach(
            name -> await(job(name).start(name), Phase.WAITING, "a permit of the limit \"calls\""));
  }

  private void awaitLoad(long running, long waiting) {
    Await.untilPasses(
        PATIENCE,
        () -> {
          Limit.Status status = limit.status(system());
          assertEquals(
              List.of(running, waiting), List.of((long) status.running(), status.waiting()));
        });
  }

  @Test
  @Tag("WF-29")
  void prioritiesGoFirstAndKeysTakeTurnsAlsoAfterCrash() {
    use(NONE.withMaxRunning(0));
    queue("a1", "a2", "a3", "b1", "b2", "c!");
    crashAndRestart();
    awaitLoad(0, 6);
    gate.open();
    limit.withMaxRunning(1).applyTo(system());
    awaitEffects("c!", "a1", "b1", "a2", "b2", "a3");
    awaitLoad(0, 0);
    crashAndRestart();
    assertEquals("1 at once", limit.status(system()).bounds());
    use(NONE.withMaxRunning(7));
    crashAndRestart();
    assertEquals("7 at once", limit.status(system()).bounds());
  }

  @Test
  @Tag("WF-29")
  void fullKeyHoldsBackNoOther() {
    use(NONE.withMaxRunning(5).withMaxRunningPerKey(1));
    job("a1").start("in");
    gate.awaitArrival();
    queue("a2");
    job("b1").start("in");
    awaitEffects("a1", "b1");
    gate.open();
    awaitEffects("a1", "b1", "a2");
  }

  @Test
  @Tag("WF-29")
  void ratesHoldThroughCrash() {
    use(NONE.withRate(2, Duration.ofMinutes(1)).withRatePerKey(1, Duration.ofHours(1)));
    gate.open();
    job("a1").start("in").result(LONG);
    job("b1").start("in").result(LONG);
    awaitLoad(0, 0);
    crashAndRestart();
    queue("a2", "c1");
    time.advance(Duration.ofSeconds(59));
    awaitLoad(0, 2);
    advanceUntil("the minute is over", () -> effects.contains("c1"));
    awaitLoad(0, 1);
    time.advance(Duration.ofHours(1));
    advanceUntil("the hour is over", () -> effects.contains("a2"));
    awaitEffects("a1", "b1", "c1", "a2");
  }

  @Test
  @Tag("WF-29")
  void crashCancellationAndAbandonLeakNoPermit() {
    use(NONE.withMaxRunning(1));
    job("a1").start("in");
    gate.awaitArrival();
    queue("a2", "a3");
    crashAndRestart();
    awaitEffects("a1", "a1");
    assertEquals(Cancellation.CANCELLED, job("a2").cancel(LONG));
    job("a1").abandon();
    awaitEffects("a1", "a1", "a3");
    crash();
    code = (_, _) -> "code without the step";
    advanceUntil("the audit has found the permit", () -> limit.status(system()).running() == 0);
  }

  @Test
  @Tag("WF-29")
  void stepThatACrashHasCutOffKeepsItsTurnDuringASlowReplay() {
    use(NONE.withMaxRunning(2));
    job("a1").start("in");
    awaitEffects("a1");
    job("a2").start("in");
    awaitEffects("a1", "a2");
    queue("a3", "a4");
    crash();
    Gate replay = Gate.closed("replay", PATIENCE);
    Workflow.Body<String, String> former = code;
    code =
        (input, flow) -> {
          if (flow.name().equals("a1")) {
            replay.pass();
          }
          return flow.name().equals("a2") ? "code without the step" : former.run(input, flow);
        };
    ActorSystem _ = system();
    advanceUntil("the audit has asked both holders", () -> effects.contains("a3"));
    replay.open();
    awaitEffects("a1", "a2", "a3", "a1");
    awaitLoad(2, 1);
  }

  @Test
  @Tag("WF-29")
  void stepBetweenAttemptsHoldsNoPermit() {
    use(NONE.withMaxRunning(1));
    start((_, flow) ->
        flow.step(
            "call",
            String.class,
            _ -> {
              throw new IOException("down");
            },
            StepOptions.limit(limit)));
    await(Phase.WAITING, "the next attempt");
    awaitLoad(0, 0);
  }

  @Test
  @Tag("WF-29")
  void workflowKeepsItsPermitWhileItWaits() {
    use(NONE.withMaxRunning(1));
    type = type.withLimit(this::limitOf);
    code = (_, flow) -> step(flow, flow.name()) + flow.receive(Note.class);
    await(job("a1").start("a1"), Phase.WAITING, "Note");
    queue("a2", "a3");
    crashAndRestart();
    awaitLoad(1, 2);
    time.advance(Duration.ofHours(1));
    assertEquals(Cancellation.CANCELLED, job("a2").cancel(LONG));
    awaitLoad(1, 2);
    job("a1").deliver("1", new Note("end"));
    awaitEffects("a1", "a3");
  }

  @Test
  @Tag("WF-29")
  void manyParallelStepsStayWithinTheLimit() {
    use(NONE.withMaxRunning(3));
    var running = new AtomicInteger();
    Workflow.Step<Integer> call =
        _ -> {
          int now = running.incrementAndGet();
          gate.pass();
          running.decrementAndGet();
          return now;
        };
    start((_, flow) ->
        "most "
            + Collections.max(
                flow.all(
                    IntStream.range(0, 60)
                        .mapToObj(
                            _ -> flow.async("call", Integer.class, call, StepOptions.limit(limit)))
                        .toList())));
    gate.awaitArrivals(3);
    awaitLoad(3, 57);
    gate.open();
    assertEquals("most 3", job().result(LONG));
  }

  @Test
  @Tag("WF-29")
  @Tag("long")
  void longBacklogIsRewrittenAndLeavesNoRows() {
    use(NONE.withMaxRunning(0));
    gate.open();
    IntStream.range(0, 700).parallel().forEach(i -> type.on(started(), i + " of many").start("in"));
    awaitLoad(0, 700);
    crashAndRestart();
    limit.withMaxRunning(50).applyTo(system());
    Await.until("all have run", PATIENCE, () -> Set.copyOf(effects).size() == 700);
    awaitLoad(0, 0);
    assertEquals(
        List.of(),
        system().settings().store().orElseThrow().entries(new ActorId("calls", "limit"), 0, 1));
  }

  private synchronized ActorSystem started() {
    return system();
  }

  @Test
  @Tag("WF-29")
  void unknownLimitAndWrongBoundsAreRefused() {
    use(NONE);
    otherTypes.clear();
    await(job().start("in"), Phase.STUCK, "Give its actors() to withTypes");
    assertThrows(IllegalStateException.class, () -> NONE.applyTo(system()));
    assertThrows(IllegalArgumentException.class, () -> NONE.withMaxRunning(-1));
    assertThrows(IllegalArgumentException.class, () -> NONE.withRate(1, Duration.ZERO));
  }

  @Test
  @Tag("WF-29")
  void stepCannotHaveTheLimitOfItsWorkflow() {
    use(NONE.withMaxRunning(1));
    type = type.withLimit(this::limitOf);
    await(job().start("in"), Phase.STUCK, "Give it another limit");
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-29")
  void retryAddsNoSecondTicketAlsoAfterCrash() {
    use(NONE.withMaxRunning(0));
    queue("a1");
    for (int i = 0; i < 2; i++) {
      job("a1").retry();
      await(job("a1"), Phase.WAITING, "a permit");
      assertEquals(1, limit.status(system()).waiting());
      crashAndRestart();
    }
    gate.open();
    limit.withMaxRunning(1).applyTo(system());
    assertEquals("ok", job("a1").result(LONG));
  }

  @Test
  @Tag("WF-31")
  void undoWaitsForThePermitOfItsStep() {
    use(NONE);
    gate.open();
    Workflow.Body<String, String> call = code;
    start((input, flow) -> call.run(input, flow) + flow.receive(Note.class));
    await(Phase.WAITING, "Note");
    limit.withMaxRunning(0).applyTo(system());
    job().cancel();
    await(Phase.WAITING, "a permit of the limit \"calls\" for the undo");
    crashAndRestart();
    limit.withMaxRunning(1).applyTo(system());
    await(Phase.CANCELLED, "");
    assertEquals(List.of("1", "undo"), effects);
  }

  @Test
  @Tag("WF-31")
  void onlyBoundThatWouldBeIgnoredIsRefused() {
    Limit declared = NONE.withMaxRunning(5).withRate(10, Duration.ofSeconds(1));
    use(declared);
    gate.open();
    int number = 0;
    for (Limit looser :
        List.of(
            NONE,
            declared.withMaxRunning(6),
            NONE.withMaxRunningPerKey(5),
            NONE.withRatePerKey(600, Duration.ofMinutes(1)))) {
      limit = looser;
      assertEquals("ok", job("a" + ++number).start("in").result(LONG));
    }
    for (Limit lower :
        List.of(
            declared.withMaxRunning(4),
            declared.withMaxRunningPerKey(2),
            NONE.withRate(599, Duration.ofMinutes(1)))) {
      limit = lower;
      await(job("a" + ++number).start("in"), Phase.STUCK, "only those in withTypes count");
      assertEquals(Cancellation.CANCELLED, job("a" + number).cancel(LONG));
    }
    assertEquals(List.of("a1", "a2", "a3", "a4"), effects);
  }

  @Test
  @Tag("WF-31")
  void attemptThatOutlastsItsTimeLimitIsReportedUntilItReturns() {
    use(NONE);
    var begun = new CompletableFuture<Boolean>();
    var release = new CompletableFuture<String>();
    start((_, flow) ->
        flow.step(
            "deaf",
            String.class,
            Retry.upTo(1).withTimeout(Duration.ofSeconds(5)),
            _ -> begun.complete(true) + release.join()));
    begun.join();
    advanceUntil("it is reported", () -> !problemsExceptStuck().isEmpty());
    assertContains("hung_steps", problemsExceptStuck());
    assertContains("the step \"deaf\" of job:1", problemsExceptStuck());
    release.complete("late");
    Await.until("the problem is over", PATIENCE, () -> problemsExceptStuck().isEmpty());
  }

  /// A timeout also makes the workflow stuck, which the next look at the store reports.
  private List<Problem> problemsExceptStuck() {
    return system().problems().now().stream()
        .filter(problem -> !problem.kind().equals(Problem.Kind.STUCK_WORKFLOWS))
        .toList();
  }

  @Test
  void queuedParallelStepsShareOneValueOfTheStateAndNeedNoUndo() {
    Limit closed = Limit.of("closed").withMaxRunning(0);
    otherTypes.add(closed.actors());
    var options = StepOptions.limit(closed).withUndo((_, _) -> effect("undo"));
    start((_, flow) ->
        flow.all(
                IntStream.range(0, 100)
                    .mapToObj(
                        i -> flow.async("item " + i, String.class, _ -> effect("item"), options))
                    .toList())
            .getFirst());
    await(Phase.WAITING, "a permit of the limit \"closed\" for the step \"item 0\"");
    String state =
        system()
            .settings()
            .store()
            .orElseThrow()
            .read(new ActorId("job", "1"))
            .orElseThrow()
            .state()
            .orElseThrow();
    assertTrue(state.length() < 2_000, state);
    crashAndRestart();
    job().cancel();
    await(Phase.CANCELLED, "");
    assertEquals(List.of(), effects);
  }
}
