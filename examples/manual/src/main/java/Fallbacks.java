import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.Retry;
import dev.talma.workflow.StepFailedException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

// The bank keeps the key of a charge or an authorization as its reference.
interface Bank {
  boolean charge(String key, String customer, String means) throws IOException;

  boolean authorize(String key, String customer) throws IOException;

  void capture(String key, String authorization) throws IOException;

  // Ends an authorization that is still open. It does nothing for any other, and moves no money.
  void release(String key, String authorization) throws IOException;

  // Also finds an authorization. It sends no idempotency key, so the answer is never a cached one.
  Optional<Payment> findPayment(String reference) throws IOException;

  // Also voids an authorization with its capture.
  void refund(String key, String payment) throws IOException;
}

record Payment(String id, boolean isRefunded) {}

record Card(String token) {}

record Payments(Bank bank) {
  void charge(String key, String customer, String means) throws IOException {
    if (!bank.charge(key, customer, means)) {
      throw new StepRejectedException("the " + means + " was declined");
    }
  }

  void refund(String key, String reference) throws IOException {
    Payment payment =
        bank.findPayment(reference)
            .orElseThrow(() -> new NothingToUndoException("no such payment"));
    if (!payment.isRefunded()) {
      bank.refund(key, payment.id());
    }
  }

  void release(String key, String authorization) throws IOException {
    if (bank.findPayment(authorization).isEmpty()) {
      throw new NothingToUndoException("no such authorization");
    }
    bank.release(key, authorization);
  }

  String cardOrWallet(String customer, Workflow flow) {
    Workflow.Undo<Object> refundIt = (key, _) -> refund(key, flow.attempt().stepKey());
    try {
      flow.run(
          "card",
          key -> charge(key, customer, "card"),
          Retry.upTo(2).thenFail().withUndo(refundIt));
    } catch (StepFailedException _) {
      flow.run("wallet", key -> charge(key, customer, "wallet"), StepOptions.undo(refundIt));
      flow.compensate(); // refunds the card now, if it may have been charged
    }
    flow.sleep("until the check-in", Duration.ofDays(14));
    flow.pivot("checked in");
    return "stayed";
  }

  String anyCard(String customer, Workflow flow) {
    Workflow.Undo<Object> refundIt = (key, _) -> refund(key, flow.attempt().stepKey());
    while (true) {
      Card card =
          flow.receive(Card.class, Duration.ofDays(1))
              .orElseThrow(() -> new WorkflowFailedException("no valid card"));
      try {
        flow.run("charge", key -> charge(key, customer, card.token()), StepOptions.undo(refundIt));
        break;
      } catch (StepFailedException _) {
        flow.compensate(); // an attempt before the decline may have charged this card
      }
    }
    return "paid";
  }

  String captureOrWallet(String customer, Workflow flow) {
    Workflow.Undo<Object> refundIt = (key, _) -> refund(key, flow.attempt().stepKey());
    try {
      String authorization =
          flow.step(
              "authorize",
              String.class,
              key -> {
                if (!bank.authorize(key, customer)) {
                  throw new StepRejectedException("the card was declined");
                }
                return key;
              },
              Retry.upTo(2)
                  .thenFail()
                  .withUndo((key, _) -> release(key, flow.attempt().stepKey())));
      flow.run(
          "capture",
          key -> bank.capture(key, authorization),
          Retry.upTo(2).thenFail().withUndo((key, _) -> refund(key, authorization)));
    } catch (StepFailedException _) {
      flow.run("wallet", key -> charge(key, customer, "wallet"), StepOptions.undo(refundIt));
      flow.compensate(); // refunds the card now, if it may have been charged
    }
    return "paid";
  }
}

static WorkflowType<String, String> bookings(Bank bank) {
  return WorkflowType.resilient(
      "booking", String.class, String.class, new Payments(bank)::cardOrWallet);
}

static WorkflowType<String, String> cardPayments(Bank bank) {
  return WorkflowType.resilient(
          "card-payment", String.class, String.class, new Payments(bank)::anyCard)
      .withMessages(Card.class);
}

static WorkflowType<String, String> captures(Bank bank) {
  return WorkflowType.resilient(
      "capture", String.class, String.class, new Payments(bank)::captureOrWallet);
}

static final class LossyBank implements Bank {
  @Override
  public void release(String key, String authorization) {
    IO.println("Releasing the authorization");
  }

  @Override
  public boolean charge(String key, String customer, String means) {
    IO.println("Charging the " + means);
    return true;
  }

  @Override
  public boolean authorize(String key, String customer) {
    IO.println("Authorizing the card");
    return true;
  }

  @Override
  public void capture(String key, String authorization) throws IOException {
    IO.println("Capturing, and losing the answer");
    throw new IOException("connection reset");
  }

  @Override
  public Optional<Payment> findPayment(String reference) {
    return Optional.of(new Payment("17", false));
  }

  @Override
  public void refund(String key, String payment) {
    IO.println("Refunding");
  }
}

void main() {
  var captures = captures(new LossyBank());
  try (var system =
      ActorSystem.create(
          "shop", s -> s.withStore(new MemoryStore()).withTypes(captures.actors()))) {
    IO.println(captures.on(system, "4711").start("Ada").result(Duration.ofMinutes(1)));
  }
}
