package dev.talma.workflows.calls;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Promise;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.WorkflowTestBase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// The three meanings of a child.
@ParameterizedClass
@MethodSource("setups")
@Tag("WF-33")
class DeclaredChildrenTest extends WorkflowTestBase {
  private volatile Workflow.Body<String, String> child =
      (_, flow) -> {
        flow.pivot("captured");
        step(flow, "card");
        String note = flow.receive(Note.class).text();
        if (note.equals("fail")) {
          throw new WorkflowFailedException("no receipt");
        }
        return note;
      };

  private final WorkflowType<String, String> payments =
      WorkflowType.resilient(
              "payment", String.class, String.class, (input, flow) -> child.run(input, flow))
          .withMessages(Note.class)
          .withKeepTrying(Duration.ZERO);

  @BeforeEach
  void declareTypes() {
    otherTypes.add(payments.actors());
  }

  private WorkflowHandle<String, String> payment() {
    return payments.on(system(), "1-payment");
  }

  private void refund(String payment) {
    effect("refund " + payment);
  }

  private Promise<String> pay(Workflow flow) {
    var payment =
        flow.child(
            payments,
            flow.name() + "-payment",
            "card",
            StepOptions.<String>undo((_, paid) -> paid.ifPresent(this::refund)));
    return payment;
  }

  private void reserve(Workflow flow) {
    flow.run("reserve", _ -> effect("reserve"), StepOptions.undo((_, _) -> effect("release")));
  }

  private void startWith(StepOptions<String> declaration) {
    start((_, flow) -> {
      reserve(flow);
      flow.child(payments, "1-payment", "card", declaration);
      throw new WorkflowFailedException(flow.receive(Note.class).text());
    });
  }

