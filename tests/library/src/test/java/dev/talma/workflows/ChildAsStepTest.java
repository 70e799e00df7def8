package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.durable.ActorId;
import dev.talma.durable.Intervention;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Promise;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepInterceptor;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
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

  /// A child whose retention is over asks its parent, and a restart asks the child. If both ask at once,
  /// a cluster may notice that deadlock only after 200 ms.
  private void restartWhileTimePasses() {
    var restart = CompletableFuture.runAsync(job()::restart, Thread::startVirtualThread);
    advanceUntil("the restart has returned", restart::isDone);
    restart.join();
  }

  private static String failAtNote(Workflow flow) {
    throw new WorkflowFailedException(flow.receive(Note.class).text());
  }

  @Test
  void tiedUndoGetsTheResultThatTheFunctionHasNot() {
    start(
        (_, flow) -> {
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
    assertContains(
        "keeps its result", assertThrows(IllegalStateException.class, job().withOverride()::restart));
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
    if (rules == Rules.STRICT) { // such a parent ends only after its child
      await(Phase.WAITING, "payment:1-payment");
    } else {
      await(Phase.FAILED, "no mailbox");
    }
    payment().deliver("1", new Note("d"));
    assertEquals("charged", payment().result(LONG));
    await(Phase.FAILED, "no mailbox");
  }

  @Test
  @FrozenRules("restart and fork")
  void newRunCannotGoBackBehindThePivotOfAnOpenOrEndedChild() {
    child =
        (_, flow) -> {
          flow.pivot("shipped");
          return flow.receive(Note.class).text();
        };
    start((_, flow) -> charge(flow) + pay(flow).get() + flow.receive(Note.class).text());
    await(payment(), Phase.WAITING, "Note");
    await(Phase.WAITING, "payment");
    assertContains("point of no return", assertThrows(IllegalStateException.class, job()::restart));
    payment().deliver("1", new Note("d"));
    await(Phase.WAITING, "Note");
    assertContains("point of no return", assertThrows(IllegalStateException.class, job()::restart));
    assertThrows(IllegalStateException.class, () -> job().fork("2", "charge"));

    job().fork("2", "Note").deliver("1", new Note("!"));
    assertEquals("charged!", job("2").result(LONG));
  }

  @Test
  @FrozenRules("restart and fork")
  void newRunCannotForgetAConfirmedCancellation() {
    start((_, flow) -> charge(flow) + flow.receive(Note.class).text());
    await(Phase.WAITING, "Note");
    Workflow.Body<String, String> first = code;
    code = (_, flow) -> step(flow, "ship");
    crashAndRestart();
    job().cancel();
    await(Phase.STUCK, "the journal has");
    assertContains("would forget", assertThrows(IllegalStateException.class, job()::restart));
    assertContains(
        "would forget", assertThrows(IllegalStateException.class, () -> job().fork("2", "charge")));

    code = first;
    job().retry();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("charge", "own undo"), effects);
  }

  @Test
  void childOutlivesItsRetentionUntilItsStartIsStored() {
    type =
        type.withInterceptor(
            new StepInterceptor() {
              @Override
              public <T> T around(Workflow flow, String step, String key, Callable<T> attempt)
                  throws Exception {
                T result = attempt.call();
                gate.pass();
                return result;
              }
            });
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
  @FrozenRules("restart and fork")
  void restartGetsTheEndOfADeletedChild() {
    start((_, flow) -> pay(flow).get() + flow.receive(Note.class).text());
    await(Phase.WAITING, "Note");
    time.advance(Duration.ofDays(2));
    await(payment(), Phase.NOT_STARTED, "");
    for (int i = 0; i < 2; i++) {
      advanceUntil(
          "it restarts",
          () -> Intervention.restart(new ActorId("job", "1"), "test").carryOut(system()));
      await(Phase.WAITING, "Note");
    }
    job().deliver("1", new Note("d"));
    assertEquals("charged", job().result(LONG));
    assertEquals(List.of("charge"), effects);
  }

  @Test
  @FrozenRules("restart and fork")
  void restartOfAChildAsksAboutAParentThatHasGoneOn() {
    child =
        (_, _) -> {
          throw new WorkflowFailedException("declined");
        };
    start(
        (_, flow) -> {
          try {
            return pay(flow).get();
          } catch (StepFailedException _) {
            flow.pivot("shipped on invoice");
            throw new WorkflowFailedException("no mailbox");
          }
        });
    await(Phase.FAILED, "no mailbox");
    child = (_, flow) -> charge(flow);
    assertContains("job:1", assertThrows(IllegalStateException.class, payment()::restart));
    payment().restart(Set.of(), Set.of("job:1"));
    assertEquals("charge", payment().result(LONG));
  }

  @Test
  @FrozenRules("restart and fork")
  void failedChildAndItsNewEndStayForTheRestartOfItsParent() {
    child =
        (_, _) -> {
          throw new WorkflowFailedException("declined");
        };
    start((_, flow) -> pay(flow).get());
    await(Phase.FAILED, "declined");
    child = (_, flow) -> charge(flow);
    time.advance(Duration.ofDays(2));
    payment().restart();
    await(payment(), Phase.DONE, "");
    time.advance(Duration.ofDays(2));
    restartWhileTimePasses();
    assertEquals("charge", job().result(LONG));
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
    start(
        (_, flow) -> {
          charge(flow);
          flow.start(type, flow.name(), "next month");
          return "over";
        });
    await(Phase.STUCK, "its own name");
    assertEquals(List.of("charge"), effects);
  }

  @Test
  @FrozenRules("restart and fork")
  void restartOfAFailedParentRemembersThePaymentOfItsChild() {
    start(
        (_, flow) -> {
          throw new WorkflowFailedException(pay(flow).get());
        });
    await(Phase.FAILED, "charge");
    code = (_, flow) -> step(flow, "invoice");
    job().restart();
    await(Phase.STUCK, "payment:1-payment");
  }

  @Test
  @FrozenRules("restart and fork")
  void newRunOfTheParentCannotIgnoreARestartedChild() {
    child =
        (_, _) -> {
          throw new WorkflowFailedException("declined");
        };
    start(
        (_, flow) -> {
          try {
            return pay(flow).get();
          } catch (StepFailedException declined) {
            return flow.step(
                "invoice",
                String.class,
                _ -> {
                  throw declined;
                });
          }
        });
    await(Phase.FAILED, "declined");
    child = (_, flow) -> charge(flow);
    payment().restart();
    assertContains(
        "run again since",
        assertThrows(IllegalStateException.class, () -> job().fork("2", "invoice")));
    code = (_, flow) -> step(flow, "invoice");
    job().restart();
    await(Phase.STUCK, "payment:1-payment");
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

  @Test
  @FrozenRules("restart and fork")
  void childWithoutAnEffectRunsAnewAfterItsRetention() {
    child =
        (_, _) -> {
          throw new WorkflowFailedException("declined");
        };
    start((_, flow) -> pay(flow).get());
    await(Phase.FAILED, "declined");
    child = (_, flow) -> charge(flow);
    time.advance(Duration.ofDays(2));
    restartWhileTimePasses();
    assertEquals("charge", job().result(LONG));
  }

  @Test
  @FrozenRules("restart and fork")
  void restartIsRefusedAboveAFailureThatHidesARestartedGrandchild() {
    child =
        (_, _) -> {
          throw new WorkflowFailedException("declined");
        };
    start(
        (input, flow) ->
            (input.equals("in") ? flow.child(type, "middle", "pay") : pay(flow)).get());
    await(Phase.FAILED, "declined");
    child = (_, flow) -> charge(flow);
    payment().restart();
    assertContains("run again since", assertThrows(IllegalStateException.class, job()::restart));
    job("middle").restart();
    job().restart();
    assertEquals("charge", job().result(LONG));
  }
}
