package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorSystem;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Workflows that wait for `withMaxRunning`.
@ParameterizedClass
@MethodSource("setups")
@Tag("WF-13")
@Tag("long")
class QueueTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);

  @BeforeEach
  void limit() {
    type = type.withMaxRunning(1);
    code =
        (input, flow) -> {
          if (input.equals("sleeper")) {
            flow.undo("room", _ -> effect("undo"));
            flow.sleep("nap", Duration.ofDays(7));
          }
          flow.run("work", _ -> gate.pass());
          return step(flow, flow.name());
        };
  }

  /// Lets the first workflow run, and the others queue.
  private void startAll(List<String> names) {
    job(names.getFirst()).start("in");
    gate.awaitArrival();
    names.stream().skip(1).forEach(name -> job(name).start("in"));
  }

  private static List<String> names(int count) {
    return IntStream.range(0, count).mapToObj(i -> "w" + (count - i)).toList();
  }

  @Test
  void queuedWorkflowsHoldNoActorAndBeginInTheirOrder() {
    long live = system().counters().live();
    List<String> names = names(30);
    startAll(names);
    assertEquals("RUNNING: queued by withMaxRunning", job("w1").status().toString());
    assertEquals(30, type.list(system(), Phase.RUNNING, "", 99).size());
    advanceUntil("only one workflow has actors", () -> system().counters().live() <= live + 2);
    gate.open();
    awaitEffects(names.toArray(String[]::new));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void queuedWorkflowsGoOnAfterRestartWithoutAnyCaller(boolean keepsLimit) {
    startAll(names(30));
    crash();
    if (!keepsLimit) {
      type = WorkflowType.resilient("job", String.class, String.class, code);
    }
    gate.open();
    ActorSystem _ = system();
    Await.untilPasses(PATIENCE, () -> assertEquals(Set.copyOf(names(30)), Set.copyOf(effects)));
    assertEquals(30, effects.size());
  }

  @Test
  @Tag("WF-9")
  void queuedWorkflowIsCancelledAtOnceOrUndoesFirst() {
    await(job("sleeper").start("sleeper"), Phase.WAITING, "nap");
    startAll(List.of("a", "b", "c"));
    assertEquals(Cancellation.CANCELLED, job("b").cancel(LONG));
    assertEquals(Cancellation.PENDING, job("sleeper").cancel(Duration.ZERO));
    gate.open();
    awaitEffects("a", "undo", "c");
  }

  @Test
  @Tag("WF-15")
  void restartsDoNotDelayQueuedWorkflow() {
    startAll(List.of("a"));
    job("b").start("in");
    for (int restart = 0; restart < 5; restart++) {
      system().actor(type.actors(), "b").kill();
      assertEquals("RUNNING: queued by withMaxRunning", job("b").status().toString());
    }
    system().actor(type.actors(), "b").kill();
    gate.open();
    awaitEffects("a", "b");
  }
}
