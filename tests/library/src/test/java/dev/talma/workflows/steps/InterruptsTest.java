package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import ch.qos.logback.classic.Level;
import dev.talma.ActorSystem;
import dev.talma.support.LoggedErrors;
import dev.talma.testkit.Await;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;
import org.sqlite.SQLiteDataSource;

/// Steps that Talma cuts off, and shutdowns that wait for steps.
@ParameterizedClass
@MethodSource("setups")
class InterruptsTest extends WorkflowTestBase {
  private static final ThreadLocal<String> TENANT = new ThreadLocal<>();

  private final Gate gate = Gate.closed("step", PATIENCE);

  /// Its first attempt waits, and has a fallback for the interrupt.
  private String swallowing(String key) {
    try {
      effect("begun");
      if (effects.size() == 1) {
        gate.pass();
      }
      return "real";
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return "fallback";
    }
  }

  private void assertStepRunsAgain() {
    assertEquals("real", job().result(LONG));
    assertEquals(List.of("begun", "begun"), effects);
  }

  @Test
  @Tag("WF-21")
  void fallbackAfterInterruptOfShutdownIsIgnored() {
    start((_, flow) -> flow.step("copy", String.class, this::swallowing));
    gate.awaitArrival();
    ActorSystem closed = system();
    try (var log = new LoggedErrors(Level.WARN)) {
      close();
      assertContains("The step \"copy\" of the workflow job:1 has not finished", log.messages());
    }
    assertEquals(0, closed.counters().deadLettersTotal());
    assertStepRunsAgain();
  }

  @Test
  @Tag("WF-21")
  void fallbackAfterKillOfTheRunnerIsIgnored() {
    start((_, flow) -> flow.step("copy", String.class, this::swallowing));
    gate.awaitArrival();
    system().snapshot().children().stream()
        .filter(actor -> actor.path().contains("-run-"))
        .forEach(runner -> system().find(runner.path()).orElseThrow().kill());
    assertStepRunsAgain();
  }

  @Test
  @Tag("WF-21")
  void finalFailureAfterInterruptIsIgnored() {
    start((_, flow) ->
        flow.step(
            "copy",
            String.class,
            key -> {
              if (swallowing(key).equals("fallback")) {
                throw new WorkflowFailedException("interrupted");
              }
              return "real";
            }));
    gate.awaitArrival();
    close();
    assertStepRunsAgain();
  }

  @Test
  @Tag("WF-21")
  void transactionOfInterruptedAttemptIsRolledBack() {
    var source = new SQLiteDataSource();
    source.setUrl("jdbc:sqlite:" + folder.resolve("shop.db") + "?busy_timeout=30000");
    start((_, flow) -> flow.transaction("copy", String.class, source, _ -> swallowing("")));
    gate.awaitArrival();
    time.advance(Duration.ofMinutes(5));
    pass(await(Phase.WAITING, "TimeoutException"));
    assertStepRunsAgain();
  }

  @Test
  @Tag("WF-19")
  void closeAnswersCallsAndKeepsActorsWhileStepFinishes() throws InterruptedException {
    var other = WorkflowType.resilient("other", String.class, String.class, (input, _) -> input);
    otherTypes.add(other.actors());
    type = type.withStopTimeout(Duration.ofMinutes(10));
    start((_, flow) -> {
      flow.run(
          "slow",
          Retry.upTo(1).withTimeout(Duration.ofHours(1)),
          _ -> {
            gate.pass();
            effect(other.on(flow.system(), "1").status().toString()); // starts an actor
          });
      return step(flow, flow.receive(Note.class).text());
    });
    gate.awaitArrival();
    Thread closer = Thread.ofVirtual().start(system()::close);
    awaitStoppingStep(system());
    time.advance(Duration.ofMinutes(9));
    assertEquals("RUNNING: the step \"slow\"", job().status().toString());
    job().deliver("1", new Note("delivered"));
    gate.open();
    assertTrue(closer.join(PATIENCE));
    assertEquals(List.of("NOT_STARTED"), effects);
    crashAndRestart();
    assertEquals("delivered", job().result(LONG));
    assertEquals(List.of("NOT_STARTED", "delivered"), effects);
  }

  @Test
  @Tag("WF-19")
  void shorterShutdownTimeoutWinsAndIsLoggedAtTheStart() throws InterruptedException {
    type = type.withStopTimeout(Duration.ofMinutes(10));
    try (var log = new LoggedErrors(Level.WARN)) {
      ActorSystem _ = system();
      crash();
      assertFalse(log.messages().toString().contains("stop timeout"), log.messages()::toString);
      settings = s -> s.withShutdownTimeout(Duration.ofMinutes(2));
      ActorSystem _ = system();
      Await.untilPasses(
          PATIENCE, () -> assertContains("The type job has a stop timeout of", log.messages()));
    }
    start((_, flow) -> flow.step("copy", String.class, this::swallowing));
    gate.awaitArrival();
    Thread closer = Thread.ofVirtual().start(system()::close);
    awaitStoppingStep(system());
    time.advance(Duration.ofMinutes(2));
    assertTrue(closer.join(PATIENCE));
    crashAndRestart();
    assertStepRunsAgain();
  }

  @Test
  @Tag("WF-3")
  void stepSeesThreadLocalsOfItsFunction() {
    start((input, flow) -> {
      TENANT.set(input);
      return flow.step("tenant", String.class, _ -> TENANT.get());
    });
    assertEquals("in", job().result(LONG));
  }
}
