package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.durable.ActorId;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflow.inspect.LiveStep;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// What tools learn of a workflow.
@ParameterizedClass
@MethodSource("oneSetup")
class InspectionTest extends WorkflowTestBase {
  private static final ActorId JOB = new ActorId("job", "1");

  private Inspection read() {
    return Inspection.read(system().settings().store().flatMap(Store::admin).orElseThrow(), JOB)
        .orElseThrow();
  }

  private List<String> offers() {
    return read().offers().remedies().stream()
        .map(it -> (it.action() + " " + it.step()).strip())
        .toList();
  }

  private static void fail(String key) throws IOException {
    throw new IOException("down");
  }

  @Test
  void offersFollowTheRulesOfTheRequests() {
    start((input, flow) -> {
      flow.run(
          "charge",
          _ -> {},
          StepOptions.undo((_, _) -> {
            throw new WorkflowFailedException("no refund");
          }));
      flow.sleep("rest", Duration.ofDays(1));
      flow.pivot("packed");
      flow.sleep("transport", Duration.ofDays(1));
      return input;
    });
    await(Phase.WAITING, "rest");
    assertEquals(List.of("fork #4", "cancel", "abandon"), offers());
    job().cancel();
    await(Phase.STUCK, "no refund");
    assertEquals(List.of("retry", "skip-undo charge", "abandon"), offers());
    job().skipUndo("charge");
    await(Phase.CANCELLED, "");
    assertEquals(List.of(), offers());
    assertTrue(system().erase(type.actors(), "1"));
    job().start("in");
    pass(await(Phase.WAITING, "rest"));
    await(Phase.WAITING, "transport");
    int transport = 6;
    assertEquals(List.of("fork #" + transport, "abandon"), offers());
    assertEquals(List.of(transport), read().offers().forkPoints());
    job().withOverride().fork("2", "#" + transport);
    assertEquals(List.of(), offers());
  }

  @Test
  void nodeAndStoreNameTheRunningAttempt() {
    start((input, flow) -> {
      flow.run(
          "ship",
          Retry.forever(),
          key -> {
            effect("attempt");
            if (effects.size() <= 3) {
              fail(key);
            }
            new CountDownLatch(1).await();
          });
      return input;
    });
    for (int failed = 1; failed <= 3; failed++) {
      WorkflowStatus pause = await(Phase.WAITING, "down");
      assertEquals(failed / 3, LiveStep.failing(system()).size());
      pass(pause);
    }
    Await.until("the fourth attempt runs", PATIENCE, () -> effects.size() == 4);
    for (List<LiveStep> steps : List.of(LiveStep.running(system()), read().running())) {
      assertEquals(
          List.of("ship 4 " + time.now()),
          steps.stream().map(it -> it.name() + " " + it.attempt() + " " + it.since()).toList());
    }
    job().abandon();
    assertEquals(List.of(), LiveStep.failing(system()));
  }
}
