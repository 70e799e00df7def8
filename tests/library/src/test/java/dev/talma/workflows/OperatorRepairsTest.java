package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.testkit.Await;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("setups")
class OperatorRepairsTest extends WorkflowTestBase {
  private static final Retry ONCE = Retry.upTo(1);

  private final Map<String, List<String>> keys = new ConcurrentHashMap<>();
  private volatile boolean isDown = true;

  private String call(String name, String key) {
    keys.computeIfAbsent(name, _ -> new CopyOnWriteArrayList<>()).add(key);
    return effect(name);
  }

  private String ship(String key) throws IOException {
    String result = call("ship", key);
    if (isDown) {
      throw new IOException("the depot is down", new IllegalStateException("no power"));
    }
    return result;
  }

  private String order(String input, Workflow flow) {
    flow.run("quote", key -> call("quote", key));
    flow.run(
        "charge", key -> call("charge", key), StepOptions.undo((key, _) -> call("refund", key)));
    return flow.step("ship", String.class, ONCE, this::ship);
  }

  private List<Integer> distinctKeys(String... steps) {
    return Stream.of(steps).map(step -> Set.copyOf(keys.get(step)).size()).toList();
  }

  private static void assertRefused(String why, Runnable call) {
    assertContains(why, assertThrows(IllegalStateException.class, call::run));
  }

  @Test
  @Tag("WF-27")
  void stepWaitsForHelpThroughRestartsUntilItIsRetried() {
    type = type.withKeepTrying(Duration.ZERO);
    start(this::order);
    await(Phase.STUCK, "waits for help");
    crashAndRestart();
    time.advance(Duration.ofDays(1));
    StepFailedException cause = job().cause().orElseThrow();
    assertEquals(List.of("ship", "java.io.IOException"), List.of(cause.step(), cause.exception()));
    assertContains("OperatorRepairsTest.ship(", cause.trace());
    assertContains("Caused by: java.lang.IllegalStateException: no power", cause.trace());
    job().retry();
    await(Phase.STUCK, "waits for help");
    isDown = false;
    job().retry();
    assertEquals("ship", job().result(LONG));
    assertEquals(List.of("quote", "charge", "ship", "ship", "ship"), effects);
    assertEquals(List.of(1), distinctKeys("ship"));
    assertRefused("has ended", job()::retry);
  }

