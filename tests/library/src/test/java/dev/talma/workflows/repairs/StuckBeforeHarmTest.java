package dev.talma.workflows.repairs;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import dev.talma.workflows.PaymentTestBase;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/// An order stops for an operator before it would end paid twice, or paid and not shipped.
class StuckBeforeHarmTest extends PaymentTestBase {
  private final WorkflowType<String, String> parcels =
      WorkflowType.resilient(
          "parcel",
          String.class,
          String.class,
          (address, flow) -> {
            if (address.isEmpty()) {
              reject(flow);
            }
            flow.run("ship", _ -> effects.add("ship " + flow.name()));
            return address;
          });

  StuckBeforeHarmTest() {
    otherTypes.add(parcels.actors());
  }

  private StepOptions<Object> undo(String effect) {
    return StepOptions.undo((_, _) -> effects.add(effect));
  }

  private void charge(Workflow flow) {
    flow.run("charge", _ -> effects.add("charge"), undo("refund"));
  }

  private static void reject(Workflow flow) {
    flow.run(
        "ship",
        _ -> {
          throw new StepRejectedException("no such address");
        });
  }

  // --- a failure after the pivot

  @Tag("WF-43")
  @Test
  void rejectedParcelLeavesThePaidOrderOpenUntilADeployCatchesIt() {
    start(flow -> {
      charge(flow);
      flow.pivot("paid");
      reject(flow);
    });
    crash();
    assertContains("protects the step \"charge\"", detailIn(Phase.STUCK));
    code =
        flow -> {
          charge(flow);
          flow.pivot("paid");
          try {
            reject(flow);
          } catch (StepFailedException rejected) {
            flow.run("pay back", _ -> effects.add("pay back"));
            throw new WorkflowFailedException(rejected.reason());
          }
        };
    passMinutes(2);
    assertEquals("no such address", detailIn(Phase.FAILED));
    assertEquals(List.of("charge", "pay back"), effects);
  }

  @Tag("WF-43")
  @Test
  void childThatIsThePointOfNoReturnFailsAndLeavesItsParentOpen() {
    start(flow -> {
      charge(flow);
      flow.child(parcels, flow.id(), "", StepOptions.pointOfNoReturn()).get();
    });
    assertContains("no such address", detailIn(Phase.STUCK));
    assertEquals(List.of("charge"), effects);
  }

  @Tag("WF-43")
  @Test
  void failureAfterAPivotThatProtectsNoUndoEndsTheWorkflow() {
    start(flow -> {
      flow.run("look up", _ -> {});
      flow.pivot("accepted");
      charge(flow);
      reject(flow);
    });
    assertContains("no such address", detailIn(Phase.FAILED));
    assertEquals(List.of("charge", "refund"), effects);
  }

  // --- a failed step that relies on the undo of another one

  private void payWithFallback(Workflow flow, boolean isParallel, StepOptions<Object> capture) {
    try {
      flow.run("authorize", _ -> {}, undo("void"));
      call(flow, isParallel, _ -> loseAnswer("capture"), capture);
    } catch (StepFailedException _) {
      flow.run("wallet", _ -> effects.add("wallet"), undo("refund wallet"));
    }
  }

  private void payAndShip(Workflow flow, boolean isParallel, StepOptions<Object> capture) {
    payWithFallback(flow, isParallel, capture);
    flow.pivot("paid");
    flow.run("ship", _ -> effects.add("ship"));
  }

  private static StepOptions<Object> relying() {
    return Retry.upTo(1).thenFail().withUndoneBy("authorize");
  }

  @Tag("WF-38")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void operatorIsAskedOnceAboutALostCaptureBeforeThePivot(boolean isParallel) {
    start(flow -> payAndShip(flow, isParallel, relying()));
    crash();
    assertContains("the undo \"card\" waits for help", detailIn(Phase.STUCK));
    order().retry();
    assertContains("undoneBy", detailIn(Phase.STUCK));
    assertEquals(List.of("capture", "wallet"), effects);
    order().skipUndo("card");
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(List.of("capture", "wallet", "ship"), effects);
  }

  @Tag("WF-38")
  @Test
  void cancellationAtTheQuestionRunsAllUndos() {
    start(flow -> payAndShip(flow, false, relying()));
    order().cancel();
    String _ = detailIn(Phase.CANCELLED);
    assertEquals(List.of("capture", "wallet", "refund wallet", "void"), effects);
  }

  @Tag("WF-38")
  @Test
  void deployThatGivesTheCaptureItsOwnUndoAnswersTheQuestion() {
    start(flow -> payAndShip(flow, false, relying()));
    code =
        flow ->
            payAndShip(
                flow,
                false,
                Retry.upTo(1).thenFail().withUndo((_, _) -> effects.add("refund card")));
    order().retry();
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(List.of("capture", "wallet", "refund card", "ship"), effects);
  }

  @Tag("WF-38")
  @Test
  void eachRoundOfALoopHasItsOwnQuestionAtTheReturn() {
    start(flow -> List.of(1, 2).forEach(_ -> payWithFallback(flow, false, relying())));
    order().skipUndo("card");
    assertContains("undoneBy", detailIn(Phase.STUCK));
    order().skipUndo("card");
    assertEquals("", detailIn(Phase.DONE));
  }

  // --- one parent for a point of no return

  private void shipTo(Workflow flow, String parcel) {
    flow.child(parcels, parcel, "Main Street", StepOptions.pointOfNoReturn()).get();
  }

  @Tag("WF-49")
  @Test
  void secondOrderWithTheSameParcelIsStuckUntilADeployNamesItsOwn() {
    start(flow -> shipTo(flow, "ada"));
    var second = type.on(system(), "2").start("tea");
    system().settle();
    assertContains("belongs to another parent", second.status());
    assertEquals(Phase.STUCK, second.status().phase());
    code = flow -> shipTo(flow, flow.changed("own parcel") ? flow.name() : "ada");
    crash();
    assertEquals("", detailIn(Phase.DONE));
    passMinutes(2);
    assertEquals(List.of("ship ada", "ship 2"), effects);
  }

  @Tag("WF-49")
  @Test
  void ordersShareAWorkflowThatTheyStartAndAwait() {
    start(flow -> {
      flow.pivot("paid");
      flow.start(parcels, "ada", "Main Street");
      flow.await(parcels, "ada");
    });
    assertEquals("tea", type.on(system(), "2").start("tea").result(Duration.ofMinutes(1)));
    assertEquals(List.of("ship ada"), effects);
  }

  @Tag("WF-49")
  @Test
  void orderThatStartsOverTwiceKeepsItsParcel() {
    start(flow -> {
      if (!flow.name().equals("2")) {
        shipTo(flow, "ada");
      }
      if (!flow.name().equals("3")) {
        throw new WorkflowFailedException("the books are closed");
      }
    });
    var second = order().startOver("2", true);
    system().settle();
    assertEquals("tea", second.startOver("3", true).result(Duration.ofMinutes(1)));
    assertEquals(List.of("ship ada"), effects);
  }
}
