import dev.talma.ActorSystem;
import dev.talma.store.Stores;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;

final AtomicInteger running = new AtomicInteger();
final AtomicInteger peak = new AtomicInteger();

String report(Integer customer, Workflow flow) {
  flow.run(
      "render",
      _ -> {
        peak.accumulateAndGet(running.incrementAndGet(), Math::max);
        Thread.sleep(50); // stands for the real work
        running.decrementAndGet();
      });
  return "done";
}

void main() {
  var reports =
      WorkflowType.resilient("report", Integer.class, String.class, this::report).withMaxRunning(4);
  var store = Stores.sqlite(Path.of("reports.db"));
  try (var system =
      ActorSystem.create("app", s -> s.withStore(store).withTypes(reports.actors()))) {
    for (int i = 0; i < 100; i++) {
      reports.on(system, "report-" + i).start(i); // returns when the start is stored
    }
    for (int i = 0; i < 100; i++) {
      reports.on(system, "report-" + i).result(Duration.ofSeconds(30));
    }
    IO.println("100 reports are done. Never more than 4 at a time: " + (peak.get() <= 4));
  }
}
