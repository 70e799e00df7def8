import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Promise;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;

record Approved(String by) {}

String decide(String customer, Workflow flow) {
  Promise<Integer> score = flow.async("credit score", Integer.class, _ -> 720);
  Promise<Boolean> fraud = flow.async("fraud check", Boolean.class, _ -> false);
  flow.all(score, fraud);
  if (score.get() < 600 || fraud.get()) {
    throw new WorkflowFailedException("too risky");
  }
  Approved approved =
      flow.receive(Approved.class, Duration.ofDays(3))
          .orElseThrow(() -> new WorkflowFailedException("not approved in time"));
  return customer + " has a score of " + score.get() + ", approved by " + approved.by();
}

void main() {
  var loans =
      WorkflowType.resilient("loan", String.class, String.class, this::decide)
          .withMessages(Approved.class)
          .withOperatorMessages(Approved.class);
  try (var system =
      ActorSystem.create("bank", s -> s.withStore(new MemoryStore()).withTypes(loans.actors()))) {
    var loan = loans.on(system, "4711").start("Ada");
    loan.deliver("approval-17", new Approved("Grace"));
    IO.println(loan.result(Duration.ofMinutes(1)));
  }
}
