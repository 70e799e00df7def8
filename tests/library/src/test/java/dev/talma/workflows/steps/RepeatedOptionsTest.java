package dev.talma.workflows.steps;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.talma.workflow.Limit;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflows.WorkflowTestBase;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("oneSetup")
class RepeatedOptionsTest extends WorkflowTestBase {
  private static final Limit BANK = Limit.of("bank").withMaxRunning(1);
  private static final ScopedValue<String> TENANT = ScopedValue.newInstance();

  @Test
  @Tag("WF-47")
  void secondUndoStopsTheWorkflowBeforeItsStep() {
    start((in, flow) -> {
      StepOptions<Object> refund = StepOptions.undo((_, _) -> effect("refund"));
      flow.run("charge", _ -> effect("charge"), refund.withUndo((_, _) -> effect("mail")));
      return in;
    });
    await(Phase.STUCK, "already have an undo");
    assertEquals(List.of(), effects);
  }

  @Test
  @Tag("WF-47")
  void secondLimitOfAStepOrATypeThrows() {
    assertContains(
        "already have the limit \"bank\"",
        assertThrows(
            IllegalStateException.class, () -> StepOptions.limit(BANK).withLimit(BANK.key("ada"))));
    assertContains(
        "job already has a limit",
        assertThrows(
            IllegalStateException.class, () -> type.withLimit(_ -> BANK).withLimit(_ -> BANK)));
  }

  @Test
  @Tag("WF-47")
  void stepsAddTheirOwnUndosToSharedOptions() {
    otherTypes.add(BANK.actors());
    start((_, flow) -> {
      StepOptions<Object> shared = StepOptions.retry(Retry.upTo(2)).withLimit(BANK);
      flow.run("a", _ -> {}, shared.withUndo((_, _) -> effect("undo a")));
      flow.run("b", _ -> {}, shared.withUndo((_, _) -> effect("undo b")));
      throw new WorkflowFailedException("sold out");
    });
    await(Phase.FAILED, "sold out");
    assertEquals(List.of("undo b", "undo a"), effects);
  }

  @Test
  @Tag("WF-47")
  void laterWrapperRunsAroundTheEarlierOne() {
    type =
        type.withWrapper((_, run) -> ScopedValue.where(TENANT, TENANT.get() + " inner").run(run))
            .withWrapper((in, run) -> ScopedValue.where(TENANT, in + " outer").run(run));
    assertEquals(
        "in outer inner",
        start((_, flow) -> flow.step("read", String.class, _ -> TENANT.get())).result(LONG));
  }

  @Test
  @Tag("WF-47")
  void failureOfTheInnerWrapperMakesTheWorkflowStuck() {
    type =
        type.withWrapper(
                (_, _) -> {
                  throw new IOException("no such tenant");
                })
            .withWrapper((_, run) -> run.run());
    start((_, flow) -> step(flow, "a"));
    await(Phase.STUCK, "no such tenant");
  }
}
