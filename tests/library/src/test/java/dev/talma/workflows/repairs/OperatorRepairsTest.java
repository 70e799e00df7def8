package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.workflow.Cancellation;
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
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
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
  void retryThatMeetsReplayMakesItsAttempt() {
    var mayReplay = new AtomicReference<>(CompletableFuture.completedFuture(true));
    start((_, flow) -> {
      assertTrue(mayReplay.get().join());
      return flow.step("ship", String.class, ONCE, this::ship);
    });
    await(Phase.STUCK, "waits for help");
    mayReplay.set(new CompletableFuture<>());
    crashAndRestart();
    isDown = false;

    job().retry();
    mayReplay.get().complete(true);

    assertEquals("ship", job().result(LONG));
    assertEquals(List.of("ship", "ship"), effects);
  }

  @Test
  @Tag("WF-27")
  void stepChoosesItsOwnEndingAndCanBeCancelled() {
    start((input, flow) -> {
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
    start((_, flow) -> {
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
  void abandonNamesWhatItLeavesStanding() {
    start((_, flow) -> {
      flow.run("charge", _ -> {}, StepOptions.undo((_, _) -> soldOut()));
      flow.run("reserve", _ -> {}, StepOptions.undo((_, _) -> {}));
      return soldOut();
    });
    await(Phase.STUCK, "the undo \"charge\"");
    job().abandon();
    assertTrue(
        job().status().detail().endsWith("; not undone: the step \"charge\""),
        job().status()::toString);
  }

  private static String soldOut() {
    throw new WorkflowFailedException("sold out");
  }
}
