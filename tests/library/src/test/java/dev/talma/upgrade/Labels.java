package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;

import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;

/// Workflows that are stored from `version-10` on. Label "1" was abandoned at a step, which only its state
/// has. Label "2" was forked at that step, and its fork "reprint" waits. Do not rename this type and this step.
final class Labels {
  private volatile boolean hasPaper;

  final WorkflowType<String, String> type =
      WorkflowType.resilient("label", String.class, String.class, (_, flow) -> print(flow))
          .withMessages(String.class);

  /// {@return the name that the function sees, and the key of its step}
  private String print(Workflow flow) {
    String printed =
        flow.step(
            "print",
            String.class,
            key -> {
              if (!hasPaper) {
                throw new IOException("no paper");
              }
              return key;
            },
            Retry.upTo(1).thenWaitForHelp());
    String _ = flow.receive(String.class);
    return flow.name() + " " + printed;
  }

  void write(Store store) {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), type.actors())) {
      await(type.on(system, "1").start("ada"), Phase.STUCK).abandon();
      var origin = await(type.on(system, "2").start("bob"), Phase.STUCK);
      hasPaper = true;
      var _ = await(origin.withOverride().fork("reprint", "print"), Phase.WAITING);
    }
  }

  private static WorkflowHandle<?, ?> await(WorkflowHandle<?, ?> label, Phase phase) {
    Await.until(label + " is " + phase, PATIENCE, () -> label.status().phase() == phase);
    return label;
  }
}
