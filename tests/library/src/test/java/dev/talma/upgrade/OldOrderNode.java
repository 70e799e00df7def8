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
import java.util.List;
import java.util.function.Consumer;

/// A program that also runs on release 5. It tries all ways to let the order `1` continue, and
/// prints what has happened.
final class OldOrderNode {
  static final List<String> ACTIONS = List.of("retry", "cancel", "restart", "fork");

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

  /// Takes a folder, which has a store for each action.
  public static void main(String[] args) {
    ACTIONS.forEach(action -> run(action, Path.of(args[0], action + ".db")));
  }

  private static void run(String action, Path file) {
    var orders = type(effect -> IO.println("effect " + effect));
    try (var system =
        ActorSystem.create(
            "shop",
            s ->
                s.withStore(Stores.sqlite(file))
                    .withTypes(orders.actors())
                    .withAskTimeout(Duration.ofSeconds(30)))) {
      var order = orders.on(system, "1");
      order.deliver("1", "paid");
      awaitRest(order);
      switch (action) {
        case "cancel" -> order.cancel();
        case "restart" -> order.restart();
        case "fork" -> order = order.fork("2", "charge");
        default -> order.retry();
      }
      IO.println(action + ": " + awaitRest(order));
    }
  }

  /// A message wakes the workflow in its own commit, so a waiting workflow has handled it.
  static WorkflowStatus awaitRest(WorkflowHandle<?, ?> order) {
    WorkflowStatus status = order.status();
    while (status.phase() == Phase.RUNNING) {
      Thread.yield();
      status = order.status();
    }
    return status;
  }
}
