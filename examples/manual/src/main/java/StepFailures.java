import dev.talma.ActorSystem;
import dev.talma.Backoff;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowStatus.Phase;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;

volatile boolean isBankDown = true;

void export() {
  IO.println("Exporting");
}

void sendMail(String key) {}

void sendSms(String key) throws IOException {
  throw new IOException("no signal");
}

boolean charge(String key) throws IOException {
  if (isBankDown) {
    throw new IOException("the bank is down");
  }
  return false;
}

boolean hasFailed;

void importPage(int page) throws IOException {
  if (page == 2 && !hasFailed) {
    hasFailed = true;
    throw new IOException("connection reset");
  }
  IO.println("Importing page " + page);
}

String tour(Integer pages, Workflow flow) {
  flow.run("export", Retry.standard().withTimeout(Duration.ofHours(2)), _ -> export());
  Retry patient =
      Retry.upTo(20).withDelays(Backoff.between(Duration.ofSeconds(10), Duration.ofMinutes(10)));
  flow.run("mail", patient, key -> sendMail(key));
  flow.run("mail", key -> sendMail(key), StepOptions.retry(patient).interruptible());
  try {
    flow.run("sms", key -> sendSms(key), Retry.upTo(2).thenFail());
  } catch (StepFailedException e) {
    flow.run("mail instead", key -> sendMail(key));
  }
  flow.run(
      "import",
      _ -> {
        int next = flow.attempt().checkpoint(Integer.class).orElse(0); // empty in the first attempt
        for (; next < pages; next++) {
          importPage(next);
          flow.attempt().checkpoint(Integer.class, next + 1);
        }
      });
  flow.run(
      "charge",
      key -> {
        if (!charge(key)) {
          throw new StepRejectedException("the card was declined");
        }
      });
  return "done";
}

String pay(Integer cents, Workflow flow) {
  flow.run("charge", Retry.upTo(1), key -> charge(key));
  return "Paid " + cents + " cents";
}

void main() throws InterruptedException {
  var tours = WorkflowType.resilient("tour", Integer.class, String.class, this::tour);
  var payments =
      WorkflowType.resilient("payment", Integer.class, String.class, this::pay)
          .withDeadline(Duration.ofDays(3));
  try (var system =
      ActorSystem.create(
          "shop",
          s -> s.withStore(new MemoryStore()).withTypes(tours.actors(), payments.actors()))) {
    var payment = payments.on(system, "order-1").start(80);
    while (payment.status().phase() != Phase.STUCK) {
      Thread.sleep(50);
    }
    isBankDown = false;
    if (payment.status().phase() == Phase.STUCK) {
      payment.cause().ifPresent(failure -> IO.println(failure.step() + ": " + failure.reason()));
      payment.retry();
    }
    IO.println(payment.result(Duration.ofMinutes(1)));
    try {
      tours.on(system, "1").start(4).result(Duration.ofMinutes(1));
    } catch (WorkflowFailedException e) {
      IO.println(e.getMessage());
    }
  }
}
