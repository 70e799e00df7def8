package dev.talma.workflows.repairs;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import dev.talma.workflows.WorkflowTestBase;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("oneSetup")
class TimelineKeysTest extends WorkflowTestBase {
  private String order(String input, Workflow flow) {
    var _ = flow.now();
    for (int i = 0; i < 2; i++) {
      flow.run("charge", effects::add, StepOptions.undo((key, _) -> effects.add(key)));
    }
    String _ = flow.async("mail", String.class, this::effect, StepOptions.neverUndone()).get();
    throw new WorkflowFailedException(input + " is sold out");
  }

  private List<String> shownKeys(String name) {
    await(job(name), Phase.FAILED, "sold out");
    StoreAdmin store = system().settings().store().orElseThrow().admin().orElseThrow();
    return Inspection.read(store, new ActorId("job", name))
        .orElseThrow()
        .timeline()
        .steps()
        .stream()
        .flatMap(it -> it.key().stream())
        .toList();
  }

  @Test
  void timelineShowsTheKeysThatStepsAndUndosHaveGot() {
    start(this::order);
    List<String> first = shownKeys("1");
    assertEquals(5, first.size());
    assertEquals(effects, first);
  }

  @Test
  void forkShowsNoKeyThatTheCodeHasNotGot() {
    start((_, flow) -> {
      try {
        flow.run(
            "card",
            key -> decline(key, "declined"),
            StepOptions.undo((key, _) -> effects.add(key)));
      } catch (WorkflowFailedException _) {
        flow.compensate();
      }
      flow.run("wallet", effects::add);
      flow.pivot("paid");
      flow.run("ship", key -> decline(key, "sold out"));
      return "shipped";
    });
    assertEquals(4, shownKeys("1").size());
    var _ = job().withOverride().fork("2", "ship");
    List<String> shown = shownKeys("2");
    assertEquals(3, shown.size());
    shown.forEach(key -> assertContains(key, effects));
  }

  private void decline(String key, String why) {
    effects.add(key);
    throw new WorkflowFailedException(why);
  }
}
