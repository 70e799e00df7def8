import dev.talma.ActorSystem;
import dev.talma.store.MemoryStore;
import dev.talma.workflow.NothingToUndoException;
import dev.talma.workflow.StepOptions;
import dev.talma.workflow.StepRejectedException;
import dev.talma.workflow.Workflow;
import dev.talma.workflow.WorkflowFailedException;
import dev.talma.workflow.WorkflowType;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;

interface Shop { // your client of the bank and the warehouse
  boolean charge(String key, String customer) throws IOException;

  Optional<Payment> findPayment(String reference) throws IOException; // sends no idempotency key

  void refund(String key, String payment) throws IOException;

  boolean reserve(String key, String customer) throws IOException;

  boolean wasReserved(String reservationKey) throws IOException; // also true after the release

  void release(String key, String reservationKey) throws IOException;

  String ship(String key, String customer) throws IOException;
}

record Payment(String id, boolean isRefunded) {}

static final class Orders {
  final WorkflowType<String, String> orders = type("order", this::order);
  final WorkflowType<String, String> payments = type("payment", this::pay);
  final WorkflowType<String, String> shipments = type("shipment", this::ship);
  final Shop shop;

  Orders(Shop shop) {
    this.shop = shop;
  }

  static WorkflowType<String, String> type(String name, Workflow.Body<String, String> function) {
    return WorkflowType.resilient(name, String.class, String.class, function);
  }

  String order(String customer, Workflow flow) {
    String prefix = flow.name() + "/" + flow.id();
    flow.child(
            payments,
            prefix + "/payment",
            customer,
            StepOptions.<String>undo((key, chargeKey) -> {
              if (chargeKey.isPresent()) {
                refund(key, chargeKey.get());
              }
            }))
        .get();
    flow.run(
        "reserve",
        key -> {
          if (!shop.reserve(key, customer)) {
            throw new StepRejectedException("sold out");
          }
        },
        StepOptions.undo((key, _) -> release(key, flow.attempt().stepKey())));
    return flow.child(shipments, prefix + "/parcel", customer, StepOptions.pointOfNoReturn()).get();
  }

  String pay(String customer, Workflow flow) {
    return flow.step(
        "charge",
        String.class,
        key -> {
          if (!shop.charge(key, customer)) {
            throw new StepRejectedException("the card was declined");
          }
          return key; // the parent refunds by this key
        },
        StepOptions.undo((key, _) -> refund(key, flow.attempt().stepKey())));
  }

  String ship(String customer, Workflow flow) {
    return flow.step("ship", String.class, key -> shop.ship(key, customer));
  }

  void refund(String key, String reference) throws IOException {
    Payment payment =
        shop.findPayment(reference)
            .orElseThrow(() -> new NothingToUndoException("no such payment"));
    if (!payment.isRefunded()) {
      shop.refund(key, payment.id());
    }
  }

  void release(String key, String reservationKey) throws IOException {
    if (!shop.wasReserved(reservationKey)) {
      throw new NothingToUndoException("no such reservation");
    }
    shop.release(key, reservationKey);
  }
}

static final class SoldOutShop implements Shop {
  @Override
  public boolean charge(String key, String customer) {
    IO.println("Charging " + customer);
    return true;
  }

  @Override
  public Optional<Payment> findPayment(String reference) {
    return Optional.of(new Payment("17", false));
  }

  @Override
  public void refund(String key, String payment) {
    IO.println("Refunding the charge");
  }

  @Override
  public boolean reserve(String key, String customer) {
    return false;
  }

  @Override
  public boolean wasReserved(String reservationKey) {
    return false;
  }

  @Override
  public void release(String key, String reservationKey) {}

  @Override
  public String ship(String key, String customer) {
    return "parcel 17";
  }
}

void main() {
  var app = new Orders(new SoldOutShop());
  try (var system =
      ActorSystem.create(
          "shop",
          s ->
              s.withStore(new MemoryStore())
                  .withTypes(app.orders.actors(), app.payments.actors(), app.shipments.actors()))) {
    var order = app.orders.on(system, "4711").start("Ada");
    try {
      IO.println(order.result(Duration.ofMinutes(1)));
    } catch (WorkflowFailedException _) {
      IO.println(order.status().phase());
    }
  }
}
