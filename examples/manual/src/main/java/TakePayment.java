import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.Limit;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

enum State {
  NEW,
  PENDING,
  PAID,
  DECLINED,
  CANCELLED,
  REFUNDED
}

interface Provider {
  String create(String key, String order, long cents) throws IOException;

  void confirm(String key, String payment) throws IOException;

  State state(String payment) throws IOException;

  void cancel(String payment) throws IOException;

  void refund(String key, String payment) throws IOException;
}

static final class BusyException extends IOException {
  private static final long serialVersionUID = 1L;
  final Duration pause = Duration.ofMinutes(10); // from the header Retry-After
}

record Changed() {} // the signal that a webhook sends

static final Limit PROVIDER =
    Limit.of("provider").withMaxRunning(10).withRate(50, Duration.ofSeconds(1));

static final StepOptions<Object> CALL =
    StepOptions.limit(PROVIDER)
        .withRetryAfter(
            e -> e instanceof BusyException busy ? Optional.of(busy.pause) : Optional.empty());

static WorkflowType<Long, String> payments(Provider provider) {
  return WorkflowType.resilient(
          "payment", Long.class, String.class, (cents, flow) -> pay(provider, cents, flow))
      .withMessages(Changed.class)
      .withExpendableMessages(Changed.class);
}

static String pay(Provider provider, long cents, Workflow flow) {
  String payment =
      flow.step(
          "create",
          String.class,
          key -> provider.create(key, flow.name(), cents),
          CALL.withKeyLife(Duration.ofHours(24))
              .<String>withUndo((key, created) -> {
                if (created.isPresent()) {
                  takeBack(provider, key + "-" + flow.attempt().number(), created.get());
                }
              }));
  flow.run(
      "confirm",
      key -> {
        if (provider.state(payment) == State.NEW) {
          provider.confirm(key + "-" + flow.attempt().number(), payment);
        }
      },
      CALL.withUndoneBy("create"));

  Instant end = flow.now().plus(Duration.ofDays(7));
  while (true) {
    State state =
        flow.step("look up", State.class, _ -> provider.state(payment), CALL.withUndoneBy());
    if (state == State.PAID) {
      return payment;
    }
    if (state != State.PENDING || flow.now().isAfter(end)) {
      throw new WorkflowFailedException("the payment is " + state); // runs the undo
    }
    flow.receive(Changed.class, Duration.ofHours(6)); // the webhook, or a time without one
  }
}

static void takeBack(Provider provider, String key, String payment) throws IOException {
  switch (provider.state(payment)) {
    case NEW, PENDING, DECLINED -> provider.cancel(payment);
    case PAID -> provider.refund(key, payment);
    case CANCELLED, REFUNDED -> {}
  }
}

static final class LossyProvider implements Provider {
  volatile State state = State.NEW;

  @Override
  public String create(String key, String order, long cents) {
    IO.println("Creating a payment of " + cents + " cents for " + order);
    return "pi_1";
  }

  @Override
  public void confirm(String key, String payment) throws IOException {
    IO.println("Charging " + payment + ", and losing the answer");
    state = State.PAID;
    throw new IOException("connection reset");
  }

  @Override
  public State state(String payment) {
    return state;
  }

  @Override
  public void cancel(String payment) {
    state = State.CANCELLED;
  }

  @Override
  public void refund(String key, String payment) {
    state = State.REFUNDED;
  }
}

void main() {
  var payments = payments(new LossyProvider());
  try (var system =
      ActorSystem.create(
          "shop",
          s -> s.withStore(new MemoryStore()).withTypes(payments.actors(), PROVIDER.actors()))) {
    var order = payments.on(system, "order-4711").start(8_000L);
    IO.println("Paid with " + order.result(Duration.ofMinutes(1)));
  }
}
