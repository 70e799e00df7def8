import dev.talma.ActorSystem;
import dev.talma.store.Rehearsal;
import dev.talma.store.RehearsalReport;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;

String oldCode(String order, Workflow flow) {
  flow.run("charge", _ -> {});
  flow.sleep("delivery", Duration.ofDays(3));
  return "done";
}

String newCode(String order, Workflow flow) {
  flow.run("check", _ -> {}); // the mistake: a new step before a stored one, without flow.changed
  return oldCode(order, flow);
}

void main() throws InterruptedException {
  Path file = Path.of("checkout.db");

  // Production: the old code leaves an open workflow in the database.
  var old = WorkflowType.resilient("checkout", String.class, String.class, this::oldCode);
  try (var system =
      ActorSystem.create("shop", s -> s.withStore(Stores.sqlite(file)).withTypes(old.actors()))) {
    var order = old.on(system, "o-17").start("tea");
    while (order.status().phase() != Phase.WAITING) {
      Thread.sleep(10);
    }
  }

  // The pipeline: check the new code against that database.
  var next = WorkflowType.resilient("checkout", String.class, String.class, this::newCode);
  RehearsalReport report = Rehearsal.of(file, next.actors()).run();
  for (var finding : report.findings()) {
    IO.println(finding.type() + ", " + finding.kind() + ": " + finding.examples());
  }
  IO.println("Exit code: " + report.exitCode());
}
