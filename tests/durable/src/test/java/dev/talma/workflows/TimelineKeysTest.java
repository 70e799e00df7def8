package dev.talma.workflows;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import dev.talma.durable.ActorId;
import dev.talma.durable.StoreAdmin;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.inspect.Inspection;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

@ParameterizedClass
@MethodSource("oneSetup")
class TimelineKeysTest extends Office {
  private String order(String input, Workflow flow) {
    var _ = flow.now();
    for (int i = 0; i < 2; i++) {
      flow.run("charge", effects::add, StepOptions.undo((key, _) -> effects.add(key)));
    }
    String _ = flow.async("mail", String.class, this::effect, StepOptions.neverUndone()).get();
    throw new WorkflowFailedException(input + " is sold out");
  }

  private List<String> shownKeys() {
    await(Phase.FAILED, "sold out");
    StoreAdmin store = system().settings().store().orElseThrow().admin().orElseThrow();
    return Inspection.read(store, new ActorId("job", "1")).orElseThrow().timeline().steps().stream()
        .flatMap(it -> it.key().stream())
        .toList();
  }

  @Test
  void timelineShowsTheKeysThatStepsAndUndosHaveGotAlsoAfterARestart() {
    start(this::order);
    List<String> first = shownKeys();
    assertEquals(5, first.size());
    assertEquals(effects, first);

    effects.clear();
    job().restart();
    List<String> second = shownKeys();
    assertEquals(effects, second);
    assertNotEquals(first, second);
  }
}
