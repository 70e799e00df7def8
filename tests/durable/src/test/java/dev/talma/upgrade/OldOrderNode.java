package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Consumer;

/// A program that also runs on the last release. It tries all ways to let the order `1` continue, and
/// prints what has happened.
final class OldOrderNode {
  private OldOrderNode() {}

  static WorkflowType<String, String> type(Consumer<String> effects) {
    return WorkflowType.of(
            "order",
            String.class,
            String.class,
            (_, flow) -> {
              flow.run(
                  "charge",
                  _ -> effects.accept("charge"),
                  StepOptions.undo((_, _) -> effects.accept("refund")));
              flow.receive(String.class);
              flow.run(
                  "ship",
                  Retry.upTo(1),
                  _ -> {
                    effects.accept("ship");
                    throw new IOException("down");
                  });
              return "shipped";
            })
        .withMessages(String.class);
  }

  /// Takes the file of the store, and the action.
  public static void main(String[] args) {
    var orders = type(effect -> IO.println("effect " + effect));
    try (var system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.sqlite(Path.of(args[0])))
                    .withTypes(orders.actors())
                    .withAskTimeout(Duration.ofSeconds(30)))) {
      var order = orders.on(system, "1");
      order.deliver("1", "paid");
      awaitRest(order);
      switch (args[1]) {
        case "cancel" -> order.cancel();
        case "restart" -> order.restart();
        case "fork" -> order = order.fork("2", "charge");
        default -> order.retry();
      }
      IO.println("status " + awaitRest(order));
    }
  }

  /// A message wakes the workflow in its own commit, so a waiting workflow has handled it.
  private static WorkflowStatus awaitRest(WorkflowHandle<?, ?> order) {
    WorkflowStatus status = order.status();
    while (status.phase() == Phase.RUNNING) {
      Thread.yield();
      status = order.status();
    }
    return status;
  }
}
