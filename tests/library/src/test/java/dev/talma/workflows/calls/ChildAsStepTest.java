package dev.talma.workflows.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Promise;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflow.inspect.StepInterceptor;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// A child behaves as a step of its parent.
@ParameterizedClass
@MethodSource("oneSetup")
@Tag("WF-31")
class ChildAsStepTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);
  private volatile Workflow.Body<String, String> child = (_, flow) -> charge(flow);
  private WorkflowType<String, String> payments =
      WorkflowType.resilient(
              "payment", String.class, String.class, (input, flow) -> child.run(input, flow))
          .withMessages(Note.class)
          .withRetention(Duration.ofHours(1));

  @BeforeEach
  void declareChild() {
    payments = payments.withKeepTrying(Duration.ZERO);
    otherTypes.add(payments.actors());
  }

  @AfterEach
  void openGate() {
    gate.open();
  }

  private String charge(Workflow flow) {
    return flow.step(
        "charge",
        String.class,
        _ -> effect("charge"),
        StepOptions.undo((_, _) -> effect("own undo")));
  }

  private void refund(String payment) {
    effect("refund " + payment);
  }

  private WorkflowHandle<String, String> payment() {
    return payments.on(system(), "1-payment");
  }

  private Promise<String> pay(Workflow flow) {
    return child(flow, payments, "1-payment", "card");
  }

  private static String failAtNote(Workflow flow) {
    throw new WorkflowFailedException(flow.receive(Note.class).text());
  }

  @Test
  void tiedUndoGetsTheResultThatTheFunctionHasNot() {
    start((_, flow) -> {
      var payment =
          flow.child(
              payments,
              flow.name() + "-payment",
              "card",
              StepOptions.<String>undo((_, paid) -> paid.ifPresent(this::refund)));
      return flow.receive(Note.class) + payment.get();
    });
    await(payment(), Phase.DONE, "");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("charge", "refund charge"), effects);
  }

  @Test
  void childThatEndsDuringTheCancellationGivesItsResultToTheUndo() {
    child =
        (_, flow) -> {
          flow.run("charge", _ -> gate.pass());
          return "17";
        };
    var refundIt = StepOptions.<String>undo((_, paid) -> refund(paid.orElse("nothing")));
    start((_, flow) -> {
      flow.child(payments, "1-payment", "card", refundIt).get();
      return step(flow, "ship");
    });
    gate.awaitArrival();
    job().cancel();
    payment().cancel(); // returns when the child has the cancellation, unlike the call above
    gate.open();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("refund 17"), effects);
  }

  @Test
  void pivotOfTheParentProtectsAnEarlierChild() {
    child = (_, flow) -> charge(flow) + flow.receive(Note.class).text();
    start(
            (_, flow) -> {
              pay(flow);
              flow.pivot("shipped");
              return failAtNote(flow);
            })
        .deliver("1", new Note("no mailbox"));
    await(Phase.WAITING, "payment:1-payment"); // the parent ends only after its child
    payment().deliver("1", new Note("d"));
    assertEquals("charged", payment().result(LONG));
    await(Phase.FAILED, "no mailbox");
  }

  @Test
  void childOutlivesItsRetentionUntilItsStartIsStored() {
    StepInterceptor waitsAtGate =
        new StepInterceptor() {
          @Override
          public <T> T around(Workflow flow, String step, String key, Callable<T> attempt)
              throws Exception {
            T result = attempt.call();
            gate.pass();
            return result;
          }
        };
    type = waitsAtGate.addTo(type);
    start((_, flow) -> pay(flow).get());
    await(payment(), Phase.DONE, "");
    crash();
    gate.open();
    time.advance(Duration.ofDays(2));
    assertEquals("charge", job().result(LONG));
    assertEquals(List.of("charge"), effects);
    await(payment(), Phase.NOT_STARTED, "");
  }

  @Test
  void removedTypeOfAnOpenChildIsAProblem() {
    child = (_, flow) -> failAtNote(flow);
    start((_, flow) -> pay(flow).get());
    await(payment(), Phase.WAITING, "Note");
    await(Phase.WAITING, "payment");
    assertFalse(system().problems().now().toString().contains("unknown_child_type"));
    otherTypes.clear();
    crashAndRestart();
    advanceUntil(
        "it is reported",
        () -> system().problems().now().toString().contains("unknown_child_type"));
  }

  @Test
  void startOfTheOwnNameUndoesNothing() {
    start((_, flow) -> {
      charge(flow);
      flow.start(type, flow.name(), "next month");
      return "over";
    });
    await(Phase.STUCK, "its own name");
    assertEquals(List.of("charge"), effects);
  }

  @Test
  void heldChildGivesItsNameToANewStartAfterItsRetention() {
    child =
        (_, _) -> {
          throw new WorkflowFailedException("declined");
        };
    start((_, flow) -> pay(flow).get());
    await(Phase.FAILED, "declined");
    child = (_, flow) -> charge(flow);
    time.advance(Duration.ofDays(2));
    assertEquals("charge", job("2").start("in").result(LONG));
  }
}
