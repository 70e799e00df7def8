package dev.talma.upgrade;

import dev.talma.ActorType;
import dev.talma.durable.ValueType;
import dev.talma.upgrade.Jobs.Approved;
import dev.talma.upgrade.Jobs.Attempt;
import dev.talma.workflow.Limit;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/// The workflows with the calls that are stored from `version-3` on. The stored data have the names
/// of these constants and steps, so do not change them. The result has a line for each step.
final class Orders {
  static final Duration OFFER = Duration.ofDays(3);
  static final int PAGES = 4;

  private static final Limit BANK = Limit.of("bank").withMaxRunning(1);
  private static final Limit DESK = Limit.of("desk").withMaxRunning(1);

  enum Plan {
    /// Runs `stock`, `risk` and `tax` in parallel, each with an undo.
    PARALLEL,
    /// Lets a message race against a timer.
    OFFER,
    /// Awaits the promise of a child with [#SHIP].
    PARENT,
    /// Runs `charge` with an undo, and `ship`, which waits for help. Then receives an [Approved].
    SHIP,
    /// As [#SHIP], with a pivot after `charge`.
    PIVOT,
    /// Reads [#PAGES] pages in one step, with a checkpoint and a progress after each page.
    IMPORT,
    /// Runs `pay` with a permit of the limit `bank`.
    PAY,
    /// As [#PAY], with a higher priority.
    PAY_FIRST
  }

  final Limit bank = BANK;
  final Limit desk = DESK;
  final WorkflowType<Plan, List<String>> type = type("order");

  /// Each workflow needs a permit of the limit `desk`.
  final WorkflowType<Plan, List<String>> limited = type("limited-order").withLimit(_ -> DESK);

  private final Jobs.Service service;

  Orders(Jobs.Service service) {
    this.service = service;
  }

  ActorType<?>[] types() {
    return new ActorType<?>[] {type.actors(), limited.actors(), BANK.actors(), DESK.actors()};
  }

  private WorkflowType<Plan, List<String>> type(String name) {
    return WorkflowType.resilient(
            name, ValueType.of(Plan.class), ValueType.listOf(String.class), this::run)
        .withMessages(Approved.class)
        .withProgress(Integer.class)
        .withStopTimeout(Duration.ofMillis(200));
  }

  private List<String> run(Plan plan, Workflow flow) {
    return switch (plan) {
      case PARALLEL ->
          flow.all(List.of(async(flow, "stock"), async(flow, "risk"), async(flow, "tax")));
      case OFFER -> {
        Promise<Approved> approval = flow.message(Approved.class);
        boolean isInTime = flow.any(approval, flow.timer("offer", OFFER)).equals(approval);
        yield List.of(isInTime ? "approved by " + approval.get().by() : "too late");
      }
      case PARENT ->
          List.of(
              "child "
                  + flow.child(
                          type,
                          Jobs.childOf(flow.name()),
                          Plan.SHIP,
                          StepOptions.undo((_, _) -> {}))
                      .get());
      case SHIP, PIVOT -> ship(flow, plan == Plan.PIVOT);
      case IMPORT -> List.of(flow.step("import", String.class, key -> readPages(flow, key)));
      case PAY -> List.of(step(flow, "pay", StepOptions.limit(BANK)));
      case PAY_FIRST -> List.of(step(flow, "pay", StepOptions.limit(BANK.priority(1))));
    };
  }

  private List<String> ship(Workflow flow, boolean hasPivot) {
    List<String> lines = new ArrayList<>();
    lines.add(step(flow, "charge", undone(flow, "charge")));
    if (hasPivot) {
      flow.pivot("charged");
    }
    lines.add(step(flow, "ship", Retry.upTo(1).thenWaitForHelp()));
    lines.add("approved by " + flow.receive(Approved.class).by());
    return lines;
  }

  private String readPages(Workflow flow, String key) throws Exception {
    int done = flow.attempt().checkpoint(Integer.class).orElse(0);
    for (int page = done + 1; page <= PAGES; page++) {
      String _ = call(flow, "page-" + page, key);
      flow.progress(page);
      flow.attempt().checkpoint(Integer.class, page);
    }
    return "imported from page " + (done + 1);
  }

  private Promise<String> async(Workflow flow, String name) {
    return flow.async(name, String.class, key -> call(flow, name, key), undone(flow, name));
  }

  private String step(Workflow flow, String name, StepOptions<String> options) {
    return flow.step(name, String.class, key -> call(flow, name, key), options);
  }

  /// The service sees `undo-<step>` if the undo has the step's result, and else `block-<step>`.
  private StepOptions<String> undone(Workflow flow, String step) {
    return StepOptions.retry(Jobs.RETRY)
        .withUndo(
            (key, result) -> call(flow, (result.isPresent() ? "undo-" : "block-") + step, key));
  }

  private String call(Workflow flow, String step, String key) throws Exception {
    return step + " by " + service.call(new Attempt(flow.name(), step, key));
  }
}
