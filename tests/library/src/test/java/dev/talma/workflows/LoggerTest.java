package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.durable.Index;
import dev.talma.support.LoggedErrors;
import dev.talma.support.NeedsBareSystem;
import dev.talma.testkit.TestWorkflows;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.slf4j.LoggerFactory;

@ParameterizedClass
@MethodSource("eachStore")
class LoggerTest extends WorkflowTestBase {
  @AutoClose private final LoggedErrors own = new LoggedErrors("workflow.job", Level.INFO);
  @AutoClose private final LoggedErrors talma = new LoggedErrors(Level.INFO);

  @Test
  @Tag("WF-41")
  @NeedsBareSystem("expects an empty MDC")
  void eachLineOfALoopAppearsOnceThroughReplaysAndACrash() {
    start((input, flow) -> {
      effect("execution");
      try {
        for (int i = 0; i < 3; i++) {
          flow.logger().info("round {}", i);
          flow.sleep("sleep " + i, Duration.ofHours(1));
        }
        return input;
      } finally {
        flow.logger().atInfo().log("end");
      }
    });
    pass(await(Phase.WAITING, "sleep 0"));
    await(Phase.WAITING, "sleep 1");
    crashAndRestart();
    pass(await(Phase.WAITING, "sleep 1"));
    pass(await(Phase.WAITING, "sleep 2"));
    job().result(LONG);
    assertTrue(effects.size() > 1);
    assertEquals(List.of("round 0", "round 1", "round 2", "end"), own.messages());
    assertEquals(Map.of(), own.events().getFirst().getMDCPropertyMap());
  }

  @Test
  @Tag("WF-41")
  void stepsAndUndosLogInEachAttempt() {
    type = TestWorkflows.crashing(type);
    start((_, flow) -> {
      step(flow, "first");
      flow.logger().info("between");
      flow.run(
          "pay",
          _ -> flow.logger().info("pay"),
          StepOptions.undo((_, _) -> flow.logger().info("refund")));
      flow.logger().warn("no {}", "stock", new IOException("sold out"));
      throw new WorkflowFailedException("no stock");
    });
    advanceUntil("the workflow has ended", () -> job().status().phase().isEnded());
    assertEquals(List.of("between", "pay", "pay", "no stock", "refund", "refund"), own.messages());
    assertEquals("sold out", own.events().get(3).getThrowableProxy().getMessage());
  }

  @Test
  @Tag("WF-41")
  void waitsForAPermitAndForPromisesRepeatNoLine() {
    Limit bank = Limit.of("bank").withRate(1, Duration.ofSeconds(2));
    otherTypes.add(bank.actors());
    start((input, flow) -> {
      for (String name : List.of("a", "b")) {
        flow.logger().info(name);
        flow.run(name, _ -> {}, StepOptions.limit(bank));
      }
      var timer = flow.timer("timer", Duration.ofHours(1));
      flow.logger().info("c");
      timer.get();
      flow.logger().info("d");
      return input;
    });
    advanceUntil("both steps have run", () -> own.messages().contains("c"));
    pass(await(Phase.WAITING, "timer"));
    job().result(LONG);
    assertEquals(List.of("a", "b", "c", "d"), own.messages());
  }

  @Test
  @Tag("WF-41")
  @NeedsBareSystem("expects an MDC without the ids of a trace")
  void linesOfTheWorkflowAndAboutItHaveItsNameAndKeys() {
    settings = it -> it.withLogContext(true);
    type = type.withIndex(Index.of("tenant", String.class, Set::of));
    code =
        (_, flow) -> {
          flow.logger().info("at the start");
          flow.receive(Note.class);
          flow.logger().info("in the function");
          flow.async(
                  "pay",
                  String.class,
                  key -> {
                    LoggerFactory.getLogger("workflow.job").info("in a step");
                    if (flow.attempt().number() == 1) {
                      throw new IOException("on purpose");
                    }
                    return key;
                  })
              .get();
          throw new IllegalStateException("on purpose");
        };
    await(job("bolt/1").start("bolt"), Phase.WAITING, "Note");
    crashAndRestart();
    job("bolt/1").deliver("id", new Note("go"));
    advanceUntil("the bug is logged", () -> !talma.all("job:bolt/1 is stuck: ").isEmpty());
    await(job("bolt/1"), Phase.STUCK, "");
    job("bolt/1").abandon();

    assertContext(own, "at the start");
    assertContext(own, "in the function");
    assertContext(own, "in a step");
    assertContext(talma, "job:bolt/1 failed; retrying");
    assertContext(talma, "job:bolt/1 is stuck: ");
    assertEquals(List.of(), talma.all("-run-"));
  }

  private static void assertContext(LoggedErrors log, String part) {
    Map<String, String> context =
        new HashMap<>(
            log.events().stream()
                .filter(it -> it.getFormattedMessage().contains(part))
                .findFirst()
                .orElseThrow()
                .getMDCPropertyMap());
    assertContains("bolt%2F1", context.remove("actor"));
    assertEquals(
        Map.of("workflowType", "job", "workflowName", "bolt/1", "workflowKey.tenant", "bolt"),
        context,
        part);
  }
}
