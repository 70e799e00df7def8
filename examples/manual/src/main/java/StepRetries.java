import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Retry;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;

String callBank(int attempt) throws IOException, InterruptedException {
  IO.println("Attempt " + attempt);
  if (attempt == 1) {
    throw new IOException("the bank is down");
  }
  if (attempt == 2) {
    Thread.sleep(Duration.ofHours(1)); // the bank does not answer
  }
  return "receipt 17";
}

String pay(Integer cents, Workflow flow) {
  Retry retry =
      Retry.upTo(4)
          .withDelays(Backoff.fixed(Duration.ofMillis(100)))
          .withTimeout(Duration.ofSeconds(2));
  String receipt = flow.step("charge", String.class, retry, _ -> callBank(flow.attempt().number()));
  return "Paid " + cents + " cents, " + receipt;
}

void main() {
  var payments = WorkflowType.resilient("payment", Integer.class, String.class, this::pay);
  try (var system =
      ActorSystem.create(
          "shop", s -> s.withStore(new MemoryStore()).withTypes(payments.actors()))) {
    IO.println(payments.on(system, "order-1").start(80).result(Duration.ofMinutes(1)));
  }
}
