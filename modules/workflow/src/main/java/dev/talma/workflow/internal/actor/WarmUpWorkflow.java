package dev.talma.workflow.internal.actor;

import dev.talma.ActorSystem;
import dev.talma.jdbc.WarmUp;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;

/// The temporary workflow of a [WarmUp]. It has steps, a wait and a replay, as most workflows do.
public final class WarmUpWorkflow implements WarmUp.Work {
  @Override
  public void runIn(ActorSystem temporary) {
    var workflow =
        WorkflowType.resilient("warm-up", String.class, String.class, WarmUpWorkflow::run)
            .withMessages(String.class)
            .on(temporary, "first")
            .start("input");
    workflow.deliver("id", "signal");
    String _ = workflow.result(WarmUp.timeLeft());
  }

  private static String run(String input, Workflow flow) {
    String first = flow.step("first", String.class, _ -> input);
    flow.sleep("pause", Duration.ofMillis(1));
    String signal = flow.receive(String.class);
    flow.run("second", _ -> {});
    return first + signal;
  }
}
