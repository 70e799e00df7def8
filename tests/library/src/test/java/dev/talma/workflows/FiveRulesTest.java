package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.testkit.Gate;
import dev.talma.workflow.Cancellation;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/// The rules of workflows for steps and cancellations.
@ParameterizedClass
@MethodSource("setups")
@Tag("WF-33")
class FiveRulesTest extends WorkflowTestBase {
  private final Gate gate = Gate.closed("step", PATIENCE);
  private volatile boolean isDown = true;

  @AfterEach
  void openGate() {
    gate.open();
  }

  private String call(String name) throws IOException {
    if (isDown) {
      throw new IOException("down");
    }
    return effect(name);
  }

  private String loseAnswer() throws IOException {
    effect("card");
    throw new IOException("no answer");
  }

  private StepOptions<String> refund() {
    return Retry.upTo(1)
        .thenFail()
        .withUndo((_, paid) -> effect("refund " + paid.orElse("unknown")));
  }

  private void payWithFallback(Workflow flow, StepOptions<String> options) {
    try {
      flow.step("card", String.class, _ -> loseAnswer(), options);
    } catch (StepFailedException _) {
      flow.run(
          "wallet", _ -> effect("wallet"), StepOptions.undo((_, _) -> effect("refund wallet")));
    }
  }

  @Test
  void stepAndParallelStepWaitForHelp() {
    start((_, flow) ->
        flow.step("first", String.class, Retry.upTo(1), _ -> call("first"))
            + flow.async(
                    "second",
                    String.class,
                    _ -> {
                      isDown = !isDown;
                      return call("second");
                    },
                    StepOptions.retry(Retry.upTo(1)))
                .get());
    await(Phase.STUCK, "\"first\" waits for help");
    isDown = false;
    job().retry();
    await(Phase.STUCK, "\"second\" waits for help");
    job().retry();
    assertEquals("firstsecond", job().result(LONG));
  }

  @Test
  void failedStepIsCompensatedOnceBeforeThePivot() {
    start((_, flow) -> {
      payWithFallback(flow, refund());
      flow.pivot("paid");
      return step(flow, "ship") + flow.receive(Note.class).text();
    });
    await(Phase.WAITING, "Note");
    crashAndRestart();
    job().deliver("1", new Note("ped"));
    assertEquals("shipped", job().result(LONG));
    assertEquals(List.of("card", "wallet", "refund unknown", "ship"), effects);
    assertEquals("", job().status().detail());
  }

  @Test
  void cancellationDuringACompensationIsNotLostAtThePivot() {
    start((_, flow) -> {
      payWithFallback(
          flow,
          Retry.upTo(1)
              .thenFail()
              .withUndo((_, _) -> {
                gate.pass();
                effect("refund");
              }));
      flow.pivot("paid");
      return step(flow, "ship");
    });
    gate.awaitArrival();
    job().cancel();
    gate.open();
    await(Phase.CANCELLED, "");
    assertEquals(List.of("card", "wallet", "refund", "refund wallet"), effects);
  }

  @Test
  void cancelledPromiseIsCompensatedAndHasNoResultWhileTheOthersStand() {
    start((_, flow) -> {
      Promise<String> loser = flow.async("card", String.class, _ -> effect("card"), refund());
      flow.receive(Approved.class);
      Promise<String> winner = flow.async("wallet", String.class, _ -> effect("wallet"), refund());
      winner.get();
      winner.cancel();
      loser.cancel();
      flow.async("never awaited", String.class, _ -> effect("gift"), refund());
      try {
        return loser.get();
      } catch (StepFailedException _) {
        return winner.get();
      }
    });
    await(Phase.WAITING, "Approved");
    awaitEffects("card");
    advanceUntil(
        "the card is stored",
        () ->
            system()
                .settings()
                .store()
                .orElseThrow()
                .entries(new ActorId("job", "1"), 0, 9)
                .toString()
                .contains("ENDED"));
    job().deliver("1", new Approved("Ada"));
    assertEquals("wallet", job().result(LONG));
    assertEquals(List.of("card", "wallet", "gift", "refund card"), effects);
  }

  @Test
  void callThatIsOpenAtAPivotIsCompensatedOnlyIfItFails() {
    start((_, flow) -> {
      flow.async("good", String.class, _ -> "good", refund());
      Promise<String> card =
          flow.async(
              "card",
              String.class,
              _ -> {
                gate.pass();
                return loseAnswer();
              },
              refund());
      flow.pivot("accepted");
      try {
        return card.get();
      } catch (StepFailedException failure) {
        throw new WorkflowFailedException(failure.reason());
      }
    });
    gate.awaitArrival();
    gate.open();
    await(Phase.FAILED, "no answer");
    assertEquals(List.of("card", "refund unknown"), effects);
  }

  @Test
  void caughtCancellationComesAgainAtEachStepAndPivotAndEndsTheWorkflow() {
    start((_, flow) -> {
      flow.run("charge", _ -> effect("charge"), StepOptions.undo((_, _) -> effect("refund")));
      for (Runnable tool :
          List.<Runnable>of(
              () -> flow.receive(Note.class), () -> step(flow, "mail"), () -> flow.pivot("sent"))) {
        try {
          tool.run();
        } catch (RuntimeException _) {
          // a library tells its model of the exception
        }
      }
      return "all is well";
    });
    await(Phase.WAITING, "Note");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
    assertEquals(List.of("charge", "refund"), effects);
  }

  @Test
  void loopThatCatchesEveryExceptionIsCancelled() {
    start((_, flow) -> {
      while (true) {
        try {
          return flow.receive(Note.class).text();
        } catch (RuntimeException _) {
          // tries again
        }
      }
    });
    await(Phase.WAITING, "Note");
    assertEquals(Cancellation.CANCELLED, job().cancel(LONG));
  }

  @Test
  void declarationOfAChildIsAMisuseAtAStep() {
    start((_, flow) ->
        flow.step("ship", String.class, _ -> effect("ship"), StepOptions.pointOfNoReturn()));
    await(Phase.STUCK, "only for flow.child");
    assertEquals(List.of(), effects);
  }

  @Test
  void stepThatIsOpenAtThePivotIsCompensatedIfAFailureCutsItOff() {
    start((_, flow) -> {
      flow.async(
          "card",
          String.class,
          _ -> loseAnswer(),
          StepOptions.<String>retry(Retry.upTo(1)).withUndo((_, _) -> effect("refund")));
      flow.pivot("ordered");
      throw new WorkflowFailedException(flow.receive(Note.class).text());
    });
    await(Phase.STUCK, "keeps failing");
    job().deliver("1", new Note("no courier"));
    await(Phase.FAILED, "no courier");
    assertEquals(List.of("card", "refund"), effects);
  }

  @Test
  void promiseThatIsCancelledAfterAPivotIsCompensatedUnlessItWasAwaited() {
    start((_, flow) -> {
      Promise<String> card = flow.async("card", String.class, _ -> effect("card"), refund());
      card.get();
      Promise<String> gift = flow.async("gift", String.class, _ -> effect("gift"), refund());
      flow.receive(Approved.class);
      flow.pivot("ordered");
      card.cancel();
      gift.cancel();
      return "ordered";
    });
    awaitEffects("card", "gift");
    job().deliver("1", new Approved("Ada"));
    assertEquals("ordered", job().result(LONG));
    assertEquals(List.of("card", "gift", "refund gift"), effects);
  }
}
