package dev.talma.upgrade;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;

/// A program of release 6, which continues the orders that newer code has left, and prints what
/// has happened.
final class OldFallbackNode {
  static final List<String> ORDERS = List.of("declined", "compensated", "pending", "outage");

  private OldFallbackNode() {}

  /// @param card makes an attempt for the order with a name
  static WorkflowType<String, String> type(
      Consumer<String> effects, Workflow.Action card, Consumer<Workflow> afterFallback) {
    Workflow.Body<String, String> body =
        (name, flow) -> {
          StepOptions<Object> rule =
              name.equals("outage") ? StepOptions.retry(Retry.upTo(1)) : Retry.upTo(1).thenFail();
          try {
            flow.run(
                "card",
                _ -> card.run(name),
                rule.withUndo((_, _) -> effects.accept(name + " refunds the card")));
          } catch (StepFailedException _) {
            flow.run(
                "wallet",
                _ -> effects.accept(name + " pays"),
                StepOptions.undo((_, _) -> effects.accept(name + " refunds the wallet")));
            afterFallback.accept(flow);
          }
          return flow.receive(String.class);
        };
    return WorkflowType.of("order", String.class, String.class, body)
        .withMessages(String.class)
        .strict();
  }

  static ActorSystem open(Path file, WorkflowType<?, ?> orders) {
    return ActorSystem.create(
        "shop",
        s ->
            s.withStore(Stores.sqlite(file))
                .withTypes(orders.actors())
                .withAskTimeout(Duration.ofSeconds(40)));
  }

  /// Takes the file of the store.
  public static void main(String[] args) {
    var orders =
        type(
            it -> IO.println("> " + it),
            it -> IO.println("> " + it + " charges the card"),
            _ -> {});
    try (var system = open(Path.of(args[0]), orders)) {
      for (String name : ORDERS) {
        var order = orders.on(system, name);
        if (name.equals("outage")) {
          order.retry();
        }
        order.deliver("1", "packed");

        IO.println("> " + name + " is " + OldOrderNode.awaitRest(order).phase());
      }
    }
  }
}
