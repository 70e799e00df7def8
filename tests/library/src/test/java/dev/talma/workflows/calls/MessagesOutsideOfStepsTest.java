package dev.talma.workflows.calls;

import static dev.talma.workflows.WorkflowTestBase.assertContains;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.ActorRef;
import dev.talma.ActorType;
import dev.talma.Request;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowCancelledException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.PaymentTestBase;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/// Each replay would repeat a message that the function sends outside of a step.
class MessagesOutsideOfStepsTest extends PaymentTestBase {
  private static final Duration MINUTE = Duration.ofMinutes(1);

  record Debit() implements Request<Debit, Integer> {}

  enum Way {
    SEND,
    TRY_SEND,
    ASK,
    ASK_ASYNC
  }

  private final ActorType<Debit> wallets =
      ActorType.stateful(
              "wallet",
              Debit.class,
              Integer.class,
              () -> 0,
              (count, debit, ctx) -> {
                effects.add("debit");
                ctx.reply(debit, count + 1);
                return count + 1;
              })
          .durable();
  private volatile boolean isBankDown;

  MessagesOutsideOfStepsTest() {
    otherTypes.add(wallets);
  }

  private ActorRef<Debit> wallet(Workflow flow) {
    return flow.system().actor(wallets, "ada");
  }

  private void charge(Workflow flow) {
    flow.run(
        "charge",
        _ -> {},
        StepOptions.undo((_, _) -> {
          if (isBankDown) {
            throw new IOException("down");
          }
          effects.add("refund");
        }));
  }

  private void debit(Workflow flow, Way way) {
    Object _ =
        switch (way) {
          case SEND -> {
            wallet(flow).send(new Debit());
            yield true;
          }
          case TRY_SEND -> wallet(flow).trySend(new Debit());
          case ASK -> wallet(flow).ask(new Debit());
          case ASK_ASYNC -> wallet(flow).askAsync(new Debit());
        };
  }

  @Tag("WF-50")
  @ParameterizedTest
  @EnumSource
  void nothingIsSentUntilADeployUsesAStep(Way way) {
    start(flow -> {
      try {
        debit(flow, way);
      } catch (RuntimeException _) {
        effects.add("fallback");
      }
    });
    passMinutes(3);
    assertContains("outside of a step", detailIn(Phase.STUCK));
    assertEquals(List.of(), effects);
    code =
        flow -> {
          if (flow.changed("debit in a step")) {
            flow.ask("debit", wallets, "ada", new Debit());
          } else {
            debit(flow, way);
          }
          flow.sleep("packing", MINUTE);
        };
    passMinutes(5);
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(List.of("debit"), effects);
  }

  @Tag("WF-50")
  @Test
  void finallyBlockSendsNothingWhenAWaitFreesTheThread() {
    start(flow -> {
      try {
        flow.sleep("stay", MINUTE);
      } finally {
        debit(flow, Way.SEND);
      }
    });
    String _ = detailIn(Phase.WAITING);
    passMinutes(2);
    assertContains("outside of a step", detailIn(Phase.STUCK));
    assertEquals(List.of(), effects);
  }

  @Tag("WF-50")
  @Test
  void replayOfARollbackSendsNothingWhereTheWorkflowWasStuck() {
    isBankDown = true;
    start(flow -> {
      charge(flow);
      debit(flow, Way.ASK);
    });
    order().cancel();
    passMinutes(3);
    isBankDown = false;
    passMinutes(3);
    String _ = detailIn(Phase.CANCELLED);
    assertEquals(List.of("refund"), effects);
  }

  @Tag("WF-50")
  @Test
  void messageInTheCatchOfACancellationIsNotDroppedInSilence() {
    start(flow -> {
      charge(flow);
      try {
        flow.sleep("stay", MINUTE);
      } catch (WorkflowCancelledException _) {
        debit(flow, Way.SEND);
      }
    });
    order().cancel();
    assertContains("outside of a step", detailIn(Phase.STUCK));
    order().cancel();
    String _ = detailIn(Phase.CANCELLED);
    assertEquals(List.of("refund"), effects);
  }

  @Tag("WF-50")
  @Test
  void placeThatAnOpenWorkflowHasPassedStillReplays() {
    Consumer<Workflow> rest = flow -> flow.sleep("stay", MINUTE);
    start(rest);
    code = flow -> debit(flow, Way.ASK);
    code = code.andThen(rest);
    passMinutes(2);
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(List.of("debit"), effects);
  }

  @Tag("WF-50")
  @Test
  void stuckFunctionRepeatsAPassedMessageOnlyAtARetry() {
    start(flow -> flow.sleep("stay", MINUTE));
    Consumer<Workflow> passed =
        flow -> {
          debit(flow, Way.ASK);
          flow.sleep("stay", MINUTE);
        };
    code = passed.andThen(flow -> debit(flow, Way.ASK));
    passMinutes(10);
    assertContains("only at a retry", detailIn(Phase.STUCK));
    assertContains("That message was not sent", detailIn(Phase.STUCK));
    assertEquals(List.of("debit"), effects);
    code = passed;
    order().retry();
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(List.of("debit", "debit"), effects);
  }

  @Tag("WF-50")
  @Test
  void stepThatKeepsTryingRepeatsAPassedMessageOnlyAtARetry() {
    type = type.withKeepTrying(Duration.ofHours(12));
    start(flow -> flow.sleep("stay", MINUTE));
    isBankDown = true;
    code =
        flow -> {
          debit(flow, Way.ASK);
          flow.sleep("stay", MINUTE);
          flow.run(
              "ship",
              _ -> {
                if (isBankDown) {
                  throw new IOException("the carrier is down");
                }
              });
        };
    passMinutes(10);
    assertContains("only at a retry", detailIn(Phase.STUCK));
    assertContains("IOException", detailIn(Phase.STUCK));
    int debits = effects.size();
    passMinutes(60);
    assertEquals(debits, effects.size());
    isBankDown = false;
    order().retry();
    assertEquals("", detailIn(Phase.DONE));
    assertEquals(debits + 1, effects.size());
  }

  @Tag("WF-50")
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void failingUndoAfterAPassedMessageCanBeRetriedOrSkipped(boolean isSkipped) {
    Consumer<Workflow> rest =
        flow -> {
          charge(flow);
          flow.sleep("stay", Duration.ofDays(1));
        };
    start(rest);
    code = flow -> debit(flow, Way.ASK);
    code = code.andThen(rest);
    isBankDown = true;
    order().cancel();
    passMinutes(10);
    assertContains("only at a retry", detailIn(Phase.STUCK));
    effects.clear();
    passMinutes(60);
    isBankDown = false;
    if (isSkipped) {
      order().skipUndo("charge");
    } else {
      order().retry();
    }
    String _ = detailIn(Phase.CANCELLED);
    assertEquals(isSkipped ? List.of("debit") : List.of("debit", "refund"), effects);
  }

  @Tag("WF-50")
  @Test
  void stepsUndosHandlesAndAskOnceMaySend() {
    start(flow -> {
      flow.run("step", _ -> debit(flow, Way.ASK), StepOptions.undo((_, _) -> debit(flow, Way.ASK)));
      flow.async("parallel", Integer.class, _ -> wallet(flow).ask(new Debit())).get();
      wallet(flow).askOnce(flow.id(), new Debit());
      type.on(flow.system(), flow.name()).status();
      flow.sleep("stay", MINUTE);
    });
    order().cancel();
    String _ = detailIn(Phase.CANCELLED);
    assertEquals(List.of("debit", "debit", "debit", "debit"), effects);
  }
}