  @Test
  void undeclaredChildIsNotStarted() {
    startWith(StepOptions.neverUndone());
    await(Phase.STUCK, "StepOptions.independent()");
    assertEquals(Phase.NOT_STARTED, payment().status().phase());
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("reserve", "release"), effects);
  }

  @Test
  void childWithTwoDeclarationsIsNotStarted() {
    startWith(StepOptions.independent().withUndo((_, _) -> {}));
    await(Phase.STUCK, "Declare only one");
    assertEquals(Phase.NOT_STARTED, payment().status().phase());
  }

  @Test
  void independentChildContinuesAndHoldsNothingBack() {
    startWith(StepOptions.independent());
    await(payment(), Phase.WAITING, "Note");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("reserve", "card", "release"), effects);
    payment().deliver("1", new Note("17"));
    assertEquals("17", payment().result(LONG));
  }

  @Test
  void pointOfNoReturnActsAsAPivotBeforeTheChild() {
    child = (_, flow) -> flow.receive(Note.class).text();
    startWith(StepOptions.pointOfNoReturn());
    await(payment(), Phase.WAITING, "Note");
    assertThrows(IllegalStateException.class, job()::cancel);
    job().deliver("1", new Note("no mailbox"));
    await(Phase.FAILED, "no mailbox");
    payment().deliver("1", new Note("17"));
    assertEquals("17", payment().result(LONG));
    assertEquals(List.of("reserve"), effects);
  }

  @Test
  void cancellationWaitsForAChildPastItsPivotAndCompensatesIt() {
    start((_, flow) -> {
      reserve(flow);
      return pay(flow).get();
    });
    await(payment(), Phase.WAITING, "Note");
    job().cancel();
    crashAndRestart();
    payment().deliver("1", new Note("17"));
    await(Phase.CANCELLED, "");
    assertEquals(List.of("reserve", "card", "refund 17", "release"), effects);
  }

  @Test
  void childThatFailsPastItsPivotStopsTheFallbackUntilTheOperatorHelps() {
    start((_, flow) -> {
      try {
        return pay(flow).get();
      } catch (StepFailedException _) {
        return step(flow, "wallet");
      }
    });
    await(payment(), Phase.WAITING, "Note");
    payment().deliver("1", new Note("fail"));
    await(Phase.STUCK, "nobody has undone its work");
    crashAndRestart();
    assertEquals(List.of("card"), effects);
    job().skipUndo("payment:1-payment");
    assertEquals("wallet", job().result(LONG));
  }

  @Test
  void abandonedChildStopsAllUndosUntilTheOperatorHelps() {
    start((_, flow) -> {
      pay(flow);
      reserve(flow);
      return flow.receive(Note.class).text();
    });
    await(payment(), Phase.WAITING, "Note");
    await(Phase.WAITING, "Note");
    payment().abandon();
    job().cancel();
    await(Phase.STUCK, "nobody has undone its work");
    assertFalse(effects.contains("release"));
    job().skipUndo("payment:1-payment");
    await(Phase.CANCELLED, "was skipped");
    assertTrue(effects.contains("release"));
  }

  @Test
  void childThatLosesAgainstATimerIsCompensatedBeforeTheReturn() {
    start((_, flow) -> {
      var card = pay(flow);
      if (!flow.any(card, flow.timer("too slow", Duration.ofSeconds(30))).equals(card)) {
        card.cancel();
        return step(flow, "wallet");
      }
      return card.get();
    });
    await(payment(), Phase.WAITING, "Note");
    pass(await(Phase.WAITING, "too slow"));
    awaitEffects("card", "wallet");
    payment().deliver("1", new Note("17"));
    assertEquals("wallet", job().result(LONG));
    assertEquals(List.of("card", "wallet", "refund 17"), effects);
  }

  @Test
  void childThatNobodyAwaitsStandsAndEndsBeforeItsParent() {
    start((_, flow) -> {
      pay(flow);
      return "ordered";
    });
    await(payment(), Phase.WAITING, "Note");
    await(Phase.WAITING, "payment:1-payment");
    payment().deliver("1", new Note("17"));
    assertEquals("ordered", job().result(LONG));
    assertEquals(List.of("card"), effects);
  }

  private void awaitMisuse(String what) {
    await(Phase.STUCK, what);
    assertContains("put the number of the try into the name", job().status().detail());
  }

  @Test
  void secondStartOfAnOpenChildIsAMisuseAndItsUndoRunsOnce() {
    child = (_, flow) -> flow.receive(Note.class).text();
    StepOptions<String> refund = StepOptions.undo((_, _) -> effect("refund"));
    start((_, flow) -> {
      flow.child(payments, "1-payment", "card", refund);
      return flow.child(payments, "1-payment", "card", refund).get();
    });
    awaitMisuse("is started a second time");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("refund"), effects);
  }

  @Test
  void secondStartOfAFinishedChildIsAMisuse() {
    child = (_, _) -> effect("card");
    StepOptions<String> refund = StepOptions.undo((_, _) -> effect("refund"));
    start((_, flow) -> {
      String _ = flow.child(payments, "1-payment", "card", refund).get();
      return flow.child(payments, "1-payment", "card", refund).get();
    });
    awaitMisuse("is started a second time");
    assertEquals(List.of("card"), effects);
  }

  @Test
  void secondStartOfACancelledChildIsAMisuse() {
    start((_, flow) -> {
      pay(flow).cancel();
      return pay(flow).get();
    });
    awaitMisuse("is started a second time");
  }

  @Test
  void awaitOfACancelledChildIsAMisuse() {
    start((_, flow) -> {
      pay(flow).cancel();
      return flow.await(payments, "1-payment");
    });
    awaitMisuse("is awaited after its promise was cancelled");
  }

  @Test
  void awaitResolvesThePromiseSoALaterCancellationRefundsNothing() {
    child = (_, flow) -> step(flow, "card");
    start((_, flow) -> {
      var card = pay(flow);
      String paid = flow.await(payments, "1-payment");
      card.cancel();
      return paid;
    });
    assertEquals("card", job().result(LONG));
    assertEquals(List.of("card"), effects);
  }

  @Test
  void failedParentWaitsForAChildThatWasOpenAtItsPivot() {
    start((_, flow) -> {
      pay(flow);
      flow.pivot("ordered");
      throw new WorkflowFailedException("no courier");
    });
    await(payment(), Phase.WAITING, "Note");
    crashAndRestart();
    payment().deliver("1", new Note("fail"));
    await(Phase.STUCK, "nobody has undone its work");
    job().skipUndo("payment:1-payment");
    await(Phase.FAILED, "no courier");
    assertEquals(List.of("card"), effects);
  }

  @Test
  void childThatWasOpenAtThePivotAndSucceedsStandsAfterAFailure() {
    start((_, flow) -> {
      pay(flow);
      flow.pivot("ordered");
      throw new WorkflowFailedException("no courier");
    });
    await(payment(), Phase.WAITING, "Note");
    payment().deliver("1", new Note("17"));
    await(Phase.FAILED, "no courier");
    assertEquals("17", payment().result(LONG));
    assertEquals(List.of("card"), effects);
  }

  @Test
  void newStartCannotTakeTheRefundedChildOfItsOrigin() {
    child = (_, flow) -> step(flow, "card");
    start((_, flow) ->
        flow.child(payments, "fixed name", "card", StepOptions.undo((_, _) -> effect("refund")))
                .get()
            + flow.receive(Note.class));
    await(Phase.WAITING, "Note");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    await(job().startOver("2", true), Phase.STUCK, "belongs to another parent");
  }

  @Test
  void newStartListsTheStepsOfAFailedChildWhichCannotStartOverAlone() {
    child =
        (_, flow) -> {
          throw new WorkflowFailedException(step(flow, "card"));
        };
    start((_, flow) -> pay(flow).get());
    await(Phase.FAILED, "card");
    assertContains(
        "is a child of job:1",
        assertThrows(IllegalStateException.class, () -> payment().startOver("2", true)));
    assertContains(
        "the step \"card\" of the workflow payment:1-payment",
        assertThrows(IllegalStateException.class, () -> job().startOver("2", false)));
  }
}