  @Test
  @Tag("WF-27")
  void stepChoosesItsOwnEndingAndCanBeCancelled() {
    type = type.withKeepTrying(Duration.ZERO);
    start(
        (input, flow) -> {
          try {
            return flow.step("optional", String.class, this::ship, ONCE.thenFail());
          } catch (StepFailedException _) {
            return order(input, flow);
          }
        });
    await(Phase.STUCK, "\"ship\" waits for help");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("ship", "quote", "charge", "ship", "refund"), effects);
  }

  @Test
  @Tag("WF-27")
  void retryEndsThePauseBetweenAttemptsButNoSleep() {
    start(
        (_, flow) -> {
          flow.step("ship", String.class, this::ship);
          flow.sleep("rest", Duration.ofHours(1));
          return "done";
        });
    await(Phase.WAITING, "the next attempt");
    isDown = false;
    job().retry();
    WorkflowStatus sleep = await(Phase.WAITING, "rest");
    job().retry();
    assertEquals(sleep, await(Phase.WAITING, "rest"));
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void restartGivesNewKeysOnlyToUndoneSteps() {
    start((input, flow) -> flow.receive(Note.class).text() + order(input, flow))
        .deliver("1", new Note("now "));
    await(Phase.FAILED, "down");
    job().restart();
    await(Phase.FAILED, "down");
    crashAndRestart();
    isDown = false;
    job().restart();
    assertEquals("now ship", job().result(LONG));
    assertEquals(List.of(1, 3, 2, 1), distinctKeys("quote", "charge", "refund", "ship"));
    assertRefused("it is done", job()::restart);
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void refusedStepGetsNewKeyAndRestartOutlivesTheFormerRetention() {
    start(
        (_, flow) -> {
          flow.run(
              "card",
              key -> {
                if (call("card", key) != null && isDown) {
                  throw new WorkflowFailedException("declined");
                }
              });
          return flow.receive(Note.class).text();
        });
    await(Phase.FAILED, "declined");
    isDown = false;
    job().restart();
    await(Phase.WAITING, "Note");
    time.advance(Duration.ofDays(31));
    job().deliver("1", new Note("late"));
    assertEquals("late", job().result(LONG));
    assertEquals(List.of(2), distinctKeys("card"));
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void forkKeepsNoUndoneStepAndWrongRequestsChangeNothing() {
    start(this::order);
    job("taken").start("in");
    await(job("taken"), Phase.FAILED, "down");
    await(Phase.FAILED, "down");
    assertRefused("\"charge\" was undone", () -> job().fork("2", "ship"));
    assertRefused("no step \"shop\"", () -> job().fork("2", "shop"));
    assertRefused("no step", () -> job().fork("2", "#1"));
    assertRefused("is taken", () -> job().fork("taken", "charge"));
    assertRefused("another name", () -> job().fork("1", "charge"));
    assertRefused("no such workflow", () -> job("none").fork("2", "charge"));
    assertEquals(Phase.NOT_STARTED, job("2").status().phase());
    effects.clear();
    isDown = false;
    assertEquals("ship", job().fork("2", "#3").result(LONG));
    assertEquals("ship", job().fork("2", "#3").result(LONG));
    assertEquals(List.of("charge", "ship"), effects);
    assertRefused("has taken its place", () -> job().fork("3", "charge"));
    assertRefused("has taken its place", job()::restart);
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void forkOfOpenWorkflowKeepsUnknownKeyAndTellsTheParent() {
    type = type.withKeepTrying(Duration.ZERO);
    start(
        (input, flow) ->
            input.equals("in") ? flow.child(type, "child", "part").get() : order(input, flow));
    await(job("child"), Phase.STUCK, "waits for help");
    await(Phase.WAITING, "child");
    isDown = false;
    job("child").fork("again", "ship");
    assertEquals("ship", job().result(LONG));
    await(job("child"), Phase.ABANDONED, "job:again");
    assertEquals(List.of("quote", "charge", "ship", "ship"), effects);
    assertEquals(List.of(1), distinctKeys("ship"));
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void callerThatWaitsForTheResultFollowsTheForks() {
    type = type.withKeepTrying(Duration.ZERO);
    var first = start(this::order);
    await(Phase.STUCK, "waits for help");
    var result = new FutureTask<>(() -> first.result(LONG));
    Thread caller = Thread.startVirtualThread(result);
    Await.until("the caller waits", PATIENCE, () -> caller.getState().name().endsWith("WAITING"));
    var second = first.fork("2", "ship");
    await(second, Phase.STUCK, "waits for help");
    isDown = false;
    second.fork("3", "ship");
    assertEquals("ship", assertDoesNotThrow(() -> result.get()));
    assertEquals("ship", first.result(LONG));
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void forkRunsOnlyTheParallelStepsWithoutResult() {
    start(
        (_, flow) -> {
          var quote = flow.async("quote", String.class, key -> call("quote", key));
          var ship = flow.async("ship", String.class, this::ship, StepOptions.retry(ONCE));
          return quote.get() + ship.get();
        });
    await(Phase.FAILED, "down");
    effects.clear();
    isDown = false;
    assertEquals("quoteship", job().fork("2", "ship").result(LONG));
    assertEquals(List.of("ship"), effects);
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void nothingBeforeThePointOfNoReturnRunsAgain() {
    start(
        (_, flow) -> {
          step(flow, "charge");
          flow.pivot("paid");
          return flow.step("ship", String.class, this::ship, ONCE.thenWaitForHelp());
        });
    await(Phase.STUCK, "waits for help");
    assertRefused("point of no return", job()::restart);
    assertRefused("point of no return", () -> job().fork("2", "charge"));
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void newRunSeesTheNameAndTheChangesOfItsOrigin() {
    type = type.withKeepTrying(Duration.ZERO);
    start(this::order);
    await(Phase.STUCK, "waits for help");
    code =
        (input, flow) ->
            flow.changed("new bank")
                ? step(flow, "second charge")
                : order(input, flow) + flow.name() + flow.changed("later");
    job().restart();
    await(Phase.STUCK, "waits for help");
    isDown = false;
    assertEquals("ship1true", job().fork("2", "quote").result(LONG));
    assertEquals(List.of(1), distinctKeys("charge"));
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void messagesAndCancellationFollowTheFork() {
    start(
        (input, flow) ->
            input.equals("in")
                ? flow.child(type, "child", "part").get()
                : flow.receive(Note.class).text() + flow.receive(Approved.class));
    await(job("child"), Phase.WAITING, "Note");
    var fork = job("child").fork("again", "Note");
    job("child").deliver("1", new Note("for the fork"));
    await(fork, Phase.WAITING, "Approved");
    job().cancel();
    await(fork, Phase.CANCELLED, "");
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void stepThatTheNewRunDoesNotReachIsReported() {
    type = type.withKeepTrying(Duration.ZERO);
    start(this::order);
    await(Phase.STUCK, "waits for help");
    code =
        (_, _) -> {
          throw new WorkflowFailedException("sold out");
        };
    job().restart();
    await(Phase.STUCK, "it has made the step \"charge\"");
    job().skipUndo("earlier run");
    await(Phase.FAILED, "sold out");
  }

  @Test
  @Tag("WF-27")
  @FrozenRules("restart and fork")
  void restartIsRefusedIfUntiedUndoMayHaveTakenBackUnknownStep() {
    start(
        (_, flow) -> {
          flow.undo("recall", _ -> effect("recall"));
          return flow.step("ship", String.class, ONCE, this::ship);
        });
    await(Phase.FAILED, "down");
    assertRefused("neither its key nor a new one is safe", job()::restart);
  }
}
