import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowType;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicInteger;

static final Limit BANK = Limit.of("bank").withMaxRunning(2);

final AtomicInteger open = new AtomicInteger();
final AtomicInteger peak = new AtomicInteger();

void callBank() throws InterruptedException {
  peak.accumulateAndGet(open.incrementAndGet(), Math::max);
  Thread.sleep(Duration.ofMillis(700));
  open.decrementAndGet();
}

Integer pay(Integer cents, Workflow flow) {
  flow.run("charge", _ -> callBank(), StepOptions.limit(BANK));
  return cents;
}

void main() {
  var payments = WorkflowType.resilient("payment", Integer.class, Integer.class, this::pay);
  try (var system =
      ActorSystem.create(
          "shop",
          s -> s.withStore(new MemoryStore()).withTypes(payments.actors(), BANK.actors()))) {
    for (int i = 1; i <= 6; i++) {
      payments.on(system, "order-" + i).start(100);
    }
    int total = 0;
    for (int i = 1; i <= 6; i++) {
      total += payments.on(system, "order-" + i).result(Duration.ofMinutes(1));
    }
    IO.println("Charged " + total + " cents, with at most " + peak.get() + " calls at once");
  }
}
