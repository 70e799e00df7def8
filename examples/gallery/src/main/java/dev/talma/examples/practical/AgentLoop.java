package dev.talma.examples.practical;

import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowHandle;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/// The loop of an agent as a workflow: a model behind a rate limit, tool calls in parallel, and the
/// approval of a person. The first run is killed while it waits for that approval. The next run
/// repeats no call of the model, and none of a tool.
///
/// In a cluster: each workflow is a named actor, and can move if all nodes share a store.
final class AgentLoop {
  static final Limit MODEL = Limit.of("model").withRate(1, Duration.ofSeconds(1));

  /// A model can call tools forever, and each turn costs money.
  static final int MAX_TURNS = 20;

  interface Model {
    String complete(List<String> talk) throws IOException, InterruptedException;
  }

  interface Tools {
    /// Calls a tool. With the idempotency key, a repeated call books nothing twice.
    String call(String key, String tool) throws IOException, InterruptedException;
  }

  record Approved(String by) {}

  enum Stage {
    THINKING,
    NEEDS_APPROVAL
  }

  private AgentLoop() {}

  static WorkflowType<String, String> type(Model model, Tools tools) {
    return WorkflowType.resilient(
            "agent", String.class, String.class, (task, flow) -> agent(model, tools, task, flow))
        .withMessages(Approved.class)
        .withProgress(Stage.class);
  }

  private static String agent(Model model, Tools tools, String task, Workflow flow) {
    List<String> talk = new ArrayList<>(List.of(task));
    for (int turn = 0; turn < MAX_TURNS; turn++) {
      flow.progress(Stage.THINKING);
      String reply =
          flow.step("model", String.class, _ -> model.complete(talk), StepOptions.limit(MODEL));
      if (reply.startsWith("answer")) {
        return reply;
      }
      if (reply.contains("book")) { // this tool costs money
        flow.progress(Stage.NEEDS_APPROVAL);
        if (flow.receive(Approved.class, Duration.ofDays(3)).isEmpty()) {
          return "nobody has approved the booking";
        }
      }
      var calls =
          reply
              .lines()
              .filter(line -> !line.isBlank() && line.length() <= 255) // a valid name of a step
              .distinct()
              .map(tool -> flow.async(tool, String.class, key -> tools.call(key, tool)))
              .toList();
      talk.addAll(flow.all(calls));
    }
    return "no answer after " + MAX_TURNS + " turns";
  }

  private static String call(String tool) {
    String result =
        tool
            + ": "
            + switch (tool) {
              case "flights" -> "Friday at 9:10";
              case "hotels" -> "a room by the river";
              case "weather" -> "sunny";
              case "book" -> "flight and room are booked";
              default -> "there is no such tool";
            };
    IO.println("  tool " + result);
    return result;
  }

  /// Finishes the task that the last run has left, or begins a new one.
  ///
  /// @param args the file of the store; without an argument, one in the folder for temporary files
  public static void main(String... args) throws IOException, InterruptedException {
    Path file =
        args.length > 0
            ? Path.of(args[0])
            : Path.of(System.getProperty("java.io.tmpdir"), "talma-agent.db");
    try (var model = new StandInModel()) {
      var type = type(model::complete, (_, tool) -> call(tool));
      try (var system =
          ActorSystem.create(
              "travel",
              s -> s.withStore(Stores.sqlite(file)).withTypes(type.actors(), MODEL.actors()))) {
        List<String> waiting = type.list(system, Phase.WAITING, "", 1);
        if (waiting.isEmpty()) {
          beginAndDie(type.on(system, UUID.randomUUID().toString()));
        }
        var task = type.on(system, waiting.getFirst());
        IO.println("The task of the last run is approved");
        task.deliver("click 1", new Approved("Ada"));
        IO.println("The agent is done. Its " + task.result(Duration.ofMinutes(1)));
      }
    }
  }

  private static void beginAndDie(WorkflowHandle<String, String> task) throws InterruptedException {
    IO.println("The task: plan a weekend in Porto");
    task.start("plan a weekend in Porto");
    while (!task.progress(Stage.class).equals(Optional.of(Stage.NEEDS_APPROVAL))) {
      Thread.sleep(50);
    }
    IO.println(
        "The process is killed while the agent waits for approval. Run this again: it goes on");
    Runtime.getRuntime().halt(0);
  }
}
