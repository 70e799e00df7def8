package dev.talma.upgrade;

import static dev.talma.upgrade.ReleasedDatabase.PATIENCE;

import dev.talma.ActorSystem;
import dev.talma.durable.Store;
import dev.talma.testkit.Await;
import dev.talma.testkit.VirtualTime;
import dev.talma.workflow.Retry;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;

/// A workflow that is stored from `version-10` on. It was abandoned at a step, which only its state has. Do not
/// rename this type and this step.
final class Labels {
  static final WorkflowType<String, String> TYPE =
      WorkflowType.resilient(
          "label",
          String.class,
          String.class,
          (_, flow) ->
              flow.step(
                  "print",
                  String.class,
                  _ -> {
                    throw new IOException("no paper");
                  },
                  Retry.upTo(1).thenWaitForHelp()));

  private Labels() {}

  static void write(Store store) {
    try (ActorSystem system = Wallet.system(store, new VirtualTime(), TYPE.actors())) {
      var label = TYPE.on(system, "1").start("ada");
      Await.until("the label is stuck", PATIENCE, () -> label.status().phase() == Phase.STUCK);
      label.abandon();
    }
  }
}
