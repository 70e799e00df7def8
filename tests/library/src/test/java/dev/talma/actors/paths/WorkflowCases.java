package dev.talma.actors.paths;

import static dev.talma.actors.paths.Word.ask;

import dev.talma.AskException;
import dev.talma.workflow.Workflow;
import java.util.List;

/// The cases about a workflow that is open across the steps of its client. It runs beside the actor, so
/// each restart and each move replays its function.
final class WorkflowCases {
  private WorkflowCases() {}

  static List<PathCase> all() {
    return List.of(
        new PathCase("a loop that began sorted stays sorted, although an item makes no step")
            .workflow(WorkflowCases::askInOrder)
            .client(client ->
                client
                    .startWorkflow()
                    .act(cell -> cell.workflow().deliver("1", Word.tell("continue")))
                    .seeWorkflow()
                    .read())
            .sees("[a, b, c] [b, c]"),
        new PathCase("a retry repeats the askOnce whose stored failure has made a workflow stuck")
            .workflow(WorkflowCases::payOrAudit)
            .on(
                "pay",
                actor -> {
                  actor.failOnce();
                  actor.add("paid");
                })
            .client(client ->
                client
                    .startWorkflow()
                    .seeWorkflow()
                    .act(cell -> cell.workflow().retry())
                    .seeWorkflow()
                    .read())
            .sees("STUCK ok [paid] peer:audit"));
  }

  private static Bag askInOrder(Workflow flow, PathCell cell) {
    List<String> items = flow.inOrder(List.of("c", "a", "b"), item -> item);
    for (String item : items) {
      if (!item.equals("a")) {
        Bag _ = flow.ask(item, cell.type(), cell.nameOf(PathCell.FIRST), ask(item));
      }
    }
    var _ = flow.receive(Word.Tell.class);
    return new Bag.Immutable(items);
  }

  /// The audit follows the failure, so the journal keeps that failure.
  private static Bag payOrAudit(Workflow flow, PathCell cell) {
    try {
      return cell.actor(flow.system(), PathCell.FIRST).askOnce("fee", ask("pay"));
    } catch (AskException failure) {
      Bag _ = flow.system().actor(cell.peers().durable, cell.id).askOnce("audit", ask("audit"));
      throw failure;
    }
  }
}
